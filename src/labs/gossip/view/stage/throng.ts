import { type Box, boxAround, overlaps } from '../../../../ui/index.ts'
import type { Place } from './ground.ts'

/** Loose rows on the hillside, smaller and denser with the distance. Nobody stands in the `taken` boxes. */
export function throng(count: number, width: number, height: number, taken: readonly Box[] = []): Place[] {
  const rows = (pitch: number) => {
    const spots: Place[] = []
    for (let y = pitch * 0.4; y < height * 0.92 - pitch;) {
      const step = pitch * (0.55 + (1.15 * y) / height)
      for (let x = step * 0.6; x < width - step * 0.6; x += step) {
        const jitter = (turn: number) => step * 0.36 * (((spots.length ** 2 * turn) % 1) - 0.5)
        const slope = height * (0.05 * ((2 * x) / width - 1) ** 2 + (0.03 * y * Math.sin(x / 110 + y / 60)) / height)
        const r = step * 0.3
        // A server with its glow reaches 1.5 r from its centre.
        const inside = (place: number, length: number) => Math.max(1.5 * r, Math.min(place, length - 1.5 * r))
        spots.push({ x: inside(x + jitter(0.618034), width), y: inside(y + slope + jitter(0.414214), height), r })
      }
      y += step
    }
    return spots.filter((spot) => !taken.some((box) => overlaps(boxAround(spot, 1.5 * spot.r, 1.5 * spot.r), box)))
  }
  let pitch = 1.15 * Math.sqrt((width * height) / count)
  while (pitch > 1 && rows(pitch).length < count) pitch *= 0.99
  const spots = rows(pitch)
  return Array.from({ length: count }, (_, i) => spots.at(-1 - Math.floor((i * spots.length) / count)) as Place)
}
