import { boxAround, fitLine, overlaps, polar, type Size, textWidth } from '../../../../ui/index.ts'
import { angleOf, CIRCLE } from '../arcs.ts'
import { NAME_FONT } from '../circle/Key.tsx'
import { spread } from '../circle/layout.ts'
import { isProduce } from '../circle/Produce.tsx'

export interface KeyPlate {
  key: string
  place: number
  /** Without it, the plate is round, and has a picture or the first letters. */
  name?: Size & { text: string }
}

const MOST_ROUNDS = 300

/**
 * Plates with almost the same hash step aside, and keep their order. They spell out their keys if the ring has room.
 * @param orbit Their distance from the centre.
 * @param size The diameter of a round plate.
 */
export function platesOf(keys: readonly KeyPlate[], orbit: number, size: number): KeyPlate[] {
  const pixel = CIRCLE / (2 * Math.PI * orbit)
  const round = () => spread(keys, size * 1.1 * pixel)
  const isSpelled = ({ key }: KeyPlate) => key.length > 2 && !isProduce(key) && !/^\w\d\d$/.test(key)
  if (!keys.some(isSpelled)) return round()
  const nameOf = (key: string) => {
    const text = fitLine(key, keys.length > 1 ? size * 2 : 76, NAME_FONT, 700)
    return { text, width: textWidth(text, NAME_FONT, 700) + 10, height: size > 30 ? 24 : 20 }
  }
  const plates = spread(keys, 20 * pixel).map((one) => (isSpelled(one) ? { ...one, name: nameOf(one.key) } : one))
  const boxOf = ({ place, name }: KeyPlate) => {
    const { width = size, height = size } = name ?? {}
    return boxAround(polar({ x: 0, y: 0 }, angleOf(place), orbit), width / 2 + 1, height / 2 + 1)
  }
  for (let tries = 0; tries < MOST_ROUNDS; tries++) {
    const touching = plates.flatMap((one, i) =>
      [1, 2].flatMap((step) => {
        const next = plates[(i + step) % plates.length] as KeyPlate
        return 2 * step <= plates.length && overlaps(boxOf(one), boxOf(next)) && isBefore(one, next)
          ? { one, next }
          : []
      }),
    )
    if (touching.length === 0) return plates
    for (const { one, next } of touching) {
      one.place -= pixel
      next.place += pixel
    }
  }
  return round()
}

const isBefore = (one: KeyPlate, next: KeyPlate): boolean => Math.sin(angleOf(next.place) - angleOf(one.place)) >= 0
