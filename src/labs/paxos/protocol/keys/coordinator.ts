import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Keys } from '../../types.ts'
import { ballotOf, roundOf } from '../ballot.ts'
import type { MessageOf } from '../messages.ts'
import { type Outcome, TIMED_OUT } from '../operations.ts'
import { placeAmong, serversOf } from '../peers.ts'
import { acceptQuorum, prepareQuorum } from '../quorum.ts'
import { answerKey, type KeyRequest } from './acceptor.ts'
import type { KeyMessage, Proposal, Row } from './messages.ts'
import { highestOf, type Phase, registerOf, type ReplicaState, type Round } from './state.ts'

/** Begins a read or a conditional write of a key (`StorageProxy.cas`, Cassandra 3). */
export function onKeyRequest(
  self: ReplicaState,
  client: ProcessId,
  { serial, what }: MessageOf<'Request'>,
  env: Env<Keys>,
): void {
  const id = `${client}#${serial}`
  if (!('key' in what) || self.rounds.has(id)) return
  const fresh = { ballot: 0, phase: 'prepare', steps: 0, answers: [], needed: 0, proposes: null } as const
  const round: Round = { id, client, serial, what, ...fresh, isForeign: false, row: null, finished: null }
  env.setTimer(`cas ${id}`, env.config.casTimeout, { types: ANSWERS, asked: REQUESTS })
  if (what.type === 'write' && env.config.mistakes.plainWrite) return writePlainly(self, round, what.value, env)
  prepare(self, round, env)
}

/** Without Paxos: the timestamp is this server's own, and may be older than the key's last ballot. */
function writePlainly(self: ReplicaState, round: Round, value: string, env: Env<Keys>): void {
  const ballot = ballotOf(roundOf(self.seen) + 1, placeAmong(env))
  self.seen = ballot
  commit(self, { ...round, ballot, proposes: value }, env)
}

const ANSWERS = ['KeyPromise', 'KeyRow', 'KeyAccepted', 'KeyCommitted'] as const
const REQUESTS = ['KeyPrepare', 'KeyRead', 'KeyPropose', 'KeyCommit'] as const

/** Begins a ballot above all that this server knows. */
export function prepare(self: ReplicaState, round: Round, env: Env<Keys>): void {
  const { key } = round.what
  const highest = Math.max(self.seen, highestOf(registerOf(self, key)))
  const ballot = ballotOf(roundOf(highest) + 1, placeAmong(env))
  self.seen = ballot
  env.note({ type: 'began', ballot, value: null })
  ask(self, { ...round, ballot, isForeign: false, proposes: null, row: null }, 'prepare', env, (step) => ({
    type: 'KeyPrepare',
    step,
    key,
    ballot,
  }))
}

/** Begins the next phase by sending a request to these replicas. */
function ask(
  self: ReplicaState,
  before: Round,
  phase: Phase,
  env: Env<Keys>,
  make: (step: string) => KeyRequest,
  whom: readonly ProcessId[] = serversOf(env),
): void {
  const needed = phase === 'repair' ? whom.length : quorumFor(phase, env)
  const round: Round = { ...before, phase, steps: before.steps + 1, answers: [], needed }
  self.rounds.set(round.id, round)
  const message = make(`${round.id}/${round.steps}`)
  if (whom.includes(env.self)) answerItself(self, message, env)
  for (const id of whom) if (id !== env.self) env.send(id, message)
}

/** Proposals must overlap the next ballot's promises, and its read must overlap the commit. By default all are majorities. */
function quorumFor(phase: Phase, env: Env<Keys>): number {
  return (phase === 'prepare' || phase === 'commit' ? prepareQuorum : acceptQuorum)(env, serversOf(env).length)
}

/** The coordinator's own answer also counts only when it is on disk. */
function answerItself(self: ReplicaState, message: KeyRequest, env: Env<Keys>): void {
  const { answer, changes } = answerKey(self, message, env)
  if (changes) {
    const write = env.persist({ registers: self.registers })
    self.unsynced = [...self.unsynced, { write, answer }]
  } else onKeyAnswer(self, env.self, answer, env)
}

export function onKeyAnswer(self: ReplicaState, from: ProcessId, message: KeyMessage, env: Env<Keys>): void {
  const [id = '', steps] = message.step.split('/')
  const before = self.rounds.get(id)
  if (before === undefined || before.steps !== Number(steps) || before.answers.some((one) => one.from === from)) return
  const round: Round = { ...before, answers: [...before.answers, { from, message }] }
  self.rounds.set(id, round)
  if (message.type === 'KeyReject') self.seen = Math.max(self.seen, message.promised)
  const agreed = round.answers.filter((one) => one.message.type !== 'KeyReject')
  const refusals = round.answers.length - agreed.length
  if (agreed.length >= round.needed) return proceed(self, round, env)
  if (refusals === 0) return
  const isQuorumPossible = serversOf(env).length - refusals >= round.needed
  if (round.phase === 'propose' && round.proposes !== null) {
    if (!isQuorumPossible) onWriteRefused(self, round, agreed.length, env)
  } else if (!isQuorumPossible || since2.retriesAfterFirstRefusal(env)) backOff(self, round, env)
}

/** A later ballot may finish a write that any replica accepted, so it is retried only if all refused (CASSANDRA-6013). */
function onWriteRefused(self: ReplicaState, round: Round, accepted: number, env: Env<Keys>): void {
  const replicas = serversOf(env).length
  const why = `${2 * accepted <= replicas ? 'a minority' : 'too few replicas'} accepted it`
  if (accepted > 0) finish(self, round, { type: 'unknown', why }, env)
  else if (round.answers.length === replicas) backOff(self, round, env)
}

