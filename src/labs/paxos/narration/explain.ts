import { type AskedHeadline, type Inquiry, isNote, type ProcessId } from '../../../kit/index.ts'
import { type Ballot, readBallot } from '../protocol/ballot.ts'
import type { Paxos } from '../types.ts'
import { currentLeader, logState, serverState } from '../view-model/servers.ts'
import { choicesIn, pollOf } from './cause/ballots.ts'
import { drawChoice, drawLearning, drawProposal, drawUnaware } from './cause/choosing.ts'
import {
  drawBrokenPromise,
  drawFalseChoice,
  drawSpread,
  drawTwoValues,
  drawUnsafeProposal,
} from './cause/counterexamples.ts'
import { confirmedWrites, drawLateWrite, drawTwoOwners } from './cause/contradictions.ts'
import { drawFinishing } from './cause/keys.ts'
import { drawElection, drawGap, drawLeader, drawNoLeader, drawOldLeader, victoryOf } from './cause/leading.ts'
import { drawNoQuorum, hasQuorum } from './cause/reach.ts'
import { drawRequest } from './cause/requests.ts'
import { drawBeaten, drawNoProgress } from './cause/rivals.ts'
import { type Scene, sceneAt } from './cause/scene.ts'
import type { ClaimId } from './situation/reach.ts'

export function draw(inquiry: Inquiry<Paxos>): void {
  const { trace, event, request, process, headline, violation } = inquiry
  const scene = sceneAt(inquiry, event ?? trace.end)
  const isOwnRule = violation !== null && violation.monitor !== 'Linearizability'
  if (isOwnRule) drawViolation(scene, violation.monitor)
  else if (request !== null) drawRequest(scene, request, request.wrong !== null || violation !== null)
  else if (headline !== null) drawClaim(scene, headline)
  else if (process !== null) drawProcess(scene, process)
  else if (event !== null) drawEvent(scene)
}

function drawViolation(scene: Scene, monitor: string): void {
  const leader = currentLeader(scene.world)
  if (monitor === 'A Value Is Chosen') return drawNoProgress(scene)
  if (monitor === 'The Log Moves On')
    return leader === null ? undefined : drawGap(scene, leader, nextSlot(scene, leader))
  const { end } = scene
  if (isNote(end, 'asks')) drawUnsafeProposal(scene, end)
  if (isNote(end, 'casts')) drawBrokenPromise(scene, end)
  if (isNote(end, 'voted')) drawTwoValues(scene, end.note.slot)
  if (isNote(end, 'learned')) drawFalseChoice(scene, end)
  if (isNote(end, 'committed')) drawLateWrite(scene, end)
}

function drawEvent(scene: Scene): void {
  const { trace, end } = scene
  if (isNote(end, 'asks')) drawProposal(scene, end)
  if (isNote(end, 'learned')) drawLearning(scene, end)
  if (isNote(end, 'leads')) drawElection(scene, end)
  if (isNote(end, 'finishes')) drawFinishing(scene, end)
  if (isNote(end, 'voted'))
    for (const choice of choicesIn(scene, end.note.slot)) if (choice.chosen === end) drawChoice(scene, choice)
  // A leader notes that it steps down just before it gives up its ballot.
  const beaten = isNote(end, 'beaten', 'stepsDown') && trace.notes('beaten').find(({ seq }) => seq >= end.seq)
  if (beaten) drawBeaten(scene, beaten)
}

/** The first slot that a server has not executed. Single-decree Paxos has only one. */
const nextSlot = ({ world }: Scene, id: ProcessId): number => (logState(world, id)?.store.executed ?? 0) + 1

function drawClaim(scene: Scene, { id, about = [], key = '' }: AskedHeadline): void {
  const [first = '', second = ''] = about
  const claims: Record<ClaimId, () => void> = {
    chosen() {
      for (const choice of choicesIn(scene, 1)) if (choice.asks.note.value.id === key) drawChoice(scene, choice)
    },
    ballot: () => drawBallot(scene, readBallot(key)),
    'two values': () => drawTwoValues(scene, Number(key)),
    spread: () => drawSpread(scene, key),
    duel: () => drawNoProgress(scene),
    unaware: () => drawUnaware(scene, first, nextSlot(scene, first)),
    'no quorum': () => drawNoQuorum(scene, first),
    leads() {
      const leads = victoryOf(scene, first)
      if (leads !== undefined) drawElection(scene, leads)
    },
    'no leader': () => drawNoLeader(scene, first, second),
    'old leader': () => drawOldLeader(scene, first, second),
    gap: () => drawGap(scene, first, nextSlot(scene, first)),
    'two owners': () => drawTwoOwners(scene, key),
    owner() {
      const saved = scene.lastNote('committed', { note: { key } })?.note.value
      const write = confirmedWrites(scene, key).find(({ what }) => 'value' in what && what.value === saved)
      if (write !== undefined) drawRequest(scene, write)
    },
  }
  claims[id as ClaimId]?.()
  scene.sketch.show(...about)
}

/** What became of a ballot of single-decree Paxos: it was beaten, had to take another value, or chose its own. */
function drawBallot(scene: Scene, ballot: Ballot | null): void {
  const own = { note: { ballot } }
  const beaten = scene.lastNote('beaten', own)
  const asks = scene.lastNote('asks', own)
  if (beaten !== undefined) return drawBeaten(scene, beaten)
  if (asks === undefined) return
  const { chosen, voters } = pollOf(scene, asks)
  if (chosen === null || asks.note.value.id !== scene.lastNote('began', own)?.note.value)
    drawProposal(sceneAt(scene, asks), asks)
  else drawChoice(scene, { asks, voters, chosen })
}

function drawProcess(scene: Scene, id: ProcessId): void {
  const { trace, world } = scene
  if (!world.has(id) || world.stopOf(id) !== 0) return
  if (world.ids('client').includes(id)) {
    const own = trace.requests().filter(({ client }) => client === id)
    const request = own.find(({ isOpen }) => isOpen) ?? own.at(-1)
    return request && drawRequest(scene, request)
  }
  const state = serverState(world, id)
  const isDone = state?.kind === 'value' && state.attempt === null && state.chosen.length > 0
  if (!isDone && !hasQuorum(scene, id)) return drawNoQuorum(scene, id)
  const leads = state?.kind === 'log' && state.role === 'leader' ? victoryOf(scene, id) : undefined
  if (leads !== undefined) return drawLeader(scene, leads)
  if (state?.kind !== 'value') return
  const learned = scene.lastNote('learned', { process: id })
  const ballot = state.proposals.at(-1)?.ballot
  const hasTried = scene.firstNote(['asks', 'beaten'], { note: { ballot } }) !== undefined
  if (hasTried) drawBallot(scene, ballot ?? null)
  else if (state.chosen.length === 0) drawUnaware(scene, id, 1)
  else if (learned !== undefined) drawLearning(scene, learned)
}
