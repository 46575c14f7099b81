import {
  clientFields,
  processFields,
  type ProcessId,
  type Seen,
  shownBy,
  stateOfKind,
  type Window,
  type World,
} from '../../../kit/index.ts'
import { mistakes } from '../checks/mistakes.ts'
import { operationText } from '../narration/labels.ts'
import { type Ballot, ballotText, NO_BALLOT, ownerOf, roundOf } from '../protocol/ballot.ts'
import { acceptorsAmong } from '../protocol/given-state.ts'
import type { Row } from '../protocol/keys/messages.ts'
import type { Round } from '../protocol/keys/state.ts'
import { acceptQuorum, prepareQuorum } from '../protocol/quorum.ts'
import { atSlot, type Attempt } from '../protocol/state.ts'
import { hueOf, NO_OP, valueText } from '../protocol/value.ts'
import type { Paxos } from '../types.ts'
import { ballotsOf, chosenValue, spreadValue, viewValue } from './board.ts'
import { currentLeader, diskOf, logState, registersOf, serverState, syncedBy, valueState } from './servers.ts'
import type { ClientView, KeyView, LogView, PaxosView, ServerView, SlotView } from './view-types.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import { tracedChoice } from '../checks/monitors/index.ts'
import { validity } from '../checks/monitors/validity.ts'

/** The most slots, keys and requests in a view. */
const MAX_SLOTS = 200
const MAX_KEYS = 20
const MAX_REQUESTS = 4

export function observeValue(world: World<Paxos>, _window?: Window, past?: Pick<Seen, 'shown'>): PaxosView {
  return {
    ...commonView(world),
    decisions: shownBy(past, validity) ?? null,
    trace: shownBy(past, tracedChoice) ?? [],
    ballots: ballotsOf(world),
    spread: spreadValue(world),
    chosen: viewValue(chosenValue(world)),
  }
}

/** The window's `firstSlot` and `slots` select a part of the log; by default its end. */
export const observeLog = (world: World<Paxos>, window: Window): PaxosView => ({
  ...commonView(world),
  leader: currentLeader(world),
  log: viewLog(world, window),
})

export const observeKeys = (world: World<Paxos>, _window?: Window, past?: Pick<Seen, 'history'>): PaxosView => ({
  ...commonView(world),
  keys: viewKeys(world),
  latestKey: latestKey(world),
  requests: (past?.history?.records ?? [])
    .slice(-MAX_REQUESTS)
    .flatMap(({ client, what, outcome, call, return: to }) =>
      to === null || !outcome ? [] : { client, what: what as Operation, outcome: outcome as Outcome, from: call, to },
    ),
})

function commonView(world: World<Paxos>): PaxosView {
  const { mode, retry } = world.config
  const switches: Readonly<Record<string, boolean>> = { ...world.config.mistakes, retryAtOnce: retry === 'at once' }
  const ids = world.ids('server')
  return {
    mode,
    acceptQuorum: acceptQuorum(world, ids.length),
    prepareQuorum: prepareQuorum(world, ids.length),
    servers: ids.map((id) => viewServer(world, id)),
    clients: world.ids('client').map((id) => viewClient(world, id)),
    leader: null,
    ballots: [],
    spread: null,
    chosen: null,
    log: null,
    keys: [],
    latestKey: null,
    mistakes: mistakes.flatMap(({ name, label }) => (switches[name] === true ? label : [])),
    decisions: null,
    trace: [],
    requests: [],
  }
}

function viewServer(world: World<Paxos>, id: ProcessId): ServerView {
  const value = valueState(world, id)
  const log = logState(world, id)
  const disk = diskOf(world, id)
  const synced = syncedBy(world, id)
  const attempt = serverState(world, id)?.attempt ?? null
  const promised = disk?.promised ?? NO_BALLOT
  const vote = disk?.votes.at(0)
  return {
    ...processFields(world, id),
    vote: vote ? `${vote.value.id} (${ballotText(vote.ballot)})` : null,
    role: log?.role ?? 'follower',
    promised: viewBallot(promised),
    acceptor: { promised: synced?.promised ?? NO_BALLOT, vote: synced?.votes.at(0) ?? null },
    isSaving: world.unsynced(id) > 0,
    lastRequest: value === null ? null : world.decision(id),
    isAcceptor: acceptorsAmong([id], world.config).includes(id),
    attempt: attempt && {
      ...viewAttempt(world, attempt),
      value: viewValue(value?.attempt?.open.get(1)?.value.id ?? null),
    },
    learned: viewValue(value?.chosen.at(0)?.id ?? null),
    wants: viewValue(value?.clients[0]?.value ?? value?.wants ?? null),
    round: roundOf(promised),
    ...viewRounds(world, id),
    executed: log?.store.executed ?? 0,
    data: [...(log?.store.data ?? [])].slice(0, MAX_KEYS).map(([key, held]) => ({ key, value: held })),
  }
}

