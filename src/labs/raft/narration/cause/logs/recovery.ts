import { type Event, type Inquiry, type Noted, plural, type ProcessId, who } from '../../../../../kit/index.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import type { Raft } from '../../../types.ts'
import { holders } from '../bars.ts'
import { logsCard, serversCard } from '../cards.ts'
import { faultsAround } from '../faults.ts'
import { entryWords, has, leadersIn, logIn, requestOf, votersIn } from '../lookups.ts'
import { drawMissed } from './missed.ts'
import { drawCommit } from './commit.ts'
import { commitOf, originOf } from './copies.ts'
import { drawAnswer } from './loss.ts'

/* Forced clusters, and members that exit. */

type Forced = Noted<Raft, 'forcedCluster'>

export const lastForcing = ({ trace }: Inquiry<Raft>, before: Event<Raft>): Forced | undefined =>
  trace.notes('forcedCluster').findLast((one) => one.seq <= before.seq || trace.isSameStep(one, before))

/** An acknowledged write that a forced cluster lacks. */
export function drawForcedLoss(inquiry: Inquiry<Raft>, entry: Entry, forced: Forced): void {
  const { trace, sketch } = inquiry
  const { process: founder, note } = forced
  const logged = originOf(trace, entry)
  const commit = commitOf(trace, entry)
  const request = requestOf(trace, entry)
  if (!logged || !commit) return
  const text = entryWords(trace, entry)
  const verdict = request?.verdict ?? 'allowed'
  const world = trace.worldBefore(forced)
  sketch.ask(`Why is ${entryWords(trace, entry, 'saved')} lost?`)
  sketch.bars(holders(trace, entry))
  sketch.show(commit.process, founder)
  sketch.mark(logged.event, `logs ${text}`)
  if (request) drawAnswer(inquiry, request)
  drawCommit(inquiry, logged, commit, true)
  if (commit.seq > forced.seq) {
    markForcing(inquiry, forced)
    const end = trace.event(request?.wrong?.seq) ?? trace.end
    return sketch.mark(end, `lacks ${text}`, {
      on: founder,
      verdict,
      tell: `Only the old cluster has ${text}. The two share no later write.`,
    })
  }
  const hasIt = has(world, founder, entry)
  if (!hasIt) drawMissed(inquiry, founder, entry.index, forced)
  const logs = [
    { id: commit.process, log: logIn(trace.worldAfter(commit), commit.process), decides: entry.index },
    { id: founder, log: logIn(world, founder), struckFrom: note.kept + 1 },
  ]
  sketch.mark(forced, `new cluster forced, without ${text}`, {
    verdict,
    tell: `A new cluster is forced from ${who(founder)}. It ${hasIt ? `has ${text}, but has not heard of its commit, and discards it` : `never got ${text}`}.`,
    shows: logsCard(logs, entry.index, entry.index),
  })
}

function markForcing({ trace, sketch }: Inquiry<Raft>, forced: Forced): void {
  const { process: founder, note } = forced
  sketch.mark(forced, 'new cluster forced', {
    tell: `A new cluster is forced from ${who(founder)}. It keeps ${plural(note.kept, 'entry', 'entries')}, and removes all other members without asking them.`,
    shows: serversCard(['old voters', votersIn(trace.worldBefore(forced), founder)], ['new voters', [founder]]),
  })
}

/** The forced cluster, and what the servers of the old one do. */
export function drawForcing(inquiry: Inquiry<Raft>, forced: Forced, former: readonly ProcessId[]): void {
  const { trace, sketch } = inquiry
  const { process: founder } = forced
  const before = trace.worldBefore(forced)
  const old = leadersIn(trace.world).find((id) => former.includes(id)) ?? former[0]
  const won = trace.firstNote('becameLeader', { process: founder, after: forced })
  sketch.ask(old ? `Why is ${who(old)} still in the old cluster?` : `Why is ${who(founder)} a cluster of its own?`)
  sketch.show(founder, ...former, ...votersIn(before, founder))
  sketch.fault(faultsAround(trace, before, founder, votersIn(before, founder)))
  markForcing(inquiry, forced)
  sketch.mark(won, '1 of 1 votes', { tell: `${who(founder)} is its own majority, and leads.` })
  if (old === undefined) return
  sketch.mark(trace.end, 'has not heard of it', {
    on: old,
    tell: `${who(old)} has not reached the new cluster, and still counts the old voters.`,
    shows: serversCard([`${who(old)}’s voters`, votersIn(trace.world, old)]),
  })
}

/** A server that exits because a peer has turned it away. */
export function drawExit(inquiry: Inquiry<Raft>, exit: Noted<Raft, 'expelled' | 'exitedEmpty'>): void {
  const { trace, sketch } = inquiry
  const { process: id, note } = exit
  const refusal = trace.broughtBy(exit)
  const forced = note.type === 'expelled' ? lastForcing(inquiry, exit) : undefined
  sketch.ask(`Why does ${who(id)} exit?`)
  if (forced) markForcing(inquiry, forced)
  else sketch.fault(trace.lastEvent('wiped', { process: id, before: exit }))
  const asked = refusal && trace.broughtBy(refusal.sent)
  sketch.arrow(asked, forced ? 'from the old cluster' : 'my disk is empty')
  sketch.arrow(refusal, forced ? 'you were removed' : 'you have run before')
  sketch.mark(exit, 'exits', {
    verdict: 'allowed',
    tell: forced
      ? `${who(note.by)} tells ${who(id)} that it was removed, so it exits.`
      : `${who(note.by)} knows ${who(id)} as a member. It has forgotten its votes and entries, so it exits.`,
  })
}
