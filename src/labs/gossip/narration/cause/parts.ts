import {
  type Event,
  type Holding,
  type Inquiry,
  type Noted,
  type ProcessId,
  type StateCell,
  type StateRow,
  type Trace,
  type Trip,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { Row } from '../../protocol/member-list.ts'
import { type Message, standingIn } from '../../protocol/messages.ts'
import type { Gossip } from '../../types.ts'
import { isLive } from '../../view-model/beliefs.ts'

/** An inquiry, and the event at which its answer ends: the one that is asked about, or else the present. */
export interface Asked extends Inquiry<Gossip> {
  until: Event<Gossip>
  /** The state after `until`. */
  world: World<Gossip>
}

/** A change of what one server believes about another. */
export type Turn = Noted<Gossip, 'believes'>

/** The theme's blue and pink. Orange would read as a warning. */
export const BLUE = 1
export const PINK = 4

export const liveIn = (world: World<Gossip>): ProcessId[] => world.ids('server').filter((id) => isLive(world, id))

export const isCutEitherWay = (world: World<Gossip>, a: ProcessId, b: ProcessId): boolean =>
  world.isCut(a, b) || world.isCut(b, a)

export const turnsAbout = (trace: Trace<Gossip>, node: ProcessId, before: Event<Gossip>): readonly Turn[] =>
  trace.notes('believes', { note: { node }, until: before })

export const lastTurn = (trace: Trace<Gossip>, holder: ProcessId, node: ProcessId, before: Event<Gossip>) =>
  turnsAbout(trace, node, before).findLast(({ process }) => process === holder)

export const lastStart = (trace: Trace<Gossip>, id: ProcessId, before: Event<Gossip>) =>
  trace.lastEvent('started', { process: id, until: before })

/** What a message says about a server. */
export function rowIn(message: Message, node: ProcessId): Row | undefined {
  if (message.type === 'PushPull') return message.members.get(node)
  const news = 'updates' in message ? message.updates.findLast((one) => 'node' in one && one.node === node) : undefined
  return news && 'node' in news ? { standing: standingIn(news), incarnation: news.incarnation } : undefined
}

/** The sentence to add if a server has taken a death in this message for a suspicion. */
export const softened = ({ message }: Trip<Gossip>, node: ProcessId): string =>
  message.type === 'PushPull' && rowIn(message, node)?.standing === 'dead'
    ? ' A death in a member list counts only as a suspicion.'
    : ''

/** A row of a member list, for a card. */
export function rowOf(name: string, { standing, incarnation }: Row, look?: StateCell['look']): StateRow {
  const first = { text: standing, hue: standing === 'alive' ? BLUE : null, look: look === 'decides' ? undefined : look }
  return { name, cells: [first, { text: `inc. ${incarnation}`, look }] }
}

/** Bars with a server's own incarnation, and with what the others believe about it. */
export const beliefsAbout =
  (node: ProcessId) =>
  (world: World<Gossip>, id: ProcessId): Holding | null => {
    const state = world.state(id)
    if (id === node) return { label: `incarnation ${state?.incarnation}`, hue: BLUE }
    const standing = state?.members.get(node)?.standing
    if (standing === undefined)
      return { label: `${state?.lost.has(node) ? 'forgot' : 'lacks'} ${who(node)}`, kind: 'lacks' }
    if (standing === 'suspect' || standing === 'alive') return null
    return { label: `“${who(node)} ${standing}”`, hue: PINK }
  }

/** Like `beliefsAbout`, without a bar on that server itself. */
export const othersAbout = (node: ProcessId) => (world: World<Gossip>, id: ProcessId) =>
  id === node ? null : beliefsAbout(node)(world, id)

/** The word “alive” that a server took at this event, and the row that it replaced. */
export const takenAt = (trace: Trace<Gossip>, event: Event<Gossip>, node: ProcessId) =>
  trace.tests(event).flatMap(([rule, , values]) => (rule === 'alive.take' && values.node === node ? [values] : []))

/** Draws some hops of a path. A server whose own hop is left out gets a mark instead. */
export function drawHops(
  { sketch }: Inquiry<Gossip>,
  path: readonly Trip<Gossip>[],
  drawn: readonly Trip<Gossip>[],
  labelOf: (hop: Trip<Gossip>) => string,
  hue: number | null = BLUE,
): void {
  for (const [i, hop] of path.entries()) {
    const next = path[i + 1]
    if (drawn.includes(hop)) sketch.arrow(hop, labelOf(hop), { hue })
    else if (hop.end && next && drawn.includes(next))
      sketch.mark(hop.end, i === 0 ? `hears it from ${who(hop.from)}` : 'hears it by gossip')
  }
}

/** The hops by which `holder` first heard that `node` is alive in this incarnation, or has left, after `since`. */
export function wayOfWord(trace: Trace<Gossip>, turn: Turn, since: Event<Gossip>): Trip<Gossip>[] {
  const { node, standing, incarnation } = turn.note
  const last = trace.broughtBy(turn)
  const carriers = trace.trips().filter(({ message, sent, arrival }) => {
    const row = sent.seq > since.seq && arrival < (last?.sent.seq ?? 0) ? rowIn(message, node) : undefined
    return row?.standing === standing && row.incarnation === incarnation
  })
  return last === null ? [] : [...trace.way(carriers, node, last.from), last]
}
