import { type Event, type Past, type WhyNot, type World, who } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { entriesText } from './labels.ts'
import { decidedAt, tellRepair } from './repair.ts'

/** Explains a refused AppendEntries, a step back, or deleted entries. */
export function whyRepaired(event: Event<Raft>, world: World<Raft>, past: Past<Raft>): WhyNot | null {
  if (event.type === 'noted') return whyDropped(event, world, past)
  const decided = decidedAt(event, world)
  const told = tellRepair(event, world)
  if (told === null || event.type !== 'delivered') return null
  const { process, from } = event
  const what = { text: `${told.text}.`, about: told.about }
  const refused = `Why did ${who(process)} refuse AppendEntries from ${who(from)}?`
  switch (decided?.type) {
    case 'oldTerm':
      return { question: refused, reasons: [what, { text: 'A request of an earlier term is refused (§5.1).' }] }
    case 'mismatch': {
      const { prevLogIndex: index, prevLogTerm: term } = decided
      const rule = 'A follower takes entries only if it has the one before them, with the same term (§5.3).'
      return {
        question: refused,
        reasons: [what, { text: rule, because: lossOf({ index, term }, event, past, process) }],
      }
    }
    case 'steppedBack': {
      const text = `${who(from)} has refused prevLogIndex ${decided.message.conflict?.rejected}, so the logs can only agree before that index (§5.3).`
      return { question: `Why does ${who(process)} step back?`, reasons: [{ text }, what] }
    }
    default:
      return null
  }
}

function whyDropped(event: Event<Raft> & { type: 'noted' }, world: World<Raft>, past: Past<Raft>): WhyNot | null {
  const { note, process } = event
  if (note.type !== 'truncated' || note.entries[0] === undefined) return null
  const { from, leader, entries } = note
  const [first] = note.entries
  const theirs = serverState(world, process)?.log.termOf(from)
  return {
    question: `Why does ${who(process)} drop ${entriesText(from, from + entries.length - 1)}?`,
    reasons: [
      {
        text: `${who(leader)} leads term ${note.term} without entry ${from} of term ${first.term}.`,
        because: lossOf(first, event, past, leader),
      },
      {
        text: `Its own entry ${from} is of term ${theirs}, and a follower erases an entry that conflicts with the leader’s, and all after it (§5.3).`,
        about: [process, leader],
      },
    ],
  }
}

const MOST_EVENTS = 20_000

/** The latest loss of a message that would have brought this entry to this server. */
function lossOf(entry: { index: number; term: number }, before: Event<Raft>, past: Past<Raft>, to: string): number[] {
  for (let seq = before.seq; seq > Math.max(0, before.seq - MOST_EVENTS); seq--) {
    const event = past.event(seq)
    if (event?.type !== 'lost' || event.to !== to || event.message.type !== 'AppendEntries') continue
    if (event.message.entries.some(({ index, term }) => index === entry.index && term === entry.term)) return [seq]
  }
  return []
}
