import { sum } from 'd3'
import { type Micros, ms, type ProcessId } from '../../../../kit/index.ts'
import { arcOver, type Box, clamp, type Layout, type Room, type Spot, type Standing } from '../../../../ui/index.ts'

export interface NetworkLayout extends Layout {
  /** The client's centre, then each server's. */
  xs: readonly number[]
  /** The height of a server. */
  size: number
  floor: number
  /** The least distance between two neighbours. */
  pitch: number
  font: number
  meter: Box
}

/** The row spans the stage once its latencies add up to this. */
const ACROSS: Micros = ms(100)

/** A row on the ground in which distance stands for latency, over a meter. All clients share one place. */
export function layOutNetwork(
  { width, height, narrow }: Room,
  latencies: readonly Micros[],
  hasMeter: boolean,
  processes: readonly Standing[],
): NetworkLayout {
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const font = narrow ? 13 : height > 380 ? 17 : 14
  const tall = hasMeter ? Math.round(clamp(height * 0.32, 92, 170)) : 0
  const floor = Math.round(Math.min(height * 0.72, height - tall - font * (hasMeter ? 4.2 : 5.4)))
  const pitch = Math.min(190, (width - 16) / (ids.length + (narrow ? 1.5 : 2.5)))
  const size = Math.round(Math.min(pitch * 0.66, floor * 0.42))
  const spare = width - (narrow ? 8 : 120) - pitch * (ids.length + 1)
  const total = Math.max(ACROSS, sum(latencies))
  const offsets = [0]
  for (const latency of latencies) offsets.push((offsets.at(-1) ?? 0) + pitch + (spare * latency) / total)
  const xs = offsets.map((offset) => offset + (width - (offsets.at(-1) ?? 0)) / 2)
  const placeOf = (id: ProcessId) => ids.indexOf(id) + 1
  const aerialOf = (id: ProcessId) => ({ x: xs[placeOf(id)] ?? 0, y: floor - size * 1.28 })
  const sky = Math.min(120, floor - size * 1.28 - 18)
  const meterWidth = Math.min(860, width - (narrow ? 16 : 56))
  return {
    xs,
    size,
    floor,
    pitch,
    font,
    spots: new Map<ProcessId, Spot>(
      ids.map((id) => [id, { x: aerialOf(id).x, y: floor - size / 2, width: size, height: size }]),
    ),
    area: { x: 0, y: 8, width, height: floor - 8 },
    cutsAcross: true,
    meter: { x: (width - meterWidth) / 2, y: height - tall - 10, width: meterWidth, height: tall },
    route(from, to) {
      const span = Math.abs(placeOf(from) - placeOf(to))
      return span === 0 ? null : arcOver(aerialOf(from), aerialOf(to), sky * (span === 1 ? 0.5 : 1))
    },
  }
}
