import {
  clientFields,
  elapsed,
  type Micros,
  processFields,
  type ProcessId,
  type Seen,
  shownBy,
  startOf,
  type Window,
  type World,
} from '../../../kit/index.ts'
import { mistakes } from '../checks/mistakes.ts'
import { resultText } from '../narration/labels.ts'
import { leaseEnd } from '../protocol/leadership/contact.ts'
import { type Entry, EntryLog, lastIndex, lastTerm } from '../protocol/log/entry.ts'
import { isVoter } from '../protocol/membership/config-entry.ts'
import type { Start } from '../protocol/start.ts'
import type { ClientState, ServerState } from '../protocol/state.ts'
import { commandText } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { viewVersions } from '../wire/observe.ts'
import { awaitedBy, clashOf, forkOf, highestWritten, kindOf, snapshotOf } from './log-view.ts'
import { membersAmong, membershipOf } from './membership-view.ts'
import { hasRead, viewNetwork } from './network-view.ts'
import { viewRecovery } from './recovery-view.ts'
import { distinctHues } from './term-hue.ts'
import type { ClientView, ConfigurationView, EntryView, RaftView, ServerView, SessionView } from './view-types.ts'
import { electionSafety } from '../checks/monitors/election-safety.ts'
import { clusterAt, newestCluster } from '../checks/monitors/memory.ts'
import { monotonicState } from '../checks/monitors/monotonic-state.ts'

/** Maximum entries per window, and maximum keys or sessions per store. */
const MAX_ENTRIES = 400
const MAX_KEYS = 40
/** The stage gets this many indexes under a workload, and otherwise more. Of those, a row shows about `IN_A_ROW`. */
const RECENT = 7
const RECENT_AT_REST = 48
const IN_A_ROW = 16

/** `window.firstIndex` and `window.entries` select the visible part of the logs. Defaults to the end. */
export function observe(world: World<Raft>, window: Window, past?: Partial<Seen>): RaftView {
  const ids = world.ids('server')
  const logs = ids.map((id) => logOf(world, id))
  const longest = Math.max(0, ...logs.map((log) => lastIndex(log)))
  const count = Math.min(MAX_ENTRIES, window['entries'] ?? 12)
  const firstIndex = Math.max(1, window['firstIndex'] ?? longest - count + 1)
  const leader = currentLeader(world)
  const { electionTimeoutMax, heartbeatInterval, readMode } = world.config
  const leading = leader === null ? null : serverState(world, leader)
  const isGiven = startOf(world.config) !== null
  const latest = logs.flatMap((log) => log.slice(Math.max(0, longest - (isGiven ? RECENT_AT_REST : RECENT))))
  const lastCommits = shownBy(past, monotonicState) ?? {}
  const broken = [...new Set(past?.violations?.flatMap(({ monitor, at = 0 }) => (at <= world.now ? monitor : [])))]
  const commits = ids.map((id) => lastCommits[id] ?? 0)
  // Comparing whole logs is slow, and finds nothing until a property is broken.
  const clash = broken.length > 0 ? clashOf(logs, commits) : null
  const fork = clash ?? forkOf(logs)
  const hueOf = huesOf(world, isGiven || world.workload ? latest : entriesInView(logs, longest))
  const shown = { first: firstIndex, count, longest, fork, hueOf }
  const switches: Readonly<Record<string, boolean>> = world.config.mistakes
  const made = mistakes.flatMap(({ name, label }) => (switches[name] === true ? label : []))
  const reigns = shownBy(past, electionSafety) ?? []
  // A leader stays replaced when its successor crashes. After wipes, the last election may not have the highest term.
  const latestTerm = Math.max(leading?.currentTerm ?? 0, reigns.at(-1)?.[0] ?? 0)
  const recovery = viewRecovery(world, past)
  const current = ids.filter((id) => !recovery.former.includes(id))
  const membership = leader === null || leading === null ? null : membershipOf(world, leader, leading)
  return {
    servers: ids.map((id) => viewServer(world, id, current.includes(id) ? latestTerm : 0, shown)),
    clients: world.ids('client').map((id) => viewClient(world, id)),
    leader,
    firstIndex,
    lastIndex: longest,
    fork,
    hasClash: clash !== null,
    settings: { electionTimeoutMax, heartbeatInterval, readMode, mistakes: made },
    membership,
    members: membership?.config ?? membersAmong(world, current),
    recovery,
    versions: viewVersions(world),
    network: viewNetwork(world, past?.history),
    isGiven,
    hasRead: hasRead(world.now, past?.history),
    lastCommits,
    reigns: reigns.map(([term, leaders]) => ({ term, hue: hueOf(term), leaders })),
    highest: highestWritten(world, latest),
    broken,
  }
}

