import { obstacle, type Phase } from '../../../../kit/index.ts'
import { linesOf } from '../facts.ts'
import { erasurePhase } from './catch-up.ts'
import { electionPhases } from './election.ts'
import { coming, copiesText, done, type Draft, failed, tallyText } from './phases.ts'
import type { Scene } from './scene.ts'
import type { Trail } from './trail.ts'

/** A request's way to its answer, with the change of leader and the erasure that it meets. */
export function requestPhases(scene: Scene, trail: Trail): Draft {
  const { lines, mode, loser, isQueued, name } = trail
  const isLogged = mode === null || mode === 'log'
  const steps = isLogged ? logPhases(scene, trail) : readPhases(scene, trail)
  return [
    ...(mode === 'dirty' ? [] : shortElection(scene, trail)),
    erasurePhase(lines) ?? (loser && coming('erase', `${loser.id} erases it`)),
    isQueued && coming('queue', `${name}’s earlier request`),
    detourPhase(scene, trail),
    ...(scene.world.workload === null ? steps : []),
    answerPhase(trail),
    mode === null && applyPhase(scene, trail),
  ]
}

/** Steady phases, however often the client tries again. `isTimed`: the client's timeout counts down beside them. */
export function strandedPhases(scene: Scene, trail: Trail, isTimed = false): Draft {
  const {
    logged: [first],
    committed,
    isOpen,
    name,
    lines,
    request,
  } = trail
  const holder = scene.view.servers.find(({ role, term }) => role === 'leader' && term === first?.details.term)
  const tally = first && holder && !committed && copiesText(holder, first.details.index)
  const timed = tally ? `${tally} or ${name} gives up` : `${name} tries until the timeout`
  const wait = isTimed ? timed : tally || `${name} keeps trying`
  return [
    done(
      'ask',
      `${name} asks`,
      lines.find(({ seq }) => seq === request.cause.seq),
    ),
    firstCopyPhase(trail),
    done('commit', 'commit', committed),
    isOpen && coming('stranded', trail.isQueued ? `${name}’s earlier request` : wait),
    answerPhase(trail),
  ]
}

const firstCopyPhase = ({ logged: [first], isCopyLost }: Trail): Phase | undefined =>
  done('log', `${first?.about[0]} logs it${isCopyLost ? ' (copy lost)' : ''}`, first)

/** Of an election, only its present phase or its result. */
function shortElection(scene: Scene, { lines }: Trail): Draft {
  const all = electionPhases(scene, lines).filter((phase) => phase !== false && phase !== undefined)
  const present = all.find(({ state }) => state === 'coming')
  return all.filter(
    (phase) => phase === present || (phase.state === 'done' && ['elected', 'stepDown'].includes(phase.id)),
  )
}

/** The first server was the wrong one. */
function detourPhase({ world, leader }: Scene, trail: Trail): Phase | false | undefined {
  const { own, logged, asking, request, isOpen, isQueued, name, lines } = trail
  const [first] = linesOf(own, 'retried', 'redirected')
  if (leader === undefined || linesOf(lines, 'elected').length > 0) return undefined
  if (logged[0] !== undefined && logged[0].seq < (first?.seq ?? Infinity)) return undefined
  if (first?.details.type === 'redirected')
    return done('redirect', `${first.about[1]} points to ${first.about[2]}`, first)
  const isBlocked = isOpen && !isQueued && asking !== null && obstacle(world, request.client, asking) !== null
  return (
    failed('retry', `no result from ${first?.about[1]}`, first) ??
    (isBlocked && coming('retry', `${name} waits for ${asking}`))
  )
}

