import { configures, listOf, plural, repairs } from '../../../../kit/index.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { campaigns, dueAt, isCut, isLonely, votersIn } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { REPEATING } from './election.ts'
import { changePhases, outsiders, REMOVED, shutDowns } from './members.ts'
import { type Account, coming } from './phases.ts'
import { requestPhases, strandedPhases } from './request-phases.ts'
import { fateText } from './requests.ts'
import type { Scene } from './scene.ts'
import type { Trail } from './trail.ts'
import { TERMS } from './words.ts'

/** From this many deposed leaders on, they are told as one thing that repeats. */
const MANY_LEADERS = 3
/** Unrest is over after this many election timeouts without a deposed leader. */
const QUIET_TIMEOUTS = 4

/** Why no leader can be elected. Null if one can. */
export function describeDeadlock(scene: Scene, trail: Trail | undefined): Account | null {
  const { view, world, able } = scene
  const old = view.servers.find(({ id, status }) => id === view.leader && status === 'up')
  const isDeaf =
    old !== undefined &&
    able.every((one) => one !== old && !isLonely(one, view, world) && !isCut(world, old.id, one.id))
  const account =
    able.length === 0
      ? describeMinority(scene, trail ? `${fateText(trail)} ` : '')
      : isDeaf
        ? describeDeafLeader(old, scene)
        : null
  if (account === null) return null
  const isUnchecked = trail?.mode === 'dirty' && !trail.isStranded
  const draft = trail
    ? (isUnchecked ? requestPhases : strandedPhases)(scene, trail)
    : [coming('majority', 'waiting for a majority')]
  return { ...account, draft, isRoutine: account.state === 'stuck' && !isUnchecked }
}

/** Leaders are deposed again and again. */
export function describeUnrest(scene: Scene): Account | null {
  const { lines, context, config, leader, able, world } = scene
  const answeredAt = context.request?.answeredAt ?? 0
  const deposals = linesOf(lines, 'deposed').filter(({ at }) => at > answeredAt)
  const hasQuietened = context.at - (deposals.at(-1)?.at ?? 0) > QUIET_TIMEOUTS * config.electionTimeoutMax
  const told = {
    state: leader ? 'calm' : 'busy',
    tone: 'allowed',
    isRoutine: true,
    draft: [...changePhases(scene), ...REPEATING],
  } as const
  const campaigners = linesOf(lines, 'campaigned').map(({ about }) => about[0])
  const intruder = outsiders(scene).find(
    (one) => (campaigns(one) || campaigners.includes(one.id)) && able.some(({ id }) => !isCut(world, one.id, id)),
  )
  const isDisturbed = deposals.length > 0 || (leader === undefined && context.last?.type !== 'crash')
  if (intruder !== undefined && isDisturbed && !config.preVote && !config.checkQuorum) {
    const text = `${intruder.id} has left, but does not know it. Its elections disturb the others.`
    return { ...told, text, about: [intruder.id], why: REMOVED, suggestions: shutDowns([intruder]) }
  }
  if (deposals.length < MANY_LEADERS || hasQuietened) return null
  const suggestions = [!config.preVote && { label: 'Switch pre-vote on', ...configures({ preVote: true }) }]
  return {
    ...told,
    text: 'No leader lasts: servers that miss its heartbeats keep calling elections.',
    why: TERMS,
    suggestions,
  }
}

function describeMinority({ view, world }: Scene, fate: string): Account {
  const voters = votersIn(view)
  const still = view.servers.filter(({ id, status }) => status !== 'up' && voters.includes(id))
  const [up, needed] = [voters.length - still.length, majorityOf(voters.length)]
  const rule = `Electing a leader and committing a write each take ${needed} of the ${plural(voters.length, 'voter')}.`
  if (up >= needed || still.length === 0)
    return {
      state: 'stuck',
      // Confirmations from before the fault may still commit a request.
      text: fate === '' ? 'No side has a majority, so nothing commits.' : `${fate}No side has a majority.`,
      why: `${rule} No server can reach that many. Raft stops rather than let the sides disagree.`,
      suggestions: repairs(world),
    }
  const ids = still.map(({ id }) => id)
  const verb = still.every(({ status }) => status === 'down') ? ['is up', 'are up'] : ['runs', 'run']
  const few = `Only ${up} of ${voters.length} servers ${verb[Number(up !== 1)]}, and Raft needs ${needed}.`
  return {
    state: 'stuck',
    text: up === 0 ? `${fate}No server is running.` : fate === '' ? `${few} Nothing commits.` : fate + few,
    about: ids,
    why: `${rule} ${listOf(ids)} cannot answer.${diskText(still)}`,
    suggestions: repairs(world, ids),
  }
}

function diskText(still: readonly ServerView[]): string {
  const down = still.filter(({ status }) => status === 'down')
  const empty = down.flatMap(({ id, lastIndex }) => (lastIndex === 0 ? id : []))
  if (empty.length > 0) return ` ${listOf(empty)} will restart with an empty log.`
  return down.length > 0 ? ' A crashed server restarts with the log that is on its disk.' : ''
}

function describeDeafLeader({ id }: ServerView, { world, context: { at } }: Scene): Account {
  const text = `${id} cannot hear a majority, but its heartbeats keep the others from electing.`
  const check = dueAt(world, id, 'quorum')
  if (check !== undefined)
    return { state: 'waiting', text, waitsUntil: Math.max(at, check), why: `With check-quorum, ${id} will step down.` }
  return {
    state: 'stuck',
    text,
    about: [id],
    why: `${id} can commit nothing without replies. Check-quorum makes such a leader step down.`,
    suggestions: [{ label: 'Switch check-quorum on', ...configures({ checkQuorum: true }), more: true }],
  }
}