const viewBallot = (ballot: Ballot): string | null => (ballot === NO_BALLOT ? null : ballotText(ballot))

function viewRounds(world: World<Paxos>, id: ProcessId): Pick<ServerView, 'rounds' | 'answered'> {
  const state = world.state(id)
  if (state?.kind !== 'replica') return { rounds: [], answered: [] }
  const timers = world.timers(id)
  const viewRound = (round: Round) => {
    const { client, what, ballot, phase, isForeign, answers, needed, proposes, finished } = round
    return {
      client,
      text: operationText(what),
      key: what.key,
      hue: isForeign && proposes !== null ? hueOf(proposes) : 'value' in what ? hueOf(what.value) : null,
      ballot: ballotText(ballot),
      phase,
      count: answers.filter(({ message }) => message.type !== 'KeyReject').length,
      needed,
      isWaiting: timers.some(({ timer }) => timer === `pause ${round.id}`),
      isForeign,
      changesNothing: phase === 'propose' && proposes === null,
      adopted: rowView(isForeign ? { ballot, value: proposes } : finished),
    }
  }
  return { rounds: [...state.rounds.values()].map(viewRound), answered: state.answered.map(viewRound) }
}

function viewAttempt(world: World<Paxos>, { ballot, phase, promises, open }: Attempt) {
  const count = phase === 1 ? promises.length : (open.get(1)?.accepted.length ?? 0)
  const needed = (phase === 1 ? prepareQuorum : acceptQuorum)(world, world.ids('server').length)
  const reports = promises.flatMap(({ from, votes }) =>
    votes.slice(-MAX_SLOTS).map(({ slot, vote }) => ({ from, slot, text: valueText(vote.value) })),
  )
  return { ballot: ballotText(ballot), phase, count, needed, reports }
}

function viewClient(world: World<Paxos>, id: ProcessId): ClientView {
  const self = stateOfKind(world, id, 'client')
  const fields = clientFields(world, id, self)
  return { ...fields, request: fields.asking ? { ...fields.asking, outcome: null } : (self?.last ?? null) }
}

function viewLog(world: World<Paxos>, window: Window): LogView {
  const ids = world.ids('server')
  const longest = Math.max(0, ...ids.map((id) => lengthOf(world, id)))
  const count = Math.min(MAX_SLOTS, window['slots'] ?? 12)
  // 0 means the end of the log.
  const asked = window['firstSlot'] ?? 0
  const firstSlot = Math.max(1, asked > 0 ? asked : longest - count + 1)
  const lastSlot = Math.min(longest, firstSlot + count - 1)
  const slots = Array.from({ length: Math.max(0, lastSlot - firstSlot + 1) }, (_, i) => firstSlot + i)
  return {
    firstSlot,
    lastSlot: longest,
    rows: ids.map((id) => ({ id, slots: slots.map((slot) => viewSlot(world, id, slot)) })),
  }
}

const lengthOf = (world: World<Paxos>, id: ProcessId): number =>
  Math.max(logState(world, id)?.chosen.length ?? 0, diskOf(world, id)?.votes.length ?? 0)

function viewSlot(world: World<Paxos>, id: ProcessId, slot: number): SlotView {
  const self = logState(world, id)
  const chosen = self === null ? null : atSlot(self.chosen, slot)
  const disk = diskOf(world, id)
  const vote = disk === null ? null : atSlot(disk.votes, slot)
  const value = chosen ?? vote?.value ?? null
  const ballot = vote !== null && vote.value.id === value?.id ? vote.ballot : null
  const executed = slot <= (self?.store.executed ?? 0)
  return {
    slot,
    kind: value === null ? 'empty' : chosen === null ? 'voted' : executed ? 'executed' : 'chosen',
    text: value === null ? '' : valueText(value),
    isNoOp: value?.id === NO_OP.id,
    round: ballot === null ? null : roundOf(ballot),
    by: ballot === null ? null : ownerOf(ballot, world.ids('server')),
  }
}

function viewKeys(world: World<Paxos>): readonly KeyView[] {
  const ids = world.ids('server')
  const keys = [...new Set(ids.flatMap((id) => [...registersOf(world, id).keys()]))].toSorted()
  return keys.slice(0, MAX_KEYS).map((key) => ({
    key,
    replicas: ids.map((id) => {
      const register = registersOf(world, id).get(key)
      return {
        id,
        promised: viewBallot(register?.promised ?? NO_BALLOT),
        accepted: rowView(register?.accepted ?? null),
        committed: rowView(register?.committed ?? null),
      }
    }),
  }))
}

function latestKey(world: World<Paxos>): string | null {
  const all = world.ids('server').map((id) => [...registersOf(world, id).keys()])
  return all.toSorted((a, b) => b.length - a.length)[0]?.at(-1) ?? null
}

const rowView = (row: Row | null): { ballot: string; value: string | null } | null =>
  row === null || row.ballot === NO_BALLOT ? null : { ballot: ballotText(row.ballot), value: row.value }
