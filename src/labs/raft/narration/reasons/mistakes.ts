import { grounds, who } from '../../../../kit/index.ts'
import { isUpToDate } from '../../protocol/log/log-matching.ts'
import type { Rules } from '../../protocol/rules.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { type Declared, applied, entry, firstLacking, leads, type RaftHandled, term, vote } from './facts.ts'

const { has, lacks, lost } = grounds

const tested = <Id extends keyof Rules>({ tests }: RaftHandled, id: Id): Rules[Id] | undefined =>
  tests.find(([rule]) => rule === id)?.[2] as Rules[Id] | undefined

const noted = ({ notes }: RaftHandled, type: Raft['note']['type']): boolean => notes.some((note) => note.type === type)

/** Makes the sentence of a mistake from the rule that it switches off, and the test for where it acts. */
const off = (rule: string, acts: (handled: RaftHandled) => unknown) => (handled: RaftHandled) =>
  Boolean(acts(handled)) && `${who(handled.self)} should ${rule}, but that rule is off.`

export const mistakes: Declared['mistakes'] = {
  voteTwice: off(
    'vote only once in a term',
    (one) => noted(one, 'voted') && ![null, one.after.votedFor].includes(tested(one, 'vote.once')?.votedFor ?? null),
  ),
  ignoreUpToDate: off('refuse a candidate whose log is behind', (one) => {
    const request = tested(one, 'vote.log')?.request
    return request && !isUpToDate(one.before.log, request.lastLogIndex, request.lastLogTerm)
  }),
  voteBeforeSync: off('answer only when its vote is on disk', (one) => noted(one, 'voted')),
  halfQuorum: off('need more than half of the servers', ({ notes, after }) =>
    notes.some(
      (note) =>
        note.type === 'committed' || (note.type === 'becameLeader' && 2 * note.votes.length <= votersOf(after).length),
    ),
  ),
  identicalTimeouts: off('draw a random timeout', (one) => noted(one, 'becameCandidate')),
  skipPreVote: off('first ask whether it could win', (one) => one.config.preVote && noted(one, 'becameCandidate')),
  adoptOlderTerm: off('ignore an older term', ({ before, after }) => after.currentTerm < before.currentTerm),
  leaderOverwrites: off(
    'only append to its log as leader',
    (one) => noted(one, 'becameLeader') && one.before.log.length > one.before.commitIndex,
  ),
  skipConsistencyCheck: off('refuse entries that do not fit its log', (one) => {
    const check = tested(one, 'append.prevLog')
    return check && check.found !== null && check.found !== check.request.prevLogTerm
  }),
  acknowledgeBeforeSync: off('acknowledge only what is on its disk', (one) => tested(one, 'append.store')),
  countBeforeSync: off(
    'count its own copy only when that is on disk',
    (one) => noted(one, 'committed') && one.after.syncedIndex < one.after.commitIndex,
  ),
  commitEarlierTerms: off('count copies only for entries of its own term', (one) => {
    const check = tested(one, 'commit.ownTerm')
    return check && check.term !== check.mine
  }),
  applyUncommitted: off(
    'apply only what is committed',
    ({ before, after }) => after.lastApplied > Math.max(after.commitIndex, before.lastApplied),
  ),
  answerBeforeCommit: off('answer only after the commit', (one) => tested(one, 'request.append')),
  noDeduplication: off('recognise a repeated request', ({ before, after }) =>
    after.log
      .slice(before.lastApplied, after.lastApplied)
      .some((it) =>
        after.log
          .slice(0, it.index - 1)
          .some(({ client, serial }) => client !== '' && client === it.client && serial === it.serial),
      ),
  ),
  readLocalClock: off(
    'apply entries without reading its clock',
    ({ before, after }) => after.store.digest !== before.store.digest,
  ),
  readIndexTooEarly: off(
    'commit an entry of its own term before it reads',
    (one) => tested(one, 'read.ownTerm') && one.before.commitIndex < one.before.noopIndex,
  ),
  leaseIgnoresDrift: off('shorten its lease for clocks that drift', ({ tests }) =>
    tests.some(([rule, fired]) => rule === 'read.lease' && fired),
  ),
  emptyDisk: off('restart from its disk', ({ trigger }) => trigger.type === 'started' && trigger.restarted),
  installOldSnapshot: off(
    'ignore a snapshot that is older than its data',
    ({ before, after, trigger }) => trigger.type === 'delivered' && after.lastApplied < before.lastApplied,
  ),
  changeBeforeOwnTerm: off(
    'commit an entry of its own term before it changes the members',
    (one) => noted(one, 'configProposed') && one.after.commitIndex < one.after.noopIndex,
  ),
  overlappingChanges: off(
    'wait until the last change is committed',
    (one) => noted(one, 'configProposed') && (one.before.configs.at(-1)?.index ?? 0) > one.before.commitIndex,
  ),
}

export const broken: Declared['broken'] = ({ monitor, nodes: [first = '', ...others] }, scene) => {
  const own = scene.stateOf(first)
  if (own === null) return []
  const { currentTerm, log, commitIndex } = own
  const servers = scene.world.ids('server')
  if (monitor === 'Election Safety')
    return [
      ...servers.filter((id) => id !== first && !others.includes(id)).map((id) => lost(term(currentTerm), id)),
      ...[first, ...others].map((id) => has(leads(currentTerm), id)),
    ]
  if (monitor === 'One Vote per Term')
    return others.flatMap((id) => [lacks(vote(id, currentTerm), first), has(vote(id, currentTerm), first)])
  const last = log.at(commitIndex - 1)
  if (monitor === 'Durable Commit') return servers.map((id) => last && id !== first && lacks(entry(last), id))
  const lacking = [...others, ...servers].flatMap((id) => {
    const other = id === first ? null : scene.stateOf(id)
    const it = other && firstLacking(log, other.log)
    return other && it && (others.includes(id) || it.index <= other.commitIndex)
      ? { id, it, isApplied: it.index <= other.lastApplied }
      : []
  })
  const rival = lacking[0] && log.at(lacking[0].it.index - 1)
  return lacking
    .slice(0, 1)
    .flatMap(({ id, it, isApplied }) => [
      has(isApplied ? applied(it) : entry(it), id),
      lacks(entry(it), first),
      rival && has(entry(rival), first),
    ])
}
