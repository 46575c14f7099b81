import { hueColor, Label, Machine, memoByValue, Server } from '../../../../ui/index.ts'
import { consumerHue } from '../../view-model/hues.ts'
import { describe } from '../describe.ts'
import type { Shown } from './seats.ts'
import { holderOf, isRebalancing } from './shares.ts'

/** The broker that shares out the partitions. */
export function Coordinator({ view, world, group, shares, layout: { coordinator, unit } }: Shown) {
  const broker = view.controller.brokers.find((one) => one.id === group.coordinator)
  if (broker === undefined) return null
  const { x, y, size } = coordinator
  const isBusy = isRebalancing(group, shares)
  const activity = isBusy ? 'is rebalancing' : 'assigns the belts'
  const font = Math.max(14, 20 * unit)
  return (
    <Server id={broker.id} label={describe(view, world, broker.id)} spot={{ x, y, width: size, height: size }}>
      <Machine size={size} color="var(--violet)" face={isBusy ? 'calling' : 'calm'} />
      <Lamps size={size} readers={shares.slice(0, 6).map(holderOf)} />
      <Label text="Coordinator" y={size / 2 + font * 1.25} size={font} weight={700} />
      {size > 44 && <Label text={activity} y={size / 2 + font * 2.4} size={font * 0.8} color="var(--dim)" />}
    </Server>
  )
}

/** A lamp for each partition on the coordinator's plate, in the colour of its reader. */
const Lamps = memoByValue(function Lamps({ size, readers }: { size: number; readers: readonly (string | null)[] }) {
  const pitch = (size * 0.39) / Math.max(2.2, readers.length)
  const xOf = (i: number) => (i - (readers.length - 1) / 2) * pitch
  return [...readers.entries()].map(([i, id]) => (
    <circle
      key={i}
      cx={xOf(i)}
      cy={size * 0.205}
      r={pitch * 0.38}
      fill={hueColor(id === null ? null : consumerHue(id))}
    />
  ))
})