/** The leader of the highest term that has one, in the newest cluster. */
export function currentLeader(world: World<Raft>): ProcessId | null {
  const newest = newestCluster(world)?.id
  let best: { id: ProcessId; term: number } | null = null
  for (const id of world.ids('server')) {
    const state = serverState(world, id)
    if (state?.role === 'leader' && state.cluster?.id === newest && (best === null || state.currentTerm > best.term))
      best = { id, term: state.currentTerm }
  }
  return best?.id ?? null
}

export function serverState(world: World<Raft>, id: ProcessId): ServerState | null {
  const state = world.state(id)
  return state !== null && state.kind === 'server' ? state : null
}

interface Shown {
  first: number
  count: number
  longest: number
  fork: number | null
  hueOf(term: number): number
}

/** The bridge folds no-ops, so it reaches further back for commands. */
const entriesInView = (logs: readonly EntryLog[], longest: number): Entry[] =>
  logs
    .flatMap((log) => log.slice(Math.max(0, longest - RECENT_AT_REST)))
    .filter(({ index, command }) => index > longest - IN_A_ROW || command.type !== 'noop')

function huesOf(world: World<Raft>, entries: readonly Entry[]): Shown['hueOf'] {
  const ids = world.ids('server')
  const states = ids.flatMap((id) => serverState(world, id) ?? [])
  const led = states.flatMap(({ role, currentTerm }) => (role === 'leader' ? currentTerm : []))
  return distinctHues(
    [...Object.values(startOf<Start>(world.config)?.logs ?? {}).flat(), ...entries.map(({ term }) => term), ...led],
    states.map(({ currentTerm }) => currentTerm),
  )
}

function viewServer(world: World<Raft>, id: ProcessId, latestTerm: number, shown: Shown): ServerView {
  const { first, count, longest, fork, hueOf } = shown
  const state = serverState(world, id)
  const kept = world.durable(id)
  const log = logOf(world, id)
  const { commitIndex = 0, lastApplied = 0 } = state ?? {}
  const entries = entriesOf(world, id, hueOf)
  const { currentTerm: term = 0, votedFor = null } = state ?? kept ?? {}
  const campaign = state?.role === 'candidate' || state?.role === 'preCandidate' ? state : null
  return {
    ...processFields(world, id),
    isShutDown: world.isShutDown(id),
    cluster: clusterAt(world, id),
    role: state?.role ?? null,
    stale: state?.role === 'leader' && state.currentTerm < latestTerm,
    isJoining: state !== null && state.joining !== null,
    term,
    hue: hueOf(term),
    votedFor,
    leaderId: state?.leaderId ?? null,
    votesGranted: campaign?.votesGranted.slice() ?? [],
    votesRefused: campaign?.votesRefused.slice() ?? [],
    wonWith: state?.role === 'leader' ? state.votesGranted.length : 0,
    commitIndex,
    lastApplied,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    entries: entries(first - 1, first - 1 + count),
    recent: entries(Math.max(0, longest - (world.workload === null ? RECENT_AT_REST : RECENT)), longest),
    atFork: fork === null ? null : (entries(fork - 1, fork)[0] ?? null),
    erased: state === null ? [] : erasedOf(state),
    ...confirmationsOf(id, state),
    read: state?.reads.map(({ index }) => ({ index })).at(-1) ?? null,
    lease: state === null ? 0 : leaseOf(world, id, state),
    successor: state?.transfer ?? null,
    decided: world.decision(id)?.mark ?? null,
    disk: {
      term: kept?.currentTerm ?? 0,
      votedFor: kept?.votedFor ?? null,
      lastIndex: kept === null ? 0 : lastIndex(kept.log),
      snapshotIndex: kept?.snapshot?.index ?? 0,
      unsynced: world.unsynced(id),
    },
    followers: state?.role === 'leader' ? followersOf(state) : [],
    configuration: state === null ? null : configurationOf(state),
    snapshot: snapshotOf(state ?? kept, log),
    store: state === null ? [] : [...state.store.values].slice(0, MAX_KEYS),
    sessions: state === null ? [] : sessionsOf(state),
  }
}

