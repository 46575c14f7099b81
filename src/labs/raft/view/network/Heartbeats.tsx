import { type Micros, ms, who } from '../../../../kit/index.ts'
import { hueColor, TimeLanes } from '../../../../ui/index.ts'
import { dueAt } from '../../view-model/reach.ts'
import { Meter, type MeterProps } from './Meters.tsx'

const AHEAD: Micros = ms(420)
const HEART = { path: 'm0 10c-21-14-9-26 0-15c9-11 21 1 0 15z' }

/** On one time axis: when the heartbeats in flight will reach a server, and when its election timer will run out. */
export function Heartbeats({ view, world, layout, at }: MeterProps) {
  const id = view.servers.at(-1)?.id ?? ''
  const marks = world.flights
    .filter(({ to, type }) => to === id && type === 'AppendEntries')
    .map(({ arrivesAt, hue }) => ({ at: arrivesAt, shape: HEART, color: hueColor(hue ?? 1) }))
  const due = dueAt(world, id, 'election') ?? at
  const moments = [{ at: due, color: 'var(--warn)' }]
  const lanes = [
    { id: 'beats', name: 'Heartbeats', marks },
    { id: 'timer', name: 'Timer left', spans: [{ from: at, to: due, color: 'var(--warn)' }] },
  ]
  return (
    <Meter layout={layout} title={`The next ${AHEAD / ms(1)} ms at ${who(id)}`}>
      {(box) => <TimeLanes {...{ box, lanes, moments }} domain={[at, at + AHEAD]} ticks={null} />}
    </Meter>
  )
}