/** Ignores further answers, and tries a higher ballot after a random pause (`StorageProxy.beginAndRepairPaxos`). */
function backOff(self: ReplicaState, round: Round, env: Env<Keys>): void {
  self.rounds.set(round.id, { ...round, steps: round.steps + 1, answers: [] })
  env.setTimer(`pause ${round.id}`, Math.round(env.random() * env.config.backoff))
}

function proceed(self: ReplicaState, round: Round, env: Env<Keys>): void {
  switch (round.phase) {
    case 'prepare':
      return onPromises(self, round, env)
    case 'repair':
      return read(self, round, env)
    case 'read':
      return decide(self, round, newest(round.answers.flatMap(({ message }) => rowIn(message))), env)
    case 'finish':
      return commit(self, round, env)
    case 'propose':
      return round.proposes === null ? answerRow(self, round, env) : commit(self, round, env)
    case 'commit':
      if (round.isForeign)
        return prepare(self, { ...round, finished: { ballot: round.ballot, value: round.proposes } }, env)
      return finish(self, round, { type: round.what.type === 'write' ? 'written' : 'applied' }, env)
  }
}

/** Finishes an incomplete write if there is one. Otherwise it sends the latest commit to replicas that missed it. */
function onPromises(self: ReplicaState, round: Round, env: Env<Keys>): void {
  const promises = round.answers.flatMap(({ from, message }) =>
    message.type === 'KeyPromise' ? [{ from, accepted: message.accepted, committed: message.committed }] : [],
  )
  const committed = newest(promises.map((promise) => promise.committed))
  const accepted = promises.flatMap((promise) => promise.accepted ?? []).reduce<Proposal | null>(later, null)
  if (accepted !== null && accepted.value !== null && accepted.ballot > committed.ballot) {
    const { key } = round.what
    env.note({ type: 'finishes', key, value: accepted.value, from: accepted.ballot, ballot: round.ballot })
    return propose(self, { ...round, isForeign: true }, 'finish', accepted.value, env)
  }
  const behind = promises.filter((promise) => promise.committed.ballot < committed.ballot).map(({ from }) => from)
  const repaired: Round = { ...round, row: committed }
  if (behind.length === 0) return read(self, repaired, env)
  const { key } = round.what
  ask(self, repaired, 'repair', env, (step) => ({ type: 'KeyCommit', step, key, row: committed }), behind)
}

/** Reads the row from a quorum, because a commit may have arrived after the promises. */
function read(self: ReplicaState, round: Round, env: Env<Keys>): void {
  if (env.config.mistakes.readWithPromises && round.row !== null) return decide(self, round, round.row, env)
  const { key } = round.what
  ask(self, round, 'read', env, (step) => ({ type: 'KeyRead', step, key }))
}

/** A read, or a condition that is false, proposes an empty update, so that no older write can appear afterwards. */
function decide(self: ReplicaState, round: Round, row: Row, env: Env<Keys>): void {
  const { what } = round
  const seen: Round = { ...round, row }
  if (what.type === 'write' || (what.type === 'cas' && what.expected === row.value))
    return propose(self, seen, 'propose', what.value, env)
  if (env.config.mistakes.readsDoNotPropose) return answerRow(self, seen, env)
  propose(self, seen, 'propose', null, env)
}

function propose(
  self: ReplicaState,
  round: Round,
  phase: 'finish' | 'propose',
  value: string | null,
  env: Env<Keys>,
): void {
  const { ballot, what } = round
  const proposal = { ballot, value }
  const next: Round = { ...round, proposes: value }
  ask(self, next, phase, env, (step) => ({ type: 'KeyPropose', step, key: what.key, proposal }))
}

function commit(self: ReplicaState, round: Round, env: Env<Keys>): void {
  const { ballot, proposes: value, what } = round
  ask(self, round, 'commit', env, (step) => ({ type: 'KeyCommit', step, key: what.key, row: { ballot, value } }))
}

function answerRow(self: ReplicaState, round: Round, env: Env<Keys>): void {
  const value = round.row?.value ?? null
  finish(self, round, round.what.type === 'cas' ? { type: 'notApplied', value } : { type: 'read', value }, env)
}

function finish(self: ReplicaState, round: Round, outcome: Outcome, env: Env<Keys>): void {
  self.rounds.delete(round.id)
  self.answered = [...self.answered.filter(({ client }) => client !== round.client), round]
  env.cancelTimer(`cas ${round.id}`)
  env.cancelTimer(`pause ${round.id}`)
  if (outcome.type !== 'unknown' && outcome.type !== 'failed')
    env.note({ type: 'settled', key: round.what.key, ballot: round.ballot })
  env.send(round.client, { type: 'Answer', serial: round.serial, outcome })
}

export function giveUpRound(self: ReplicaState, round: Round, env: Env<Keys>): void {
  finish(self, round, { type: 'unknown', why: `${TIMED_OUT.coordinator} (${round.phase})` }, env)
}

const later = <T extends { readonly ballot: number }>(a: T | null, b: T): T =>
  a === null || b.ballot > a.ballot ? b : a

const newest = (rows: readonly Row[]): Row => rows.reduce<Row | null>(later, null) ?? { ballot: 0, value: null }

const rowIn = (message: KeyMessage): Row[] => (message.type === 'KeyRow' ? [message.row] : [])
