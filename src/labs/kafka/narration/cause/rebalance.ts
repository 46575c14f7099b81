import { bySeq, castOf, type Inquiry, type Noted, plural, who } from '../../../../kit/index.ts'
import type { Kafka } from '../../types.ts'
import { processOf } from '../member-name.ts'

/** More members leave no room for their messages. */
const MOST_MEMBERS = 3

/** A finished rebalance of the classic protocol, in which every member gives up its partitions for a new one. */
export function drawRebalance({ trace, sketch }: Inquiry<Kafka>, began: Noted<Kafka, 'rebalances'>): void {
  const members = began.note.members.map(processOf)
  const join = trace.broughtBy(began)
  if (join?.message.type !== 'JoinGroup' || members.length > MOST_MEMBERS) return
  const changes = trace.notes('owns', { after: began })
  const firstOf = (id: string, isEmpty: boolean) =>
    changes.find(({ process, note }) => process === id && (note.partitions.length === 0) === isEmpty) ?? []
  const others = members.filter((id) => id !== join.from)
  const stops = others.flatMap((id) => firstOf(id, true)).toSorted(bySeq)
  const starts = members.flatMap((id) => firstOf(id, false)).toSorted(bySeq)
  const stopped = stops.at(-1)
  const [resumed] = starts
  if (!stopped || !resumed || stops.length < others.length || starts.length < members.length) return

  sketch.ask(`Why does everybody stop reading when ${who(join.from)} joins?`)
  sketch.people(...members)
  sketch.cast(began.process, { role: 'coordinator' })
  sketch.bars((world, id) => {
    const state = world.state(id)
    const count = state?.kind === 'consumer' ? state.readings.size : 0
    return count === 0 ? null : { label: `reads ${plural(count, 'partition')}`, hue: castOf(id).hue }
  })
  sketch.arrow(join, 'join')
  sketch.mark(began, 'rebalances', { tell: `${who(join.from)} joins, so the coordinator begins a rebalance.` })
  for (const { process: id, seq } of stops) {
    const told = trace.lastTrip('GroupHeartbeatReply', { to: id, arrivedBefore: seq })
    sketch.arrow(told?.message.refusal ? told : null, 'give up all')
    sketch.arrow(trace.firstTrip('JoinGroup', { from: id, sentAfter: began, sentBefore: resumed }), 'join')
  }
  sketch.mark(stopped, '', { tell: 'In the classic protocol, every member first gives up all its partitions.' })
  sketch.shade(members, stopped, resumed, `nobody reads for ${sketch.between(stopped, resumed)}`, 'allowed')
  for (const start of starts) {
    const share = trace.lastTrip('SyncGroupReply', { to: start.process, arrivedBefore: start })
    sketch.arrow(share, 'your share')
  }
  sketch.mark(starts.at(-1) ?? resumed, '', { tell: 'When all have joined again, each gets its new share.' })
}
