import { contains } from '../../../../base/space-time/labels.ts'
import { type Orientation, oriented, spreadLanes } from '../../../../base/space-time/lanes.ts'
import { type Box, boxAround, overlaps, type Point } from '../../../../ui/stage/geometry.ts'
import type { Size } from '../../../../ui/use-size.ts'

/** The diagram's measures. Time runs to the right, and on a phone downwards: `along` is time, and `across` the lanes. */
export interface Sheet extends Orientation {
  /** On a phone, a lane's values stand side by side if they fit. */
  isRowAcross: boolean
  /** Where the lanes begin and end. */
  start: number
  end: number
  /** Where the area of the lanes begins and ends, across. */
  top: number
  bottom: number
  /** The distances between two columns, two lanes and two values of the table. */
  pitch: number
  lanePitch: number
  cell: number
  /** The first column that is shown, and how many are. */
  first: number
  shown: number
  along(column: number): number
  across(lane: number): number
}

interface Contents {
  lanes: number
  columns: number
  /** The width of the longest name, of the table's heading, and of its longest value. */
  name: number
  heading: number
  value: number
  /** The number of values in a row of the table. */
  values: number
}

/** A handle fits between two dots. */
const LEAST_PITCH = 46
const LEAST_UPRIGHT_PITCH = 32
const MOST_LANE_PITCH = 160

/** `firstOf` chooses the first column to show, given how many fit. */
export function sheetOf({ width, height }: Size, contents: Contents, firstOf: (shown: number) => number): Sheet {
  const { lanes, columns, values } = contents
  const isUpright = width < 560
  const tight = contents.value * 0.8 + 9
  const isRowAcross = isUpright && values * tight + 6 <= width / lanes
  const cell = isRowAcross ? tight : isUpright ? 21 : Math.max(contents.value + 14, 32)
  const length = isRowAcross ? 22 : Math.max(values * cell, isUpright ? 0 : contents.heading)
  const table = values === 0 ? 0 : length + 23
  const start = isUpright ? 26 : contents.name + 18
  const end = (isUpright ? height : width) - table
  const [top, bottom] = isUpright ? [values > 1 && !isRowAcross ? 16 : 0, width] : [values > 1 ? 30 : 22, height]
  const spread = spreadLanes(lanes, top, bottom, MOST_LANE_PITCH)
  const fitting = Math.floor((end - start) / (isUpright ? LEAST_UPRIGHT_PITCH : LEAST_PITCH)) - 1
  const shown = Math.max(1, Math.min(columns, fitting))
  const first = Math.max(0, Math.min(columns - shown, firstOf(shown)))
  const pitch = (end - start) / (shown + 1)
  return {
    ...oriented(isUpright),
    isRowAcross,
    start,
    end,
    pitch,
    lanePitch: spread.pitch,
    cell,
    first,
    shown,
    top: spread.start,
    bottom: spread.end,
    along: (column) => start + (column - first + 1) * pitch,
    across: spread.across,
  }
}

export const isShown = ({ first, shown }: Sheet, column: number): boolean => column >= first && column < first + shown

/** Hands out room for labels. A label that would touch an earlier one gets none. */
export function labelRoom({ box, start, end, top, bottom }: Sheet) {
  const area = box(start, end, top - 6, bottom)
  const taken: Box[] = []
  return (middles: readonly Point[], width: number, height: number): Point | undefined => {
    const boxAt = (middle: Point) => boxAround(middle, width / 2, height / 2)
    const found = middles.find((at) => contains(area, boxAt(at)) && !taken.some((one) => overlaps(one, boxAt(at))))
    if (found !== undefined) taken.push(boxAt(found))
    return found
  }
}
