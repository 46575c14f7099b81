import { actionPhase, type Headline, type Phase, type PhaseDraft, phase, phasesInOrder } from '../../../../kit/index.ts'
import { changePhases, electionPhases, joinPhases, repairPhases } from './cluster-phases.ts'
import type { Facts } from './facts.ts'
import { RECOVERY_CASES } from './recovery-cases.ts'
import { requestPhases, strandedPhases } from './request-phases.ts'

const LONGEST_ACTION = 32
/** The phases that give way if there are too many, first to last. */
const DISPENSABLE =
  'atOnce redirect back timer votes confirm differ action stepDown log relog apply catchUp answer'.split(' ')

/** The user's action and the other ended phases in the order of time, then the present one and those to come. */
export function phasesOf(facts: Facts, headline: Headline): Phase[] {
  const own = draftOf(facts, headline).filter((one) => one !== false && one !== undefined)
  const action = actionPhase(facts.context)
  const all = action && (action.text.length <= LONGEST_ACTION || own.length === 0) ? [action, ...own] : own
  const ended = all.filter(({ state }) => state !== 'coming').toSorted(byTime)
  return phasesInOrder([...ended, ...all.filter(({ state }) => state === 'coming')], DISPENSABLE)
}

function draftOf(facts: Facts, { id, state, isRoutine }: Headline): PhaseDraft {
  const { request, leader, join, electable } = facts
  if (RECOVERY_CASES.some((one) => one.id === id) || id === 'join-refused') return []
  const isBlocked = leader === undefined && (electable.length === 0 || id === 'deaf-leader')
  if (isRoutine && !isBlocked && id !== 'join-stuck')
    return [...changePhases(facts), phase('elections', 'elections repeat')]
  if (request === undefined) {
    if (isBlocked) return [phase('majority', 'waiting for a majority')]
    if (join && leader) return [...joinPhases(facts, leader, join), ...electionPhases(facts)]
    const timer =
      id === 'link-cut' && leader && phase('timer', state === 'waiting' ? 'a timer runs out' : 'it asks for votes')
    return [...changePhases(facts), ...electionPhases(facts), ...repairPhases(facts), timer]
  }
  const isApart = request.isStranded && request.answer === undefined && !request.maySurvive
  const isHeld = isApart || (isBlocked && request.mode !== 'dirty')
  return isHeld ? strandedPhases(facts, request) : requestPhases(facts, request)
}

/** The phases of one handler keep the draft's order. */
const byTime = (a: Phase, b: Phase): number =>
  (a.at ?? 0) - (b.at ?? 0) || (a.id === 'action' || b.id === 'action' ? (a.seq ?? 0) - (b.seq ?? 0) : 0)
