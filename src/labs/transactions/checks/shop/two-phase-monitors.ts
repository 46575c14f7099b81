import { monitor, type ProcessId, who } from '../../../../kit/index.ts'
import { SERVICES } from '../../protocol/shop/config.ts'
import { lookUp } from '../../protocol/shop/ledger.ts'
import type { Shop } from '../../types.ts'

const GRAY = 'Gray & Lamport 2006, §2: consistency of transaction commit'

/** Each participant's outcome, by order, until all have one. Values are replaced, never changed. */
type Endings = Map<string, Readonly<Record<ProcessId, boolean>>>

export const allOrNothing = monitor<Shop, Endings>({
  name: 'All or Nothing',
  says: 'No participant commits an order that another has aborted.',
  source: GRAY,
  on: ['noted'],
  begin: () => new Map(),
  watch(endings, event) {
    if (event.type !== 'noted' || event.note.type !== 'finished') return null
    const { process, note } = event
    const others = endings.get(note.order) ?? {}
    const rival = Object.keys(others).find((id) => others[id] !== note.commit)
    if (SERVICES.every((id) => id === process || id in others)) endings.delete(note.order)
    else endings.set(note.order, { ...others, [process]: note.commit })
    if (rival === undefined) return null
    const [committed, aborted] = note.commit ? [process, rival] : [rival, process]
    return {
      text: `${committed} has committed ${who(note.order)}, and ${aborted} has aborted it`,
      nodes: [committed, aborted],
    }
  },
})

/** Votes (`process order`) or decisions (`order`) that must survive a crash. */
type Promises = Set<string>

export const votesAreKept = monitor<Shop, Promises>({
  name: 'Votes Are Kept',
  says: 'A participant that voted yes can still commit after a crash.',
  source: 'Gray 1978, §5.8.3: a participant in the ready state survives a crash in it',
  on: ['sent', 'noted', 'crashed'],
  begin: () => new Set(),
  watch(votes, event, world) {
    if (event.type === 'sent' && event.message.type === 'Vote' && event.message.yes)
      votes.add(`${event.process} ${event.message.order}`)
    if (event.type === 'noted' && event.note.type === 'finished') votes.delete(`${event.process} ${event.note.order}`)
    if (event.type !== 'crashed') return null
    const disk = world.durable(event.process)
    for (const vote of votes) {
      const [id, order = ''] = vote.split(' ')
      if (id !== event.process) continue
      if (disk?.kind === 'service' && (disk.prepared[order] ?? lookUp(disk.ended, order)) !== undefined) continue
      votes.delete(vote)
      return { text: `${id} has voted yes to ${who(order)}, but has no record of it on disk`, nodes: [id] }
    }
    return null
  },
})

export const decisionsAreKept = monitor<Shop, Promises>({
  name: 'Decisions Are Kept',
  says: 'The desk remembers an announced commit until all participants acknowledge it.',
  source: 'Mohan, Lindsay & Obermarck 1986: the commit record is forced before the decision is sent',
  on: ['sent', 'noted', 'crashed'],
  begin: () => new Set(),
  watch(decisions, event, world) {
    if (event.type === 'sent' && event.message.type === 'Decision' && event.message.commit && event.process === 'desk')
      decisions.add(event.message.order)
    if (event.type === 'noted' && event.note.type === 'ended') decisions.delete(event.note.order)
    if (event.type !== 'crashed' || event.process !== 'desk') return null
    const disk = world.durable('desk')
    const lost = [...decisions].find((order) => disk?.kind !== 'desk' || disk.tickets[order] === undefined)
    if (lost === undefined) return null
    decisions.delete(lost)
    return { text: `the desk announced the commit of ${who(lost)}, but has no record of it on disk`, nodes: ['desk'] }
  },
})
