import { grounds, plural, type ProcessId, type Subject, type Target, valueRow, who } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { logsCard } from './cards.ts'
import {
  applied,
  data,
  entry,
  entryNumber,
  entryWords,
  firstLacking,
  holds,
  keyOf,
  leads,
  type RaftScene,
  type RaftStanding,
  term,
} from './facts.ts'
import { copies, readContacts, recentContacts, votes } from './quorums.ts'

const { has, lacks, away } = grounds

interface Server {
  id: ProcessId
  state: ServerState
}

/** The running servers, the one of the highest term first. */
const running = ({ world }: RaftScene): Server[] =>
  world
    .ids('server')
    .flatMap((id) => {
      const state = world.state(id)
      return state?.kind === 'server' ? { id, state } : []
    })
    .toSorted((a, b) => b.state.currentTerm - a.state.currentTerm)

export const leaderIn = (scene: RaftScene) => running(scene).find(({ state }) => state.role === 'leader')

function uncommitted({ id, state }: Server, it: Entry): RaftStanding {
  const { count, need, ground } = copies(id, state, it)
  return {
    on: id,
    question: `Why is ${entryWords(it)} not committed?`,
    label: `${count}, needs ${need}`,
    says: `${who(id)} knows of ${count} copies of ${entryWords(it)}. It needs ${need} to commit it.`,
    grounds: [ground(false)],
    delays: `${it.client}#${it.serial}`,
    key: keyOf(it),
    about: it.client ? [it.client] : [],
    series: `uncommitted on ${id}`,
    isRoutine: it.command.type === 'noop',
  }
}

function unreached({ id, state }: Server, { world }: RaftScene): RaftStanding {
  const { count, need, ground } = recentContacts(id, state, 3 * world.config.heartbeatInterval)
  const says = `${count} servers answer ${who(id)}, itself included. A write needs ${need}.`
  return {
    on: id,
    question: `Why does ${who(id)} reach ${count} servers?`,
    label: count,
    says,
    grounds: [ground(false), away(...votersOf(state))],
  }
}

function ofLeader(server: Server, scene: RaftScene): (RaftStanding | false)[] {
  const { id, state } = server
  const newer = leaderIn(scene)
  const reads = state.reads.map((read): RaftStanding => {
    const { count, need, ground } = readContacts(id, state, read)
    const noop = state.log.at(state.noopIndex - 1)
    const delays = `${read.client}#${read.serial}`
    if (read.index === null && noop)
      return {
        ...uncommitted(server, noop),
        delays,
        says: `${who(id)} answers reads only after it has committed an entry of its own term.`,
      }
    const says = `${who(id)} answers a read only when ${need} servers confirm that it still leads. It has ${count}.`
    return {
      on: id,
      question: `Why does ${who(id)} hold the read back?`,
      label: `only ${count}`,
      says,
      grounds: [ground(false)],
      delays,
      isRoutine: true,
    }
  })
  return [
    newer !== undefined &&
      newer.state.currentTerm > state.currentTerm && {
        on: id,
        question: `Why does ${who(id)} still act as leader?`,
        label: `still in term ${state.currentTerm}`,
        says: `${who(id)} has not heard of term ${newer.state.currentTerm}, so it still takes itself for the leader.`,
        grounds: [has(leads(newer.state.currentTerm), newer.id), lacks(term(newer.state.currentTerm))],
        about: [newer.id],
      },
    ...state.log.slice(state.commitIndex).map((it) => uncommitted(server, it)),
    ...reads,
  ]
}

function unelected({ id, state }: Server): RaftStanding {
  const { count, need, ground } = votes(id, state)
  const kind = state.role === 'preCandidate' ? 'pre-votes' : 'votes'
  const says = `${who(id)} has ${count} ${kind}, and needs ${need}.`
  const question =
    state.role === 'preCandidate'
      ? `Why can ${who(id)} not start an election?`
      : `Why does ${who(id)} not win term ${state.currentTerm}?`
  return { on: id, question, label: `${count}, needs ${need}`, says, grounds: [ground(false)] }
}

/** Two logs, from the first entry in which they differ. */
function behind(id: ProcessId, state: ServerState, other: Server): RaftStanding | false {
  const lacking = firstLacking(state.log, other.state.log)
  if (lacking === undefined) return false
  const own = state.log.at(lacking.index - 1)
  return {
    on: id,
    question: own
      ? `Why does ${who(id)}’s log differ from ${who(other.id)}’s?`
      : `Why does ${who(id)} lack ${entryWords(lacking)}?`,
    label: own ? 'differs' : 'is behind',
    says: own
      ? `Entry ${own.index} is of term ${own.term} on ${who(id)}, and of term ${lacking.term} on ${who(other.id)}.`
      : `${who(id)}’s log ends at entry ${state.log.length}, and ${who(other.id)}’s at ${other.state.log.length}.`,
    grounds: [own && lacks(entry(own), other.id), lacks(entry(lacking))],
    card: logsCard(
      [
        { id: other.id, log: other.state.log },
        { id, log: state.log },
      ],
      lacking.index,
    ),
    key: keyOf(lacking),
  }
}

