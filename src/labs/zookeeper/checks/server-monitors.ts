import { formatDuration, type ProcessId, who } from '../../../kit/index.ts'
import { changeText, shortPath } from '../narration/words.ts'
import { type Txn, walk } from '../protocol/data/tree.ts'
import { epochOf, type Zxid, zxidOf, zxidText } from '../protocol/data/zxid.ts'
import { isServing, type ServerState } from '../protocol/server/state.ts'
import { serverState } from '../view-model/states.ts'
import { noteMonitor } from './note-monitor.ts'

const ZAB = 'Junqueira, Reed & Serafini 2011'

const oneLeaderPerEpoch = noteMonitor<number, string>(
  { name: 'One Leader per Epoch', says: 'The zxids of an epoch come from one leader, elected once.', source: ZAB },
  (note, id, leaders) => {
    if (note.type !== 'leading' && note.type !== 'committed') return null
    const epoch = note.type === 'leading' ? note.epoch : epochOf(note.txn.zxid)
    const known = leaders.get(epoch)
    if (known === undefined) leaders.remember(epoch, id)
    return known === undefined || (known === id && note.type === 'committed')
      ? null
      : `${id} leads epoch ${epoch}, which ${known} has already used`
  },
)

/** What is older than the snapshot cannot be looked up, and counts as present. */
function hasTxn({ snapshot, log }: ServerState, zxid: Zxid): boolean {
  return zxid <= snapshot.zxid || log.slice().some((txn) => txn.zxid === zxid)
}

/** Remembers the last commit of each recent epoch. One History covers the commits before it. */
const committedStays = noteMonitor<number, Txn>(
  { name: 'Committed Stays', says: 'A committed transaction is in the history of every later leader.', source: ZAB },
  (note, id, lastCommits, world) => {
    const lacks = (leader: ProcessId, txn: Txn): string | null => {
      const self = serverState(world, leader)
      if (
        self?.role.type !== 'leader' ||
        !isServing(self) ||
        self.role.epoch <= epochOf(txn.zxid) ||
        hasTxn(self, txn.zxid)
      )
        return null
      return `${leader} leads epoch ${self.role.epoch} without the committed “${changeText(txn, who)}”, zxid ${zxidText(txn.zxid)}`
    }
    if (note.type === 'leading')
      return [...lastCommits.values()].map((txn) => lacks(id, txn)).find((text) => text !== null) ?? null
    if (note.type !== 'committed') return null
    lastCommits.remember(epochOf(note.txn.zxid), note.txn, 8)
    return (
      world
        .ids('server')
        .map((other) => lacks(other, note.txn))
        .find((text) => text !== null) ?? null
    )
  },
)

const ephemeralsFollowTheirSession = noteMonitor<number, Zxid>(
  {
    name: 'Ephemerals Follow Their Session',
    says: 'A server that is past the end of a session has none of its ephemeral znodes.',
    source: 'Hunt et al. 2010, §2.1',
  },
  (note, id, closedAt, world) => {
    const isClosing = note.type === 'committed' && note.txn.change.type === 'closeSession'
    if (isClosing) closedAt.remember(note.txn.session, note.txn.zxid)
    const db =
      isClosing || note.type === 'following' || note.type === 'leading' ? serverState(world, id)?.db : undefined
    if (db === undefined) return null
    const left = [...walk(db.root)].find(
      ({ node }) => (closedAt.get(node.owner) ?? Number.POSITIVE_INFINITY) <= db.zxid,
    )
    return left === undefined ? null : `${id} keeps ${shortPath(left.path)}, although its session has ended`
  },
)

/** Compares hashes of whole histories. A follower can diverge only while it synchronises. */
const oneHistory = noteMonitor<Zxid, number>(
  {
    name: 'One History',
    says: 'Servers at the same zxid have applied the same transactions, without holes.',
    source: ZAB,
  },
  (note, id, digests, world) => {
    const compare = (zxid: Zxid, digest: number): string | null => {
      const known = digests.get(zxid)
      if (known === undefined) digests.remember(zxid, digest)
      return known === undefined || known === digest
        ? null
        : `${id} is at zxid ${zxidText(zxid)} with a different history than the one committed`
    }
    if (note.type === 'committed') return compare(note.txn.zxid, note.digest)
    if (note.type === 'leading') return compare(note.zxid, note.digest) ?? compare(zxidOf(note.epoch, 0), note.digest)
    const db = note.type === 'following' ? serverState(world, id)?.db : undefined
    return db === undefined ? null : compare(db.zxid, db.digest)
  },
)

const noEarlyExpiry = noteMonitor(
  {
    name: 'No Early Expiry',
    says: 'A session expires only after a whole timeout of silence.',
    source: 'Hunt et al. 2010, §4.4',
  },
  (note, id) =>
    note.type === 'sessionExpired' && note.silentFor < note.timeout
      ? `${id} expires ${who(note.client)}’s session after ${formatDuration(note.silentFor)} of silence; its timeout is ${formatDuration(note.timeout)}`
      : null,
)

export const serverMonitors = [
  oneLeaderPerEpoch,
  committedStays,
  ephemeralsFollowTheirSession,
  oneHistory,
  noEarlyExpiry,
]
