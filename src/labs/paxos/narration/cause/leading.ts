import { names, type ProcessId, who } from '../../../../kit/index.ts'
import { ballotText } from '../../protocol/ballot.ts'
import type { Slot } from '../../protocol/messages.ts'
import { NO_OP } from '../../protocol/value.ts'
import { logState } from '../../view-model/servers.ts'
import { beginningOf, choicesIn, pollOf, proposalsIn, reportsOf } from './ballots.ts'
import { drawPoll, drawPromises, drawProposal, reportCard } from './choosing.ts'
import { drawHindrances } from './reach.ts'
import { mistakesAt, type Note, promisesOnDisk, type Scene, sceneAt, votesIn } from './scene.ts'

/* The leaders of Multi-Paxos. */

export const victoryOf = (scene: Scene, id: ProcessId): Note<'leads'> | undefined =>
  scene.lastNote('leads', { process: id })

/** Why a server hears nothing from a leader, as a clause. Empty if nothing is in the way. */
function drawSilence(scene: Scene, leader: ProcessId, id: ProcessId): string {
  const { sketch, trace, world, end } = scene
  const beats = scene.trips('Heartbeat', { from: leader, to: id })
  const heard = beats.findLast(({ arrival }) => arrival < end.seq)
  sketch.show(leader, id)
  sketch.arrow(heard, 'last heartbeat')
  const obstacle = drawHindrances(scene, beats.filter(({ sent }) => sent.seq > (heard?.sent.seq ?? 0)).slice(0, 1))
  if (obstacle !== '') return obstacle
  const stop = trace.lastEvent(['crashed', 'paused'], { process: leader, after: heard?.sent, until: end })
  if (sketch.fault(stop)) return `${who(leader)} ${stop?.type === 'crashed' ? 'has crashed' : 'is paused'}`
  return sketch.fault(trace.event(world.cutOf(leader, id))) ? `it is cut off from ${who(leader)}` : ''
}

/** Why a server leads: the old leader fell silent, and a quorum promised. */
export function drawElection(scene: Scene, leads: Note<'leads'>): void {
  const { sketch, trace } = scene
  const { process: id, note } = leads
  const began = beginningOf(scene, leads)
  if (began === undefined) return
  const ballot = ballotText(note.ballot)
  const old = scene.lastNote('leads', { before: began })?.process
  const timeout = trace.trigger(began).type === 'expired'
  const silence = old !== undefined && old !== id && timeout ? drawSilence(sceneAt(scene, began), old, id) : ''
  const cause = timeout ? `hears no leader${silence && `, because ${silence}`}. It begins` : 'is told to begin'
  const reports = reportsOf(scene, leads, 1)
  sketch.ask(`Why does ${who(id)} lead?`)
  sketch.bars((world, one) => {
    const state = logState(world, one)
    const label = `leads ${ballotText(state?.attempt?.ballot ?? 0)}`
    return state?.role === 'leader' ? { label, kind: 'leads' } : promisesOnDisk(world, one)
  })
  sketch.mark(began, timeout ? 'times out' : 'begins', { tell: `${who(id)} ${cause} ballot ${ballot}.` })
  for (const { prepare, promise } of reports) {
    sketch.arrow(prepare, `prepare ${ballot}`)
    sketch.arrow(promise, 'promise')
  }
  const count = `${reports.length} of ${scene.acceptors.length}`
  const promisers = names(reports.map(({ from }) => from).toSorted())
  const tell = `${promisers} promise ballot ${ballot} for all slots. With ${count} promises, ${who(id)} leads.`
  sketch.mark(leads, `${count} promises`, { verdict: 'fine', tell })
}

/** A leader's own question: the first gap that it filled or vote that it carried on, or else its election. */
export function drawLeader(scene: Scene, leads: Note<'leads'>): void {
  const filled = scene.trace.notes('asks', { sameStepAs: leads })
  const asks = filled.find(({ note }) => note.value.id === NO_OP.id) ?? filled.find(({ note }) => note.bound !== null)
  if (asks === undefined) drawElection(scene, leads)
  else drawProposal(sceneAt(scene, asks), asks)
}

/** Why nobody leads yet: a follower notices only that the heartbeats have stopped. */
export function drawNoLeader(scene: Scene, old: ProcessId, next: ProcessId): void {
  const silence = drawSilence(scene, old, next)
  if (silence === '') return
  scene.sketch.ask('Why does nobody take over yet?')
  scene.sketch.mark(scene.end, 'waits for its timeout', {
    on: next,
    tell: `${who(next)} gets no heartbeat, because ${silence}. It cannot see that, and begins a ballot only at its timeout.`,
  })
}

/** Why a replaced leader still acts as one. */
export function drawOldLeader(scene: Scene, old: ProcessId, leader: ProcessId): void {
  const { sketch } = scene
  const leads = victoryOf(scene, leader)
  if (leads === undefined || !sketch.faultBetween(leader, old)) return
  const [own, higher] = [logState(scene.world, old)?.attempt?.ballot ?? 0, leads.note.ballot].map(ballotText)
  drawElection(scene, leads)
  sketch.ask(`Why does ${who(old)} still think that it leads?`)
  sketch.mark(scene.end, `has not heard of ${higher}`, {
    on: old,
    verdict: 'allowed',
    tell: `${who(old)} has not heard of ballot ${higher}. It can choose nothing, because a quorum refuses its ${own}.`,
  })
}

/** Why a leader executes nothing from a slot on. */
export function drawGap(scene: Scene, id: ProcessId, slot: Slot): void {
  const { sketch } = scene
  const leads = victoryOf(scene, id)
  if (leads === undefined || leads.note.gaps === 0 || !mistakesAt(scene, leads).leaveGaps) return
  const proposals = proposalsIn(scene, slot)
  if (proposals.some(({ seq }) => seq > leads.seq)) return
  const reports = reportsOf(scene, leads, slot)
  const earlier = proposals.at(-1)
  sketch.ask(`Why is slot ${slot} a gap?`)
  sketch.bars(votesIn(slot))
  if (earlier !== undefined) drawPoll(scene, pollOf(scene, earlier))
  drawPromises(scene, leads.note.ballot, reports)
  sketch.mark(leads, `leaves slot ${slot} empty`, {
    mistake: 'leaveGaps',
    shows: reportCard(reports),
    tell: `No promise reports a vote in slot ${slot}. The new leader ${who(id)} should propose a no-op, but that rule is off.`,
  })
  const isNextChosen = choicesIn(scene, slot + 1).length > 0
  const waits = isNextChosen ? `the chosen slot ${slot + 1} waits` : 'all later slots wait'
  const tell = `Commands run in the order of their slots, so ${waits} for slot ${slot}.`
  sketch.mark(scene.end, 'cannot execute', { on: id, verdict: 'broken', tell })
}
