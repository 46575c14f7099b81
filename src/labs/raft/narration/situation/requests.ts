import { crashOf, obstacle, repairs } from '../../../../kit/index.ts'
import type { ReadMode } from '../../protocol/messages.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { dueAt, hasLed, homeOf, votersIn } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { READS } from '../labels.ts'
import { describeErasure, ERASURE, isRepair, returnText } from './catch-up.ts'
import { absenceText, victoryText } from './election.ts'
import { type Account, waitingUntil } from './phases.ts'
import { requestPhases, strandedPhases } from './request-phases.ts'
import type { Scene } from './scene.ts'
import { type Trail, trailOf } from './trail.ts'
import { joined, named, oneWayText } from './words.ts'

const UNKNOWN = 'A client without an answer cannot know whether its write counts. It may be committed later, or erased.'

const READ_RULES: Readonly<Record<ReadMode, string>> = {
  log: 'The read goes through the log, like a write.',
  readIndex: 'The leader first checks that it still leads.',
  followerRead: 'Any server may answer, once the leader confirms.',
  lease: 'With a lease, the leader answers alone.',
  dirty: 'The server answers from its own data, unchecked.',
}

/** The user's requests that are open, or have come to something since the last action. The latest is first. */
export function followedTrails(scene: Scene): Trail[] {
  const { context, world, lines } = scene
  const { requests, last, events, actedAt } = context
  if (linesOf(lines, 'asksToJoin', 'changeLogged')[0]?.at === actedAt && last?.type !== 'invoke') return []
  // While the network is cut, the answers of its two sides stand together.
  const cut =
    world.cuts.length > 0 && last?.type === 'invoke' ? events.findLast(({ tone }) => tone === 'user') : undefined
  const since = (cut ?? lines[0])?.seq ?? Infinity
  // A request on the far side of a cut must not hide what the user then does to a server.
  const isAtServer =
    scene.able.length > 0 && ['act', 'fire', 'crash', 'restart', 'pause', 'resume'].includes(last?.type ?? '')
  return requests
    .map((request) => trailOf(scene, request))
    .filter(({ isStranded }) => !(isStranded && isAtServer))
    .filter(
      ({ request, isOpen, own, committed, mode }) =>
        isOpen ||
        (request.answeredAt ?? 0) > actedAt ||
        [...linesOf(own, 'ended'), mode === null ? committed : undefined].some((line) => line && line.seq > since),
    )
    .toReversed()
}

/** @param election The election that is under way, if nobody leads. */
export function describeRequests(
  scene: Scene,
  [trail, other]: readonly Trail[],
  election: Account | null,
): Account | null {
  if (trail === undefined) return null
  const { leader, lines, world } = scene
  const isApart = trail.isStranded && trail.request.verdict !== 'ok' && !trail.maySurvive
  const draft = isApart
    ? strandedPhases(scene, trail, leader !== undefined || dependsOnLeader(trail))
    : requestPhases(scene, trail)
  if (leader === undefined) {
    if (election === null || !dependsOnLeader(trail))
      return (
        election && {
          ...election,
          text: joined(fateText(trail), 'The servers elect a new leader.'),
          draft: trail.mode === 'dirty' && trail.isOpen ? draft : (election.draft ?? []),
        }
      )
    if (isApart)
      return {
        ...election,
        ...waitingUntil(scene, dueAt(world, trail.request.client, 'timeout')),
        text: `${trail.name}’s ${trail.what} cannot reach the majority, which elects a leader.`,
        draft,
      }
    return { ...election, text: dependenceText(scene, trail), why: `${INHERITANCE}\n${election.why}`, draft }
  }
  const account = { ...describeRequest(scene, trail, leader), draft }
  const victory = victoryText(scene, lines)
  if (account.why !== undefined && victory !== undefined) account.why += `\n${victory}`
  if (account.tells) return account
  const isUnderWay = account.state === 'busy' || account.state === 'waiting'
  const erasure = trail.erased === undefined ? describeErasure(scene, leader) : null
  if (erasure !== null)
    return {
      ...account,
      text: joined(erasure.text, isUnderWay ? undefined : (readText(trail) ?? account.text)),
      why: `${erasure.why}\n${account.why ?? ''}`,
    }
  if (isUnderWay) return account
  if (linesOf(lines, 'elected').length > 0 && !account.about?.includes(leader.id))
    return { ...account, text: joined(account.text, `${leader.id} leads term ${leader.term}.`) }
  const second = other && world.cuts.length > 0 ? describeRequest(scene, other, leader) : undefined
  const text = joined(account.text, second?.state === 'calm' || second?.state === 'stuck' ? second.text : undefined)
  return text === account.text
    ? account
    : { ...account, text, why: [account.why, second?.why].filter(Boolean).join('\n') }
}

