import { range, sum } from 'd3'
import { memo } from 'react'
import { clamp, Label, type Point, useIsFreePlay, useShows } from '../../../../ui/index.ts'
import { generationAt, processAt } from '../../protocol/rules.ts'
import type { DiscoveryView, InstanceView } from '../../view-model/view-types.ts'
import type { House } from './places.ts'
import { ENVELOPE } from './routes.ts'
import { colorOf } from './List.tsx'

function Envelope({ x, y, scale, turn = 0 }: Point & { scale: number; turn?: number }) {
  return <path d={ENVELOPE} transform={`translate(${x} ${y}) rotate(${turn}) scale(${scale})`} />
}

/** The unanswered requests, in a row on the roof. */
export function Waiting({ house, address, count }: { house: House; address: string; count: number }) {
  const step = house.width / Math.max(4, count)
  return (
    <g transform={`translate(${house.x} ${house.y - house.height})`} fill={colorOf(address)}>
      {range(count).map((i) => (
        <Envelope key={i} x={(i - (count - 1) / 2) * step} y={-step * 0.4} scale={step / 26} />
      ))}
    </g>
  )
}

const retriedAt = ({ callers }: DiscoveryView, address: string): number =>
  sum(callers, ({ list }) => list.find((one) => one.address === address)?.retried)

interface TallyProps {
  view: DiscoveryView
  house: House
  address: string
  instance: InstanceView | null
  isCutOff: boolean
  below: number
}

/** What became of the requests to one address. */
export function Tally({ view, house, address, instance, isCutOff, below }: TallyProps) {
  const plain = instance?.running === false ? 'dead' : isCutOff ? 'cut off' : null
  const trouble = (useIsFreePlay() ? plain : null) ?? (instance === null ? 'gone' : instance.trouble)
  // The tries go by a request's first address, and these counts by its last.
  const [failed, retried] = useShows('tries', false)
    ? [0, 0]
    : [view.toll.piles[address] ?? 0, retriedAt(view, address)]
  // Beside the open requests, the share that the load balancer gave it counts, not what it has served so far.
  const given = useShows('open', false) ? view.toll.forwarded[processAt(address)] : undefined
  const tally =
    given === undefined
      ? tallyOf(instance, trouble, failed, retried)
      : { text: [`got ${given} requests`, `got ${given}`] }
  return (
    <>
      <Pile x={house.x + house.width * 0.39} y={house.y + 2} width={house.width * 0.34} count={failed} />
      <Label {...tally} x={house.x} y={house.y + below} width={house.cell - 4} size={16} />
    </>
  )
}

function tallyOf(instance: InstanceView | null, trouble: string | null, failed: number, retried: number) {
  const served = instance?.served ?? 0
  const failures = [`${trouble ?? `${served} served`}, ${failed} failed`, `${failed} failed`, `${failed} ✕`]
  if (failed > 0) return { text: failures, color: 'var(--warn)', weight: 680 }
  if (retried > 0) return { text: [`${retried} retried`, `${retried} ↻`], color: 'var(--notice)', weight: 680 }
  if (trouble !== null) return { text: [trouble], color: 'var(--fault)', weight: 680 }
  const isNew = generationAt(instance?.address ?? '') > 0
  return served === 0 && isNew
    ? { text: ['new, and idle', 'idle'], weight: 680 }
    : { text: [`${served} served`, `${served} ✓`] }
}

/** Failed requests in a heap. The first ten are all drawn; a larger heap grows with the square root. */
export const Pile = memo(function Pile({ x, y, width, count }: Point & { width: number; count: number }) {
  const drawn = Math.min(66, count <= 10 ? count : Math.round(10 + 1.9 * Math.sqrt(count - 10)))
  const base = Math.max(3, Math.ceil((Math.sqrt(8 * drawn + 1) - 1) / 2))
  const scale = clamp(width / 84, 0.55, 0.9)
  const step = Math.min(21 * scale, (width * 1.1) / base)
  const places = range(base).flatMap((level) =>
    range(base - level).map((i) => ({ x: (i - (base - level - 1) / 2) * step, y: -level * 10 * scale })),
  )
  return (
    <g className="sd-pile" transform={`translate(${x} ${y - 8 * scale})`} aria-hidden="true">
      {[...places.slice(0, drawn).entries()].map(([i, at]) => (
        <Envelope key={i} {...at} turn={((i * 37) % 40) - 20} scale={scale} />
      ))}
    </g>
  )
})
