import { crashOf, listOf, plural, type ProcessId, repairs } from '../../../../kit/index.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { clusterOf } from '../../view-model/cluster-size.ts'
import { reachedBy, votersIn } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { type Line, linesOf } from '../facts.ts'
import { type Account, coming, copiesText, done, type Draft } from './phases.ts'
import type { Scene } from './scene.ts'

const THROUGH_LOG = 'A change of the members goes through the log, like a write.'
const AT_ONCE =
  'Each server counts by the newest members in its own log, committed or not. One that lacks the entry counts the old ones (thesis §4.1).'
const LEARNER = 'A learner gets the log but has no vote, so commits need not wait while it catches up.'
export const REMOVED =
  'A removed server gets no heartbeats, and may disturb the others with elections. Operators shut it down.'

/** A change of the members that is under way, or has ended since the last action. */
export function describeMembers(scene: Scene, leader: ServerView): Account | null {
  const { lines, view } = scene
  const logged = linesOf(lines, 'changeLogged')
  const changes = logged[0]?.details.changes ?? []
  const added =
    changes.length === 1 && logged[0]?.details.config.outgoing.length === 0 && changes[0]?.type !== 'remove'
      ? changes[0]?.id
      : undefined
  const isPromoted = (id: ProcessId) => votersIn(view).includes(id) || view.membership?.promoting.includes(id)
  const asked = linesOf(lines, 'asksToJoin').at(-1)
  const joiner = asked?.about[0] ?? (added !== undefined && isPromoted(added) ? added : undefined)
  if (joiner !== undefined) return describeJoin(scene, leader, joiner, asked?.details.as !== 'learner')
  const open = openChange(leader)
  const committed = linesOf(lines, 'changeCommitted').at(-1)
  // A new leader also commits changes that were settled long ago.
  const isInherited =
    logged.length === 0 && (linesOf(lines, 'elected').length > 0 || (open?.term ?? leader.term) < leader.term)
  if (isInherited || (open === undefined && committed === undefined)) return null
  const leavers = changes.every(({ type }) => type === 'remove') ? changes.map(({ id }) => id) : []
  const [names, isOne] = [listOf(leavers, { max: 3 }), leavers.length === 1]
  const draft = changePhases(scene)
  const majority = immediateMajority(scene)
  const rule = majority === undefined ? '' : `${AT_ONCE}\n`
  if (open !== undefined) {
    const what = leavers.length > 0 ? `${names} ${isOne ? 'leaves' : 'leave'}` : 'The members change'
    const how =
      majority === undefined ? 'A majority must store that change.' : `That counts at once: a majority is ${majority}.`
    return { state: 'busy', text: `${what}. ${how}`, why: rule + THROUGH_LOG, draft }
  }
  const what = leavers.length > 0 ? `${names} ${isOne ? 'has' : 'have'} left` : 'The change is committed'
  return {
    state: 'calm',
    text: `${what}. ${quorumText(scene, leader)}`,
    why: leavers.length > 0 ? rule + REMOVED : THROUGH_LOG,
    suggestions: shutDowns(outsiders(scene).filter(({ id }) => leavers.includes(id))),
    draft,
  }
}

const openChange = ({ recent }: ServerView) => recent.findLast(({ committed, kind }) => !committed && kind === 'config')

function quorumText({ view }: Scene, { id, configuration }: ServerView): string {
  if (configuration?.outgoing.length) return 'The old and the new voters each need a majority.'
  const { length } = votersIn(view)
  return length === 1
    ? `${id} is the only voter.`
    : `${id} leads ${plural(length, 'voter')}, and a majority is ${majorityOf(length)}.`
}

/** The majority after a removal that counts before it is committed: `2 of 3`. */
function immediateMajority({ lines, config }: Scene): string | undefined {
  const [first] = linesOf(lines, 'changeLogged')
  if (first === undefined || config.configTakesEffect === 'apply') return undefined
  const { voters, outgoing } = first.details.config
  const isRemoval = outgoing.length === 0 && first.details.changes[0]?.type === 'remove'
  return isRemoval ? `${majorityOf(voters.length)} of ${voters.length}` : undefined
}

export function changePhases(scene: Scene): Draft {
  const { lines, leader } = scene
  const majority = immediateMajority(scene)
  const [first, second] = linesOf(lines, 'changeLogged')
  const open = leader && openChange(leader)
  return [
    done('change', `${first?.about[0]} logs the change`, first),
    majority !== undefined && done('atOnce', `counts at once: ${majority} needed`, first),
    second?.details.changes.length === 0 && done('leaveJoint', 'joint phase ends', second),
    ...commitPhases(leader && open && copiesText(leader, open.index), linesOf(lines, 'changeCommitted').at(-1)),
  ]
}

const commitPhases = (tally: string | undefined, line: Line | undefined): Draft =>
  tally === undefined
    ? [done('confirm', 'majority confirms', line), done('commit', 'commit', line)]
    : [coming('confirm', tally), coming('commit', 'commit')]

function describeJoin(scene: Scene, leader: ServerView, id: ProcessId, willVote: boolean): Account {
  const { lines, view, world, config } = scene
  const logged = linesOf(lines, 'changeLogged').filter(({ details }) => details.changes.some((one) => one.id === id))
  const [learner, voter] = (['learners', 'voters'] as const).map((set) =>
    logged.find(({ details }) => details.config[set].includes(id)),
  )
  const set = willVote ? 'voters' : 'learners'
  const committed = linesOf(lines, 'changeCommitted').find(({ details }) => details.config[set].includes(id))
  const [open, isListed] = [openChange(leader), view.membership?.config[set].includes(id) === true]
  const isOver = isListed && (committed !== undefined || open === undefined)
  const learnsFirst = !isListed && (config.catchUpFirst || !willVote)
  const level = linesOf(lines, 'caughtUp', 'installedSnapshot').find(({ about }) => about[0] === id)
  const draft = [
    done('learner', `${id} is a learner`, learner) ??
      (learnsFirst && !leader.followers.some((one) => one.id === id) && coming('learner', `${id} asks to join`)),
    done('catchUp', 'copies the log', level) ?? (learnsFirst && coming('catchUp', 'copies the log')),
    done('voter', 'gets a vote', voter) ?? (willVote && !isListed && coming('voter', 'gets a vote')),
    ...commitPhases(
      isOver ? undefined : isListed && open ? copiesText(leader, open.index) : 'majority confirms',
      committed,
    ),
  ]
  const told = { about: [id], why: `${THROUGH_LOG} ${LEARNER}`, draft }
  if (isOver)
    return {
      ...told,
      state: 'calm',
      tone: 'good',
      text: `${id} has joined${willVote ? '' : ' as a learner'}. ${quorumText(scene, leader)}`,
    }
  if (!isListed && !reachedBy(leader.id, view.servers, world).includes(id))
    return {
      ...told,
      state: 'stuck',
      text: `${id} cannot join while ${leader.id} cannot reach it.`,
      suggestions: repairs(world, [id]),
      isRoutine: true,
    }
  const how =
    willVote && config.catchUpFirst ? 'It copies the log before it gets a vote.' : 'A majority must store that change.'
  return { ...told, state: 'busy', text: `${id} joins. ${how}` }
}

/** The running servers that are no members, and do not ask to join. */
export function outsiders({ view }: Scene): ServerView[] {
  const cluster = clusterOf(view)
  return view.servers.filter(({ id, status }) => status === 'up' && !cluster.includes(id))
}

export const shutDowns = (servers: readonly ServerView[]) => servers.map(({ id }) => crashOf(id, `Shut ${id} down`))
