import { type Micros, seconds } from '../../../../kit/index.ts'
import { hueColor, type LabProps, type TimeLane, TimeStage } from '../../../../ui/index.ts'
import { processAt } from '../../protocol/rules.ts'
import { hueOf } from '../../view-model/hue.ts'
import type { DiscoveryView, Outage } from '../../view-model/view-types.ts'
import { timeText } from '../../view-model/words.ts'
import { ENVELOPE, HELPER } from '../street/routes.ts'
import { type Lane, lanesOf } from './lanes.ts'

/** The seconds that the axis shows at least, before and after the death. */
const SPANS = { hardcoded: [4, 20], configured: [4, 32], dns: [3, 15], balancer: [10, 11], watch: [1.5, 4] } as const
const SHAPES = { copies: { path: 'M-2.5-15h5V3H8L0 15-8 3h5.5z' }, requests: { path: ENVELOPE } }
const BAD = 'var(--bad)'

/** The latest death on a time axis, with a lane for each step that its news takes. */
export function History(props: LabProps<DiscoveryView>) {
  const { view, at } = props
  const { outage } = view.toll
  const origin = outage?.diedAt ?? at
  const [before, after] = SPANS[view.lookup]
  const start = origin - seconds(before)
  return (
    <TimeStage
      of={props}
      label="The news of a death, over time"
      part="history"
      origin={origin}
      domain={[start, Math.max(at, origin + seconds(after))]}
      moments={[outage && { at: origin, text: `${processAt(outage.address)} dies` }]}
      lanes={outage ? lanesOf(view).map((lane) => drawn(lane, outage, start, at)) : []}
    />
  )
}

function drawn(lane: Lane, outage: Outage, start: Micros, now: Micros): TimeLane {
  const named = { id: lane.name, name: lane.name, note: lane.note }
  if (lane.kind === 'list') return { ...named, ...listed(outage, lane.droppedAt ?? now) }
  const { kind } = lane
  const marks = lane.marks.filter(({ at }) => at >= start)
  return {
    ...named,
    label: `${marks.length} ${kind}, ${marks.filter(({ isBad }) => isBad).length} ${kind === 'copies' ? 'stale' : 'failed'}`,
    marks: marks.map(({ at, isBad }) =>
      kind === 'checks'
        ? { at, shape: isBad ? 'failed' : 'passed' }
        : { at, shape: SHAPES[kind], color: isBad ? BAD : HELPER },
    ),
  }
}

/** The time for which a list has the address: first rightly, and then stale. */
function listed({ address, diedAt }: Outage, until: Micros): Pick<TimeLane, 'spans'> {
  const name = processAt(address)
  const time = timeText(until - diedAt)
  const text = [`has the dead ${name} for ${time}`, `stale for ${time}`, time]
  return {
    spans: [
      { from: -Infinity, to: diedAt, look: 'soft', color: hueColor(hueOf(address)), text: [`has ${name}`, name] },
      { from: diedAt, to: until, look: 'soft', color: BAD, text, spills: true },
    ],
  }
}