const INHERITANCE =
  'If the next leader has the entry, it commits it along with one of its own term. If not, only a retry by the client can save it.'

const dependsOnLeader = ({ mode, isOpen, committed, maySurvive, request }: Trail): boolean =>
  mode === null
    ? committed === undefined && (isOpen || (maySurvive && request.verdict !== 'ok'))
    : isOpen && mode !== 'dirty'

function dependenceText(scene: Scene, { name, what }: Trail): string {
  const absence = absenceText(scene)
  return absence === null
    ? `${name}’s ${what} depends on the winner of an election.`
    : `${absence}, so ${name}’s ${what} depends on the leader that the others elect.`
}

/** Where a request stands, in a few words. */
export function fateText(trail: Trail): string {
  const { name, what, mode, committed, isOpen, request } = trail
  if (mode === null && committed !== undefined) return `${name}’s ${what} was committed.`
  if (mode === 'dirty' && isOpen) return `${name} reads unchecked.`
  return (
    readText(trail) ??
    `${name}’s ${what} ${isOpen ? 'waits' : request.verdict === 'ok' ? 'got an “ok”' : 'got no answer'}.`
  )
}

function readText({ name, command, request }: Trail): string | null {
  const outcome = request.outcome as Outcome | undefined
  if (command.type !== 'get' || outcome?.type !== 'ok' || outcome.result.type !== 'value') return null
  const { value } = outcome.result
  return value === null
    ? `${name} read ${command.key}: it has no value yet.`
    : `${name} read ${named(`${command.key} = ${value}`)}.`
}

/** Headlines that name the leader have it in `about`. */
function describeRequest(scene: Scene, trail: Trail, leader: ServerView): Account {
  const { request, mode, name, what, entry, committed, erased, loser, isOpen, isApplied } = trail
  const wrong = scene.context.answers.findLast(
    ({ operation, promise }) => operation === request.id && promise !== 'kept',
  )
  if (wrong !== undefined && wrong.verdict !== 'unknown' && wrong.verdict !== 'refused')
    return { state: 'calm', text: wrong.text, tells: wrong }
  const outcome = request.outcome as Outcome | undefined
  if (outcome?.type === 'ok') return describeAnswer(scene, trail, outcome)
  if (mode === null && (isApplied || (committed && entry))) return describeCommit(scene, trail)
  if (erased !== undefined) {
    const text = `${what} is erased at ${erased.about[0]}: ${erased.about[1]} won term ${erased.details.term} without it.`
    const isRetried = isOpen || entry !== undefined
    return {
      state: isRetried ? 'busy' : 'calm',
      text: joined(text, `${name} ${isRetried ? 'tries again' : 'has given up'}.`),
      about: erased.about.slice(1),
      why: ERASURE,
    }
  }
  if (loser !== undefined && !hasNewLeader(scene))
    return {
      state: 'busy',
      text: returnText(linesOf(scene.lines, 'deposed')[0]?.about[0] ?? loser.id, leader),
      why: ERASURE,
    }
  const isUnderWay = mode === null && (entry !== undefined || loser !== undefined)
  return isUnderWay || (isOpen && !trail.isStranded)
    ? describeProgress(scene, trail, leader)
    : describeSilence(scene, trail, leader)
}

const hasNewLeader = ({ lines }: Scene): boolean => linesOf(lines, 'elected').length > 0

function describeProgress(scene: Scene, trail: Trail, leader: ServerView): Account {
  const { world, view, context } = scene
  const { request, command, name, what, mode, entry, asking } = trail
  const blocked = entry === undefined && asking !== null ? obstacle(world, request.client, asking) : null
  const deed =
    command.type === 'delete' ? `deletes ${command.key}` : `${command.type === 'cas' ? 'asks for' : 'writes'} ${what}`
  const usual =
    command.type === 'get'
      ? `${name} reads ${command.key}. ${READ_RULES[trail.askedMode]}`
      : `${name} ${deed}. The leader commits it once a majority confirms.`
  const rule = mode === null ? commitRuleText(scene, trail, leader) : READS[mode][1]
  const mayCrash =
    mode === null && context.last?.type === 'invoke' && scene.able.length > majorityOf(votersIn(view).length)
  return {
    ...waitingUntil(scene, blocked === null ? undefined : dueAt(world, request.client, 'retry')),
    text:
      hasNewLeader(scene) && mode !== 'dirty'
        ? dependenceText(scene, trail)
        : (interruptionText(scene, trail, leader) ?? usual),
    why:
      blocked === null ? rule : `${blocked}. A client notices that only by its timeout, and then tries another server.`,
    suggestions: [mayCrash && crashOf(leader.id, `Crash ${leader.id} now`)],
  }
}

