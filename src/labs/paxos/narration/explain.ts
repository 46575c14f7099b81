import type { AskedHeadline, Inquiry, ProcessId } from '../../../kit/index.ts'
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

/** The note at which the scene ends, if it has this type. */
const endsOn = <K extends Paxos['note']['type']>({ notes, end }: Scene, type: K) =>
  notes(type).filter((one) => one === end)

function drawViolation(scene: Scene, monitor: string): void {
  const leader = currentLeader(scene.world)
  if (monitor === 'A Value Is Chosen') return drawNoProgress(scene)
  if (monitor === 'The Log Moves On')
    return leader === null ? undefined : drawGap(scene, leader, nextSlot(scene, leader))
  for (const asks of endsOn(scene, 'asks')) drawUnsafeProposal(scene, asks)
  for (const casts of endsOn(scene, 'casts')) drawBrokenPromise(scene, casts)
  for (const voted of endsOn(scene, 'voted')) drawTwoValues(scene, voted.note.slot)
  for (const learned of endsOn(scene, 'learned')) drawFalseChoice(scene, learned)
  for (const committed of endsOn(scene, 'committed')) drawLateWrite(scene, committed)
}

function drawEvent(scene: Scene): void {
  const { trace, end } = scene
  for (const asks of endsOn(scene, 'asks')) drawProposal(scene, asks)
  for (const learned of endsOn(scene, 'learned')) drawLearning(scene, learned)
  for (const leads of endsOn(scene, 'leads')) drawElection(scene, leads)
  for (const finishes of endsOn(scene, 'finishes')) drawFinishing(scene, finishes)
  for (const { note } of endsOn(scene, 'voted'))
    for (const choice of choicesIn(scene, note.slot)) if (choice.chosen === end) drawChoice(scene, choice)
  // A leader notes that it steps down just before it gives up its ballot.
  const isYielding = [...endsOn(scene, 'beaten'), ...endsOn(scene, 'stepsDown')].length > 0
  const beaten = isYielding ? trace.notes('beaten').find(({ seq }) => seq >= end.seq) : undefined
  if (beaten !== undefined) drawBeaten(scene, beaten)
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
      const saved = scene.notes('committed').findLast(({ note }) => note.key === key)?.note.value
      const write = confirmedWrites(scene, key).find(({ what }) => 'value' in what && what.value === saved)
      if (write !== undefined) drawRequest(scene, write)
    },
  }
  claims[id as ClaimId]?.()
  scene.sketch.show(...about)
}

/** What became of a ballot of single-decree Paxos: it was beaten, had to take another value, or chose its own. */
function drawBallot(scene: Scene, ballot: Ballot | null): void {
  const own = <K extends 'began' | 'asks' | 'beaten'>(type: K) =>
    scene.notes(type).findLast(({ note }) => 'ballot' in note && note.ballot === ballot)
  const beaten = own('beaten')
  const asks = own('asks')
  if (beaten !== undefined) return drawBeaten(scene, beaten)
  if (asks === undefined) return
  const { chosen, voters } = pollOf(scene, asks)
  if (chosen === null || asks.note.value.id !== own('began')?.note.value) drawProposal(sceneAt(scene, asks), asks)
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
  const learned = scene.notes('learned').findLast(({ process }) => process === id)
  const ballot = state.proposals.at(-1)?.ballot
  const hasTried = scene.notes('asks', 'beaten').some(({ note }) => note.ballot === ballot)
  if (hasTried) drawBallot(scene, ballot ?? null)
  else if (state.chosen.length === 0) drawUnaware(scene, id, 1)
  else if (learned !== undefined) drawLearning(scene, learned)
}