function entriesOf(world: World<Raft>, id: ProcessId, hueOf: Shown['hueOf']) {
  const state = serverState(world, id)
  const kept = world.durable(id)
  const log = logOf(world, id)
  const synced = state === null ? lastIndex(log) : log.sharedPrefix(kept?.log ?? NO_LOG)
  return (from: number, to: number): EntryView[] =>
    log.slice(from, to).map((entry) => {
      const { index, term } = entry
      const kind = kindOf(entry, world)
      const committed = index <= (state?.commitIndex ?? 0)
      return {
        index,
        term,
        kind,
        op: entry.command.type === 'config' ? entry.command.op : null,
        hue: hueOf(term),
        text: kind === 'given' ? 'given' : commandText(entry.command),
        client: entry.client,
        serial: entry.serial,
        awaitedBy: committed ? null : awaitedBy(entry, world),
        committed,
        applied: index <= (state?.lastApplied ?? 0),
        synced: index <= synced,
      }
    })
}

function leaseOf(world: World<Raft>, self: ProcessId, state: ServerState): Micros {
  const config = world.configOf(self)
  if (config.readMode !== 'lease') return 0
  const end = state.role === 'leader' ? leaseEnd(state, { self, config }) : state.leaderCurrentUntil
  return Math.max(0, Math.min(config.electionTimeoutMin, end - elapsed(world.clock(self), world.now)))
}

function erasedOf({ erased, currentTerm, log }: ServerState): ServerView['erased'] {
  if (erased?.term !== currentTerm || lastIndex(log) > erased.upTo + RECENT) return []
  const isNewWrite = ({ term, command }: Entry) => term === currentTerm && !['noop', 'get'].includes(command.type)
  if (log.slice(erased.upTo).some(isNewWrite)) return []
  return erased.writes
    .slice(0, MAX_KEYS)
    .map(({ index, client, command }) => ({ index, client, text: commandText(command) }))
}

function confirmationsOf(self: ProcessId, state: ServerState | null): Pick<ServerView, 'confirmedBy' | 'confirmers'> {
  if (state?.role !== 'leader') return { confirmedBy: null, confirmers: [] }
  const { reads, answered, config } = state
  const read = reads.findLast(({ index }) => index !== null)
  const rounds = Object.entries(answered).filter(([id]) => isVoter(config, id))
  const least =
    read?.round ?? rounds.map(([, round]) => round).toSorted((a, b) => b - a)[(config.voters.length >> 1) - 1]
  const confirmers = [self, ...rounds.flatMap(([id, round]) => (round >= (least ?? Infinity) ? id : []))]
  return { confirmedBy: read === undefined ? null : confirmers.length, confirmers }
}

function followersOf(state: ServerState): ServerView['followers'] {
  return [...state.progress].map(([id, { mode, next, match, inFlight, snapshot, snapshotOffset }]) => ({
    id,
    nextIndex: next,
    matchIndex: match,
    mode,
    inFlight: inFlight.length,
    sending: snapshot === null ? null : { index: snapshot.index, done: snapshotOffset, of: snapshot.data.length },
    learner: !isVoter(state.config, id),
  }))
}

function configurationOf({ config, configs, commitIndex }: ServerState): ConfigurationView {
  const index = configs.find((placed) => placed.config === config)?.index ?? 0
  return { ...config, index, committed: index <= commitIndex }
}

const sessionsOf = ({ store }: ServerState): SessionView[] =>
  [...store.sessions]
    .slice(0, MAX_KEYS)
    .map(([client, { serial, index, result }]) => ({ client, serial, index, result: resultText(result) }))

function viewClient(world: World<Raft>, id: ProcessId): ClientView {
  const state = world.state(id) as ClientState | null
  const { leader = null, last = null, ended = null } = state ?? {}
  return { ...clientFields(world, id, state), leader, last, ended }
}

/** The log in memory, or on disk while the server is down. */
export function logOf(world: World<Raft>, id: ProcessId): EntryLog {
  return serverState(world, id)?.log ?? world.durable(id)?.log ?? NO_LOG
}

const NO_LOG = new EntryLog()