export function standing(id: ProcessId, scene: RaftScene): (RaftStanding | false | undefined)[] {
  const state = scene.stateOf(id)
  if (state === null) return []
  const leader = leaderIn(scene)
  const lag = leader !== undefined && leader.id !== id && behind(id, state, leader)
  if (scene.world.status(id) === 'down') return [lag]
  if (state.role === 'leader') return ofLeader({ id, state }, scene)
  const change = state.log.slice().findLast(({ command }) => command.type === 'config')
  const unapplied = state.log
    .slice(state.lastApplied, leader?.state.commitIndex ?? state.savedCommit)
    .find((it) => 'value' in it.command && holds(leader?.state.log ?? state.log, it))
  const isEmpty = state.store.values.size === 0 && state.leaderId === null
  return [
    state.role !== 'follower' && unelected({ id, state }),
    state.config.learners.includes(id) && {
      on: id,
      question: `Why is ${who(id)} a learner?`,
      label: 'has no vote',
      says: `A learner gets the log, but has no vote. So a new server cannot hold up commits while it catches up.`,
      grounds: [change && has(entry(change))],
    },
    lag,
    unapplied && {
      on: id,
      question: isEmpty
        ? `Why is ${who(id)}’s data empty?`
        : `Why has ${who(id)} not applied ${entryWords(unapplied)}?`,
      label: 'not applied',
      says: `${who(id)} has ${entryWords(unapplied)} in its log, but applies it only when a leader says that it is committed.`,
      grounds: [lacks(isEmpty ? data : applied(unapplied))],
      card: [
        valueRow('disk', `log: ${plural(state.log.length, 'entry', 'entries')}`),
        valueRow('memory', `applied: ${state.lastApplied}`, 'lacks'),
      ],
      key: keyOf(unapplied),
    },
  ]
}

function ofEntry(id: ProcessId, index: number, scene: RaftScene): RaftStanding | false {
  const state = scene.stateOf(id)
  const it = state?.log.at(index - 1)
  const leader = leaderIn(scene)
  if (!state || !it) return false
  if (leader && index > leader.state.commitIndex && holds(leader.state.log, it)) return uncommitted(leader, it)
  const isCommitted = state.commitIndex >= index
  return {
    on: id,
    question: `Why does ${who(id)} have ${entryWords(it)}${isCommitted ? '' : ', uncommitted'}?`,
    label: isCommitted ? 'committed' : 'not committed',
    says: `${who(id)} has ${entryWords(it)} as entry ${index}, and ${isCommitted ? 'knows' : 'has not heard'} that it is committed.`,
    grounds: isCommitted
      ? [has(applied(it))]
      : [has(entry(it)), leader ? lacks(applied(it), leader.id) : away(...scene.world.ids('server'))],
  }
}

/** Why nothing is committed: a leader without a majority, a campaign without one, or timers that still run. */
function stuck(scene: RaftScene, about: readonly ProcessId[]): RaftStanding | undefined {
  const all = running(scene).filter(({ id }) => scene.world.status(id) === 'up')
  const leader = all.find(({ state }) => state.role === 'leader')
  const candidates = all.filter(({ state }) => state.role !== 'follower' && state.role !== 'leader')
  const candidate = candidates.find(({ id }) => about.includes(id)) ?? candidates[0]
  if (leader) return unreached(leader, scene)
  const [waiter] = all
  if (candidate || !waiter) return candidate && unelected(candidate)
  return {
    on: waiter.id,
    question: 'Why is there no leader?',
    label: 'waits for its timer',
    says: `${who(waiter.id)} hears no leader. It campaigns only when its election timer runs out.`,
    grounds: [
      away(...scene.world.ids('server')),
      waiter.state.leaderId === null && has(term(waiter.state.currentTerm)),
    ],
  }
}

/** The ids of headlines are those that `situation/` gives its subjects. */
export function target(subject: Subject, scene: RaftScene): Target<Raft, ServerState> | false | undefined {
  const serverOf = (id = '') => running(scene).find((one) => one.id === id)
  if (subject.type === 'event') return stuck(scene, [])
  if (subject.type === 'item') {
    const index = Number(subject.name.replace('erased ', ''))
    if (!subject.name.startsWith('erased')) return ofEntry(subject.process, index, scene)
    const erased = scene.stateOf(subject.process)?.erased
    return {
      on: subject.process,
      got: { name: 'an erasure', holds: (state) => state.erased?.writes[0]?.digest === erased?.writes[0]?.digest },
    }
  }
  if (subject.type === 'process') {
    const state = serverOf(subject.process)?.state
    const isPressed = standing(subject.process, scene).some((claim) => claim && !claim.isRoutine)
    return state?.role === 'leader' && !isPressed && { on: subject.process, got: leads(state.currentTerm) }
  }
  if (subject.type !== 'headline') return false
  const { about = [] } = subject
  const [first, second] = about.map((id) => serverOf(id))
  switch (subject.id) {
    case 'reach':
      return first?.state.role === 'leader' ? unreached(first, scene) : stuck(scene, about)
    case 'no-majority':
    case 'elections':
    case 'silence':
      return stuck(scene, about)
    case 'stale-leader':
      return first && ofLeader(first, scene)[0]
    case 'catch-up':
    case 'clash': {
      const lag = first && second && behind(second.id, second.state, first)
      return lag || (second && { on: second.id, got: entryNumber(second.state.log.length) })
    }
    case 'forced': {
      const forced = running(scene).find(({ state }) => state.cluster !== null && state.role === 'leader')
      return (
        forced && {
          on: forced.id,
          got: { name: 'a new cluster', holds: ({ cluster }) => cluster?.id === forced.state.cluster?.id },
        }
      )
    }
    default:
      return false
  }
}
