import { configures, listOf, plural } from '../../../../kit/index.ts'
import { votersIn } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { catchUpPhases, describeCatchUp, describeErasure, erasurePhase, isRepair } from './catch-up.ts'
import { electionPhases, handoverText } from './election.ts'
import { describeMembers, outsiders, REMOVED, shutDowns } from './members.ts'
import { type Account, coming, failed } from './phases.ts'
import type { Scene } from './scene.ts'
import { oneWayText, TERMS } from './words.ts'

/** A leader reaches a majority: its work, or else the outcome of the last action. */
export function describeLeader(scene: Scene, leader: ServerView): Account {
  const { lines } = scene
  const { id, successor } = leader
  if (successor !== null)
    return {
      state: 'busy',
      text: handoverText(id, successor),
      why: `It updates ${successor}’s log, and tells it to campaign.`,
      draft: [
        coming('timer', `${successor} campaigns`),
        coming('votes', 'a majority votes'),
        coming('elected', 'new leader'),
      ],
    }
  const election = electionPhases(scene, lines)
  const erasure = describeErasure(scene, leader)
  const members = describeMembers(scene, leader)
  if (members !== null)
    return { ...(erasure ?? members), draft: [...(members.draft ?? []), ...election, erasurePhase(lines)] }
  const [kept] = linesOf(lines, 'keptLead')
  const draft = [
    ...election,
    failed('handover', `${kept?.about[1]} does not take over`, kept),
    ...catchUpPhases(scene, leader),
  ]
  const isNew = linesOf(lines, 'elected').length > 0
  const account =
    erasure ??
    (isNew ? null : describeCatchUp(scene, leader)) ??
    describeDeposal(scene, leader) ??
    describeReign(scene, leader, isNew)
  return { ...account, draft }
}

/** The first leader since the last action that has given way to a higher term. */
function describeDeposal({ lines, config, context }: Scene, { id, term }: ServerView): Account | null {
  const [deposed] = linesOf(lines, 'deposed')
  if (deposed === undefined || context.last === undefined) return null
  const [old, by] = deposed.about
  if (linesOf(lines, 'handsOver').some(({ about }) => about[1] === id))
    return { state: 'calm', text: `${old} has handed over. ${id} leads term ${term}.`, about: [id], why: TERMS }
  const hasWonSince = linesOf(lines, 'elected').some(({ seq }) => seq > deposed.seq)
  const mayAvoid = !config.preVote && hasWonSince
  return {
    state: 'calm',
    text: `${old} saw ${by}’s higher term and stepped down. ${hasWonSince ? 'After a new election, ' : ''}${id} leads term ${term}.`,
    about: deposed.about,
    why: mayAvoid
      ? `${TERMS}\nA server that hears no leader raises its term with each election that it calls. With pre-vote it would first ask whether it could win.`
      : TERMS,
    suggestions: [mayAvoid && { label: 'Switch pre-vote on', ...configures({ preVote: true }) }],
  }
}

function agreementText(servers: readonly ServerView[]): string | undefined {
  const [first] = servers
  const isSame = servers.every(
    ({ lastIndex, lastTerm }) => lastIndex === first?.lastIndex && lastTerm === first.lastTerm,
  )
  return isSame && servers.length > 1 ? `All ${servers.length} logs agree.` : undefined
}

function describeReign(scene: Scene, { id, term }: ServerView, isNew: boolean): Account {
  const { view, world, followers } = scene
  const voters = votersIn(view)
  const leads = `${id} leads term ${term}`
  const old = view.servers.find((one) => one.stale && one.status === 'up' && !followers.includes(one))
  if (old !== undefined)
    return {
      state: 'calm',
      text: `${leads}. ${old.id} is cut off, and still thinks that it leads.`,
      about: [id, old.id],
      why: `${old.id} has not heard of term ${term}. It does no harm: without a majority, it can commit nothing.`,
    }
  const away = voters.filter((one) => one !== id && !followers.some((server) => server.id === one))
  const half = away.length === 1 ? oneWayText(world, away[0] ?? '', id) : null
  if (away.length > 0)
    return {
      state: 'calm',
      text: half
        ? `${leads}. ${half}.`
        : `${leads} without ${listOf(away, { max: 3 })}: ${voters.length - away.length} of ${voters.length} are still a majority.`,
      about: [id, ...away],
      why: 'Any two majorities share a server, so the others cannot decide anything else. They catch up when they return.',
    }
  const [outsider] = outsiders(scene)
  if (outsider !== undefined)
    return {
      state: 'calm',
      text: `${outsider.id} is not a member, but still runs. ${id} leads ${plural(voters.length, 'voter')}.`,
      about: [outsider.id],
      why: REMOVED,
      suggestions: shutDowns([outsider]),
    }

  const rest =
    ((isRepair(scene) || view.isGiven) &&
      !isNew &&
      agreementText(view.servers.filter((one) => voters.includes(one.id)))) ||
    'Its heartbeats tell the others that it is alive.'
  const isBusy = world.workload !== null
  return {
    state: 'calm',
    text:
      voters.length === 1
        ? `${leads} alone.`
        : `${leads}. ${isBusy ? 'It copies the clients’ requests to its followers.' : rest}`,
    about: [id],
    why: 'Each heartbeat resets a follower’s election timer. If one runs out, its server calls an election.',
  }
}