/** An old leader returns while a read is open. */
function interruptionText(scene: Scene, { mode }: Trail, leader: ServerView): string | null {
  if (mode === null || mode === 'dirty' || !isRepair(scene)) return null
  const old = scene.followers.find(({ role }) => role === 'leader')?.id ?? linesOf(scene.lines, 'deposed')[0]?.about[0]
  return old === undefined ? null : returnText(old, leader)
}

function commitRuleText({ view, config }: Scene, { entry }: Trail, { id, term }: ServerView): string {
  const needed = majorityOf(votersIn(view).length)
  if (entry === undefined || entry.term === term)
    return `An entry of the leader’s own term is committed once ${needed === 1 ? 'the leader has' : `${needed} servers have`} stored it.`
  return config.mistakes.commitEarlierTerms
    ? `${id} counts the copies of an entry from term ${entry.term}. That is the mistake of Figure 8.`
    : `Copies of an entry from an earlier term do not commit it: another leader could still replace it (Figure 8). It is committed once ${needed} servers have stored a later entry of term ${term}.`
}

function describeCommit({ leader }: Scene, trail: Trail): Account {
  const { name, what, logged, committed, erased, request, isOpen, lines } = trail
  const by = committed?.about[0] ?? ''
  const isInherited = (trail.entry?.term ?? logged.at(-1)?.details.term ?? Infinity) < (committed?.details.term ?? 0)
  const why = `A majority has stored ${what}${isInherited ? ', and an entry of the leader’s own term' : ''}. Any later leader needs a vote from one of them, so it will have the entry too.`
  const told = { state: 'calm', tone: 'good', why } as const
  if (erased !== undefined && logged.length > 1)
    return {
      ...told,
      text: `The first copy was erased, but ${name} retried: ${what} is committed.`,
      why: `${ERASURE}\n${why}`,
    }
  if (!isOpen && request.verdict !== 'ok')
    return {
      ...told,
      tone: 'allowed',
      text: `${name} got no answer, but ${what} is committed after all.`,
      why: `${why}\n${UNKNOWN}`,
    }
  if (isInherited)
    return {
      ...told,
      about: [by],
      text: `${name}’s ${what} is committed: it survived in the log of the new leader ${by}.`,
    }
  const isNew = logged.length > 1 || linesOf(lines, 'elected').some(({ seq }) => seq < (committed?.seq ?? 0))
  if (isNew && by === leader?.id && linesOf(trail.own, 'retried', 'redirected').length > 0)
    return { ...told, about: [by], text: `${name} retried at the new leader ${by}, and ${what} is committed.` }
  return { ...told, text: `${name}’s ${what} is committed.` }
}

function describeAnswer(
  scene: Scene,
  trail: Trail,
  { result, from, served }: Extract<Outcome, { type: 'ok' }>,
): Account {
  const { name, what, request } = trail
  const { via = from } = request.operation as Operation
  const read = readText(trail)
  if (read !== null) {
    const server = hasLed(scene.view, from, served.term) ? `the leader ${from}` : from
    const source = via === from ? `${from} answered.` : `The answer came from ${server}, not from ${via}.`
    return { state: 'calm', tone: 'good', about: [from], text: joined(read, source), why: READS[served.mode][1] }
  }
  if (scene.config.mistakes.answerBeforeCommit)
    return {
      state: 'calm',
      tone: 'allowed',
      text: `${from} said “ok” to ${name}’s ${what} without waiting for a majority.`,
    }
  if (result.type === 'swapped' && !result.swapped)
    return { state: 'calm', text: `${name}’s swap changed nothing: the key had another value by then.` }
  return describeCommit(scene, trail)
}

/** The client cannot reach the leader, or has given up. */
function describeSilence({ world }: Scene, trail: Trail, leader: ServerView): Account {
  const { request, name, what, mode, isOpen, isStranded, logged } = trail
  const rule = mode === null ? UNKNOWN : 'No answer is safer than an old value.'
  const told = { state: 'calm', tone: 'allowed' } as const
  if (!isStranded) {
    const isLeftBehind = mode === null && logged.length > 0
    const text = `${name}’s ${what} got no answer${isLeftBehind ? `, and the leader ${leader.id} does not have it` : ' in time'}.`
    return { ...told, text, about: isLeftBehind ? [leader.id] : [], why: rule }
  }
  const home = homeOf(world, request.client)
  const half = oneWayText(world, home, leader.id)
  const why = `Only ${leader.id} can reach a majority. ${name} is on ${home}’s side, and ${half ?? `${home} is cut off from ${leader.id}`}.`
  if (!isOpen)
    return {
      ...told,
      text: `${name}’s ${what} got no answer: ${half ?? 'that side has no majority'}.`,
      why: `${why} ${rule}`,
    }
  return {
    state: 'stuck',
    text: `${name}’s ${what} waits${half === null ? ' on a side without a majority' : `: ${half}`}.`,
    why,
    waitsUntil: dueAt(world, request.client, 'timeout'),
    suggestions: repairs(world),
  }
}
