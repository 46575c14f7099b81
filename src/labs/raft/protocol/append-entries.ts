import type { Env, ProcessId } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { applyCommitted } from './commit.ts'
import { heardFromLeader } from './leadership/contact.ts'
import { conflictIn } from './log/backtracking.ts'
import { lastIndex } from './log/entry.ts'
import { type AppendPlan, planAppend } from './log/log-matching.ts'
import { onConfigLogged, onConfigsTruncated } from './membership/configuration.ts'
import { type AppendEntries, type AppendEntriesReply, BEFORE_SYNC } from './messages.ts'
import { becomeFollower, messagesFrom, resetElectionTimer } from './role.ts'
import { withHeader } from './recovery/cluster.ts'
import { type ServerState, stableOf } from './state.ts'
import { commandText } from './store.ts'

/** The receiver of AppendEntries. The numbers are the steps of Figure 2. */
export function onAppendEntries(self: ServerState, from: ProcessId, request: AppendEntries, env: Env<Raft>): void {
  const { prevLogIndex, prevLogTerm } = request
  // 1. Reply false if term < currentTerm.
  const isOld = request.term < self.currentTerm
  env.trace?.('append.term', isOld, { request, theirs: request.term, mine: self.currentTerm })
  if (isOld) return env.send(from, withHeader(reply(self, request, false, 0, null), self))
  followLeader(self, from, request.leaderId, env)
  const plan = planFor(self, request, env)
  // 2. Reply false if the log has no entry at prevLogIndex with prevLogTerm.
  env.trace?.('append.prevLog', plan === null, { request, found: self.log.termOf(prevLogIndex) })
  if (plan === null) {
    const conflict = conflictIn(self.log, env.config.backtracking, prevLogIndex, prevLogTerm)
    return env.send(from, withHeader(reply(self, request, false, 0, conflict), self))
  }
  // 3. and 4. Delete conflicting entries, and append the new ones.
  if (plan.conflict !== 0) storeEntries(self, plan.conflict, request, env)
  // 5. Advance commitIndex. An edited message may claim entries that it does not contain, so stay within the log.
  const last = lastIndex(self.log)
  const commit = Math.min(plan.commit, last)
  const isAhead = commit > self.commitIndex
  env.trace?.('append.commit', isAhead, {
    leaderCommit: request.leaderCommit,
    mine: self.commitIndex,
    checked: plan.lastIndex,
    commit,
  })
  if (isAhead) self.commitIndex = commit
  const lastNew = Math.max(self.log.first, Math.min(plan.lastIndex, last))
  applyCommitted(self, env)
  const how = env.config.mistakes.acknowledgeBeforeSync ? BEFORE_SYNC : undefined
  env.trace?.('append.reply', true, { matchIndex: lastNew, isEarly: how !== undefined })
  env.send(from, withHeader(reply(self, request, true, lastNew, null), self), how)
}

/** Accepts the sender of a current AppendEntries or InstallSnapshot as leader (§5.2). */
export function followLeader(self: ServerState, from: ProcessId, leaderId: ProcessId, env: Env<Raft>): void {
  env.trace?.('append.follow', true, { leader: leaderId, role: self.role })
  becomeFollower(self, from, env)
  self.leaderId = leaderId
  heardFromLeader(self, env)
  resetElectionTimer(env, messagesFrom(leaderId))
}

function planFor({ log, commitIndex }: ServerState, request: AppendEntries, env: Env<Raft>): AppendPlan | null {
  const { prevLogIndex: prevIndex, prevLogTerm, leaderCommit: commit, entries } = request
  const prevTerm = env.config.mistakes.skipConsistencyCheck ? (log.termOf(prevIndex) ?? prevLogTerm) : prevLogTerm
  // Compacted entries are committed, so a correct leader has the same ones.
  return planAppend(log, commitIndex, { prevIndex, prevTerm, commit, entries }, log.first)
}

/** “If an existing entry conflicts with a new one, delete the existing entry and all that follow it” (Figure 2). */
function storeEntries(self: ServerState, conflict: number, request: AppendEntries, env: Env<Raft>): void {
  const { log } = self
  const conflicts = conflict <= lastIndex(log)
  env.trace?.('append.conflict', conflicts, { request, from: conflict, to: log.length, mine: log.termOf(conflict) })
  if (conflicts) truncate(self, conflict, request, env)
  for (const entry of request.entries) {
    if (entry.index <= lastIndex(log)) continue
    log.append(entry)
    if (entry.command.type === 'config') onConfigLogged(self, entry, entry.command.config, env)
  }
  self.isWiped = false
  env.trace?.('append.store', true, { from: conflict, to: lastIndex(log) })
  env.persist(stableOf(self))
}

function truncate(self: ServerState, from: number, request: AppendEntries, env: Env<Raft>): void {
  const dropped = self.log.slice(from - 1)
  const writes = dropped.filter(({ command }) => command.type !== 'noop' && command.type !== 'get')
  const upTo = Math.max(request.leaderCommit, request.prevLogIndex + request.entries.length)
  if (writes.length > 0) self.erased = { writes, term: request.term, upTo }
  const entries = dropped.map(({ index, term, command, client }) => ({
    index,
    term,
    client,
    text: commandText(command),
  }))
  env.note({ type: 'truncated', from, entries, leader: request.leaderId, term: request.term })
  self.log.truncate(from - 1)
  onConfigsTruncated(self, from, env)
}

function reply(
  self: ServerState,
  { round }: AppendEntries,
  success: boolean,
  matchIndex: number,
  conflict: AppendEntriesReply['conflict'],
): AppendEntriesReply {
  return { type: 'AppendEntriesReply', term: self.currentTerm, success, matchIndex, conflict, round }
}
