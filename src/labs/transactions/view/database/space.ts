import type { Size } from '../../../../ui/use-size.ts'

const TONES = ['blue', 'green', 'violet', 'teal']

/** The colour of a session, and of its transactions. */
export const toneOf = (id: string): string => TONES[Number(id[1]) - 1] ?? 'grey'

export type Space = ReturnType<typeof spaceFor>

/** Wide: the ring between two columns of statements. Narrow: the ring above them. The levels come last. */
export function spaceFor(room: Size) {
  const isNarrow = room.width < 860 && room.height > room.width * 0.7
  // A smaller room, such as a small embed's, scales the whole picture down.
  const scale = Math.min(1, room.width / (isNarrow ? 360 : 860), room.height / (isNarrow ? 400 : 340)) || 1
  const [width, height] = [room.width / scale, room.height / scale]
  const zoom = Math.max(0.4, Math.min(1.2, width / 1440, height / 660))
  /** A size at 1440 × 660, scaled to this room but not below `least`. */
  const size = (full: number, least: number): number => (isNarrow ? least : Math.max(least, Math.round(full * zoom)))
  const small = isNarrow ? 13 : 14
  const ladder = { height: size(92, 62), top: height - size(104, 68) }
  const font = size(18, small)
  const radius = size(42, 23)
  const spine = size(40, 18)
  const cardWidth = isNarrow ? width / 2 - 8 : Math.max(font * 0.6 * 23 + 18, 300 * Math.min(1.2, width / 1440))
  const inset = isNarrow ? 5 : spine + size(30, 20)
  const ringHeight = isNarrow ? Math.min(270, height * 0.44) : ladder.top
  const ry = Math.min(ringHeight / 2 - size(34, 18), 300)
  const across = width / 2 - radius - (isNarrow ? 5 : inset + cardWidth + size(24, 10))
  return {
    width,
    scale,
    isNarrow,
    size,
    small,
    ladder,
    ring: {
      x: width / 2,
      y: ringHeight / 2 + size(8, 2),
      rx: Math.min(across, Math.max(170, ry * 1.7)),
      ry: Math.min(ry, across * 1.05),
      radius,
    },
    cards: {
      font,
      spine,
      width: cardWidth,
      left: [inset, width - inset - cardWidth],
      top: isNarrow ? ringHeight + 8 : size(86, 46),
      bottom: isNarrow ? ladder.top : height - 8,
    },
  }
}

/** On a phone the ring is squarer, to pass the corners of the table. */
export function pointAt({ ring: { x, y, rx, ry }, isNarrow }: Space, angle: number, reach = 1) {
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)]
  const power = isNarrow ? 2.7 : 2.1
  const stretch = reach / (Math.abs(cos) ** power + Math.abs(sin) ** power) ** (1 / power)
  return { x: x - rx * stretch * cos, y: y - ry * stretch * sin }
}

/** Whether the arrows have room for their reasons, between their labels and the table. */
export const showsReasons = ({ ring }: Space): boolean => ring.ry >= 180
