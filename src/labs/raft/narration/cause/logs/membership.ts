import {
  type Event,
  type Inquiry,
  type Noted,
  plural,
  type ProcessId,
  type StateRow,
  who,
} from '../../../../../kit/index.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { holders } from '../bars.ts'
import { DECIDES, serversCard, valuesCard } from '../cards.ts'
import { entryWords, logIn, stateIn, votersIn } from '../lookups.ts'
import { drawCommit, drawShortfall } from './commit.ts'
import { commitOf } from './copies.ts'

type Change = Noted<Raft, 'configProposed'>
type AtServer = Event<Raft> & { process: ProcessId }

const sizeWords = ({ length }: readonly ProcessId[]): string =>
  `${plural(length, 'voter')}, needs ${majorityOf(length)}`

/** A change of the members, and the majority that it needs. */
export function drawChange(inquiry: Inquiry<Raft>, change: Change): void {
  const { trace, sketch } = inquiry
  const { process: leader, note } = change
  const world = trace.worldAfter(change)
  const entry = logIn(world, leader).at(note.index - 1)
  if (entry === undefined) return
  const commit = commitOf(trace, entry)
  const text = entryWords(trace, entry)
  const isAtOnce = world.config.configTakesEffect === 'append'
  const before = votersIn(trace.worldBefore(change), leader)
  sketch.ask(`Why is ${text} ${commit ? '' : 'not '}committed?`)
  sketch.bars(holders(trace, entry))
  sketch.show(leader, ...note.changes.map(({ id }) => id))
  sketch.mark(change, `logs ${text}`, {
    tell: `${who(leader)} logs ${text} like a write. The ${isAtOnce ? 'new voters count at once' : 'old voters count until it is applied'}.`,
    shows: valuesCard(
      ['before', sizeWords(before), isAtOnce ? {} : DECIDES],
      ['after', sizeWords(note.config.voters), isAtOnce ? DECIDES : {}],
    ),
  })
  const logged = { entry, leader, term: note.term, event: change }
  if (commit) drawCommit(inquiry, logged, commit)
  else drawShortfall(inquiry, logged, trace.end)
  const down = trace.notes('steppedDown').find((one) => one.process === leader && one.seq > change.seq)
  if (commit && down?.note.because === null && down.at - commit.at < world.config.electionTimeoutMax)
    sketch.mark(down, 'no voter: steps down', { tell: `${who(leader)} is no voter any more, and steps down.` })
}

/** The voters of two servers, each at its own event. Null if they are the same. */
export function votersCard({ trace }: Inquiry<Raft>, ...events: [AtServer, AtServer]): StateRow[] | null {
  const lists = events.map(
    (event) => [`${who(event.process)}’s voters`, votersIn(trace.worldAfter(event), event.process)] as const,
  )
  const [one, other] = lists.map(([, ids]) => ids.toSorted().join())
  return one === other || !one || !other ? null : serversCard(...lists)
}

/** Marks the last change before an event that a correct leader would have refused. */
export function drawHastyChange({ trace, sketch }: Inquiry<Raft>, before: Event<Raft>): Change | undefined {
  const { mistakes } = trace.worldAfter(before).config
  if (!mistakes.changeBeforeOwnTerm && !mistakes.overlappingChanges) return undefined
  const changes = trace.notes('configProposed').filter((one) => one.seq <= before.seq || trace.isSameStep(one, before))
  for (const change of changes.slice(-6).toReversed()) {
    const { process: id, note } = change
    const state = stateIn(trace.worldAfter(change), id)
    const entry = state?.log.at(note.index - 1)
    if (!state || !entry) continue
    const open = state.configs.findLast(({ index }) => index < note.index && index > state.commitIndex)
    const isOverlap = mistakes.overlappingChanges && open !== undefined
    if (!isOverlap && !(mistakes.changeBeforeOwnTerm && state.commitIndex < state.noopIndex)) continue
    const awaited = isOverlap
      ? `the change in entry ${open.index} is committed`
      : `it has committed an entry of term ${note.term}`
    sketch.mark(change, `${entryWords(trace, entry)}, too early`, {
      tell: `${who(id)} logs ${entryWords(trace, entry)}. It should wait until ${awaited}, but that rule is off.`,
      shows: valuesCard(
        ['must wait for', `entry ${isOverlap ? open.index : state.noopIndex}`, DECIDES],
        ['committed', `up to entry ${state.commitIndex}`],
      ),
      mistake: isOverlap ? 'overlappingChanges' : 'changeBeforeOwnTerm',
      verdict: 'broken',
    })
    return change
  }
  return undefined
}

/** Two changes are open at once. */
export function drawOverlap(inquiry: Inquiry<Raft>, at: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const second = drawHastyChange(inquiry, at)
  const first = trace
    .notes('configProposed')
    .findLast(({ seq, note }) => seq < (second?.seq ?? 0) && note.index < (second?.note.index ?? 0))
  if (second === undefined) return
  sketch.ask('Why are two changes of the members open at once?')
  const entry = first && logIn(trace.worldAfter(first), first.process).at(first.note.index - 1)
  if (!first || !entry) return
  sketch.bars(holders(trace, entry))
  sketch.mark(first, `logs ${entryWords(trace, entry)}`, {
    tell: `${who(first.process)} logs ${entryWords(trace, entry)}, and sends copies.`,
  })
  const copies = trace
    .trips('AppendEntries')
    .filter(({ from, sent }) => from === first.process && sent.seq > first.seq && sent.seq < second.seq)
  sketch.arrow(copies, 'copy')
}
