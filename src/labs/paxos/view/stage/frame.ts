import { clamp, type LabProps, type Room, type Size, textWidth } from '../../../../ui/index.ts'
import type { Mode } from '../../protocol/config.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import type { Wings } from './wings.ts'

/** The stage from top to bottom: the sky, a row of servers, and the stonework that holds what they have on disk. */
export interface Frame extends Grid, Parts {
  wings: Wings
}

/** What most parts of the island draw from. */
export type IslandProps = Pick<LabProps<PaxosView>, 'view' | 'world'> & { frame: Frame }

interface Grid extends Size {
  style: Style
  /** A client's distance from the nearer edge. */
  clientX: number
  /** Short or narrow: type is smaller. */
  isTight: boolean
  columns: number
  /** The distance between two servers. */
  step: number
  /** The space to the left and right of the servers. */
  side: number
  /** A server's height, without its aerial. */
  size: number
  /** The tips of the speech bubbles. With keys, the lower edge of the signs. */
  speechY: number
  headY: number
  footY: number
  /** The front edge of the terrace. With keys, the foot of the pedestals. */
  groundY: number
  /** The sea that shows on each side of the terrace. */
  inset: number
  margin: number
  /** The lowest that a step of the stairs may be. */
  leastPitch: number
  font: { large: number; normal: number; small: number }
}

/** Where the parts go that differ between the layouts. Null for a part that has no room. */
interface Parts {
  /** How many servers, from the left, have room at their right. */
  roomyColumns: number
  /** The left end of the terrace's back edge. */
  backInset: number
  cloudX: number | null
  /** The left end of the heading of the decided values. */
  decidedX: number | null
  /** The middle and the scale of the house. */
  house: { x: number; scale: number } | null
  signsWidth: number
  /** With keys, the top and bottom of the wall that stands for a cut. */
  wall: { top: number; bottom: number } | null
  /** The people who claim a key. `xs`, like `checklistX`, are distances from the nearer edge. */
  claimants: { size: number; y: number; xs: readonly number[]; speak: 'upwards' | 'sideways' }
  checklistX: number | null
}

interface Style {
  pillWidth: number
  /** A token's share of its column, and the room above it for the row's heading. */
  tokenShare: number
  headingHeight: number
  lampRows: number
  hasFlag: boolean
  petitionIn: 'bubble' | 'footer'
  slotNameIn: 'heading' | 'cell'
  countIn: 'note' | 'verdict'
  /** With keys, where a crash is labelled, and where a request arrives. */
  crashLabelAt: 'pedestal' | 'server'
  requestsTo: 'pedestal' | 'server'
}

const WIDE: Style = {
  pillWidth: 220,
  tokenShare: 0.82,
  headingHeight: 0,
  lampRows: 1,
  hasFlag: true,
  petitionIn: 'bubble',
  slotNameIn: 'heading',
  countIn: 'note',
  crashLabelAt: 'pedestal',
  requestsTo: 'server',
}

const NARROW: Style = {
  pillWidth: 170,
  tokenShare: 0.92,
  headingHeight: 20,
  lampRows: 2,
  hasFlag: false,
  petitionIn: 'footer',
  slotNameIn: 'cell',
  countIn: 'verdict',
  crashLabelAt: 'server',
  requestsTo: 'pedestal',
}

/** The height that a pedestal needs for its niche and its base. */
const LEAST_PEDESTAL = 76