function logPhases(scene: Scene, trail: Trail): Draft {
  const { leader, world } = scene
  const { logged, committed, entry, isOpen, isApplied, maySurvive, name, asking } = trail
  const [first] = logged
  const again = logged.slice(1).find(({ seq }) => seq < (committed?.seq ?? Infinity))
  const past = [firstCopyPhase(trail), done('relog', `${name} retries at ${again?.about[0]}`, again)]
  if (committed !== undefined || isApplied || entry?.committed || !(isOpen || maySurvive))
    return [...past, done('confirm', 'majority confirms', committed), done('commit', 'commit', committed)]
  const isAstray = leader && asking && asking !== leader.id && obstacle(world, trail.request.client, asking) === null
  return [
    ...past,
    !maySurvive &&
      (leader !== undefined || first === undefined) &&
      (first === undefined
        ? coming('log', isAstray ? `${name} asks ${asking}` : `${leader?.id ?? 'the leader'} logs it`)
        : coming(again ? 'resend' : 'relog', `${name} retries`)),
    coming('confirm', awaitedText(scene, trail)),
    coming('commit', 'commit'),
  ]
}

/** Copies of an entry from an earlier term do not count (Figure 8). */
function awaitedText({ leader, config }: Scene, { entry, maySurvive }: Trail): string {
  const isInherited = maySurvive && (leader === undefined || entry?.term !== leader.term)
  if (isInherited && !config.mistakes.commitEarlierTerms)
    return leader ? `${leader.id} commits own entry first` : 'leader’s own entry first'
  return leader && entry ? copiesText(leader, entry.index) : 'majority confirms'
}

/** The reads that bypass the log (thesis §6.4). */
function readPhases({ leader }: Scene, { own, mode, askedMode, asking, isOpen }: Trail): Draft {
  const [served] = linesOf(own, 'servedRead')
  const before = own.filter(({ seq }) => seq < (served?.seq ?? Infinity))
  const [asked, held, gave] = (['askedIndex', 'heldRead', 'gaveIndex'] as const).map((type) =>
    linesOf(before, type).at(-1),
  )
  const isAwaited = isOpen && served === undefined
  const step = (id: string, text: string, line: typeof asked | typeof served) =>
    done(id, text, line) ?? (isAwaited && coming(id, text))
  const head = (held ?? gave ?? served)?.about[0] ?? leader?.id ?? 'the leader'
  const isAtFollower = asked !== undefined || (mode === 'followerRead' && asking !== leader?.id)
  const reader = served?.about[0] ?? (mode === 'dirty' || isAtFollower ? asking : head)
  const serve = step('serve', `${reader} reads its data`, served)
  if (mode === 'dirty') return [serve]
  const ask = isAtFollower && step('askIndex', `${asked?.about[0] ?? asking} asks ${asked?.about[1] ?? head}`, asked)
  const checked = gave ?? served
  if (held === undefined && mode === 'lease') return [ask, step('lease', `${head} checks its lease`, checked), serve]
  const tally = !checked && held && leader?.confirmedBy && tallyText(`${leader.confirmedBy} confirmed`, leader)
  return [
    ask,
    (held !== undefined || !checked) &&
      step('hold', askedMode === 'lease' ? `no lease: ${head} asks` : `${head} asks if it leads`, held),
    (held !== undefined || !checked) && step('confirm', tally || 'majority says yes', checked),
    serve,
  ]
}

function answerPhase({ own, name, isOpen, request }: Trail): Phase | undefined {
  if (isOpen) return coming('answer', `answer ${name}`)
  const [ended] = linesOf(own, 'ended')
  return request.verdict === 'ok'
    ? done('answer', `answer ${name}`, ended)
    : failed('answer', `${name} gives up`, ended)
}

function applyPhase({ world, leader, followers }: Scene, trail: Trail): Phase | false | undefined {
  const { lines, committed, entry, isOpen, maySurvive } = trail
  const text = 'followers apply it'
  if (world.workload !== null || (leader !== undefined && followers.length === 0)) return undefined
  const index = committed && Math.min(committed.details.index, entry?.index ?? Infinity)
  if (index === undefined) return (isOpen || maySurvive) && !entry?.committed && coming('apply', text)
  const line = linesOf(lines, 'applied', 'caughtUp').find(({ details }) => details.index >= index)
  const isAwaited =
    leader === undefined || (leader.lastIndex >= index && followers.some(({ lastApplied }) => lastApplied < index))
  return done('apply', text, line) ?? (isAwaited && coming('apply', text))
}
