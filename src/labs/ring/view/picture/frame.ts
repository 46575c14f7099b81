import { type Box, clamp, inset, type Room, type Spot } from '../../../../ui/index.ts'

/** The parts that take room from the ring. */
export interface Parts {
  /** Whether each server has one token, and stands at it. Otherwise the servers stand outside. */
  isPlain: boolean
  hasClients: boolean
  hasTable: boolean
  /** The rows of settings, where none is folded away. */
  toolRows: number
  /** A roomy card has its settings above the table, which can then end with its few rows. */
  areToolsFirst?: boolean
}

/** The places around the ring. Only a cut moves any: those of the clients. */
export interface Frame {
  /** Only `roomy` shows all settings at once. `narrow` folds them and the table away. */
  kind: 'roomy' | 'tight' | 'narrow'
  /** The room for the ring and its servers. */
  plaza: Box
  /** The card, and in it the table and the settings. */
  card: Box
  table: Box
  tools: Box
  /** The room of the buttons that unfold them. */
  corners: readonly Box[]
  horizon: number
  /** Ada, Ben and Cleo. */
  people: readonly Spot[]
  /** Ada’s bubble, which Cleo shares, and Ben’s. */
  speech: readonly [Box, Box]
}

const person = (x: number, feet: number, height: number): Spot => ({
  x,
  y: feet - height / 2,
  width: height / 2,
  height,
})

function inCard(card: Box, padding: number, tools: number, areToolsFirst = false) {
  const table = { ...inset(card, padding, 6), height: card.height - 12 - tools }
  if (areToolsFirst) return { card, table: { ...table, y: table.y + tools }, tools: { ...table, height: tools } }
  return { card, table, tools: { ...table, y: table.y + table.height + 2, height: tools } }
}

export function frameOf(room: Room, parts: Parts): Frame {
  if (room.narrow) return narrowFrame(room, parts)
  const { width, height } = room
  const isRoomy = width >= 1140 && height >= 430
  const [margin, size] = isRoomy ? [10, 80] : [6, 54]
  const wide = isRoomy ? clamp(width * 0.405, 500, 680) : clamp(width * 0.43, 346, 500)
  const tall = Math.min(height - 2 * margin, isRoomy ? 700 : 540)
  const card = { x: width - wide - margin, y: (height - tall) / 2, width: wide, height: tall }
  const right = parts.hasTable || parts.toolRows > 0 ? card.x : width
  const bubble = { width: clamp(right * 0.2, 104, 200), height: isRoomy ? 56 : 44 }
  const feet = height - 46
  const speech = { ...bubble, y: feet - size - bubble.height - 10 }
  return {
    kind: isRoomy ? 'roomy' : 'tight',
    plaza: { x: 0, y: 0, width: right, height },
    ...(isRoomy
      ? inCard(card, 14, parts.toolRows * 42, parts.areToolsFirst)
      : inCard(card, 9, Math.min(1, parts.toolRows) * 38)),
    corners: [],
    horizon: height - 72,
    people: [52, right - 52, isRoomy && parts.isPlain ? 140 : 52].map((x) => person(x, feet, size)),
    speech: [
      { ...speech, x: 6 },
      { ...speech, x: right - bubble.width - 6 },
    ],
    // Bubbles on both flanks would squeeze the ring.
    ...(!isRoomy &&
      right < Math.max(height * 1.3, height + 2 * bubble.width - STREET) &&
      withStreet(right, height, parts.hasClients)),
  }
}

const STREET = 62

/** The clients stand below the ring, with their bubbles between them. */
function withStreet(width: number, ground: number, hasClients: boolean): Partial<Frame> {
  const speech = { x: 86, width: width - 172, height: 27 }
  return {
    plaza: { x: 0, y: 0, width, height: ground - (hasClients ? STREET : 0) },
    horizon: ground - 54,
    people: [42, width - 42, 42].map((x) => person(x, ground - 44, 44)),
    speech: [
      { ...speech, y: ground - STREET },
      { ...speech, y: ground - STREET / 2 },
    ],
  }
}

/** The buttons in a narrow stage's upper corners, which unfold the table and the settings. */
const CORNER = { x: 3, y: 3, width: 62, height: 44 }

/** A narrow frame whose card takes the ring's room, below those buttons. */
export function unfolded({ card }: Frame) {
  const top = CORNER.height + 2 * CORNER.y
  return inCard({ ...card, y: top, height: card.y + card.height - top }, 8, 0)
}

/** The ring comes first. The card lies below it, if that leaves room for a few rows. */
function narrowFrame({ width, height }: Room, { hasClients, hasTable, toolRows }: Parts): Frame {
  const street = hasClients ? 48 : 0
  const spare = height - street - clamp(width * 0.82, 316, 380) - 4
  const tall = hasTable && spare >= 104 ? spare : 0
  const ground = height - (tall && tall + 4)
  const speech = { y: ground - 48, width: width / 2 - 84, height: 44 }
  return {
    kind: 'narrow',
    ...inCard({ x: 4, y: height - tall - 4, width: width - 8, height: tall }, 8, 0),
    plaza: { x: 0, y: 0, width, height: ground - street },
    horizon: ground - 54,
    people: [38, width - 38, 38].map((x) => person(x, ground - 44, 44)),
    speech: [
      { ...speech, x: 81 },
      { ...speech, x: width / 2 + 3 },
    ],
    corners: [...(hasTable ? [CORNER] : []), ...(toolRows > 0 ? [{ ...CORNER, x: width - CORNER.width - 3 }] : [])],
  }
}