export function frameOf(room: Room, columns: number, mode: Mode, wings: Wings = {}): Frame {
  const { width, height } = room
  const isKeys = mode === 'keys'
  const [measure, place] = room.narrow ? [narrowFrame, narrowParts] : [wideFrame, wideParts]
  const { skyShare, airShare, underPedestals, ...own } = measure(room, columns, mode)
  const speechY = isKeys ? Math.max(76, height * skyShare) : own.isTight ? 78 : 110
  const belowAir = Math.round(speechY + (isKeys ? height * airShare : own.size * (mode === 'log' ? 0.34 : 0.26)))
  const headY = isKeys ? Math.min(belowAir, height - underPedestals - LEAST_PEDESTAL - own.size) : belowAir
  const footY = headY + own.size
  const groundY = isKeys ? height - underPedestals : footY + Math.round(clamp(height * 0.125, 42, 88))
  const grid = { ...own, width, height, columns, speechY, headY, footY, groundY }
  return { ...grid, ...place(grid), wings }
}

function wideFrame({ width, height }: Room, columns: number, mode: Mode) {
  const isTight = height < 490 || width < 900
  const isKeys = mode === 'keys'
  const wing = isKeys ? (columns > 3 || width < 1200 ? 0.21 : 0.19) : columns > 3 ? 0.165 : 0.195
  const step = Math.min(330, (width - 2 * Math.max(140, width * wing)) / columns)
  const side = (width - columns * step) / 2
  const inset = width >= 1200 ? width * 0.048 : 18
  return {
    style: WIDE,
    isTight,
    step,
    side,
    inset,
    size: Math.round(Math.min(height * (isKeys ? 0.19 : 0.2), 170, step * (columns > 5 ? 0.7 : 0.53))),
    clientX: (side + inset) / 2 + (mode === 'value' && columns <= 3 ? 60 : 10),
    margin: isTight ? 16 : 28,
    font: isTight ? { large: 17, normal: 15, small: 14 } : { large: 24, normal: 19, small: 16 },
    leastPitch: isTight ? 50 : 80,
    skyShare: 0.19,
    airShare: 0.24,
    underPedestals: isTight ? 32 : 62,
  }
}

function narrowFrame({ width, height }: Room, columns: number): ReturnType<typeof wideFrame> {
  const step = (width - 12) / columns
  return {
    style: NARROW,
    isTight: true,
    step,
    side: 6,
    inset: 0,
    size: Math.round(Math.min(height * 0.15, 170, step * 0.8)),
    clientX: 4,
    margin: 8,
    font: { large: 17, normal: 14, small: 14 },
    leastPitch: 66,
    skyShare: 0.16,
    airShare: 0.18,
    underPedestals: 150,
  }
}

function wideParts({ width, columns, side, step, size, inset, speechY, footY, groundY, isTight }: Grid): Parts {
  const scale = Math.min(size / 140, (side + step / 2 - size * 0.7 - inset - 56) / 190)
  const slant = Math.min(22, inset)
  return {
    roomyColumns: columns,
    backInset: inset + slant,
    cloudX: width * 0.08,
    decidedX: inset + 38,
    house: { x: width - inset - slant - 122 * scale, scale },
    signsWidth: width * 0.54,
    wall: step < 130 ? null : { top: speechY + 8, bottom: groundY + 30 },
    claimants: {
      size: Math.min(side * 0.68, groundY - footY + 44),
      y: groundY + (isTight ? 4 : 8),
      xs: [side * 0.68, side * 0.27].map((x) => x + Math.max(0, step - 300) / 2),
      speak: 'upwards',
    },
    checklistX: side * 0.68,
  }
}

function narrowParts({ width, height, columns, inset }: Grid): Parts {
  return {
    roomyColumns: columns - 1,
    backInset: inset,
    cloudX: null,
    decidedX: null,
    house: null,
    signsWidth: width - 16,
    wall: null,
    claimants: { size: 104, y: height - 28, xs: [40], speak: 'sideways' },
    checklistX: null,
  }
}

export const columnX = ({ width, columns, step }: Frame, column: number): number =>
  width / 2 + (column - (columns - 1) / 2) * step

export const clientXOf = ({ width, clientX, wings }: Frame, client: string): number =>
  wings[client] === 'right' ? width - clientX : clientX

export const fits = (text: string, width: number, fontSize: number): boolean => textWidth(text, fontSize) <= width
