import type { Database, Txn } from '../data/tree.ts'
import { counterOf, epochOf, type Zxid } from '../data/zxid.ts'
import type { SyncPacket } from '../messages.ts'

/** How a leader brings a learner with this last zxid up to date (`LearnerHandler.syncFollower`). */
export function planSync(db: Database, committed: readonly Txn[], peer: Zxid, peerSnapshot: Zxid): SyncPacket {
  const snap: SyncPacket = { type: 'SNAP', db }
  const oldest = committed[0]?.zxid ?? db.zxid
  const newest = committed.at(-1)?.zxid ?? db.zxid
  const txns = committed.filter(({ zxid }) => zxid > peer)
  // A learner cannot cut into its snapshot.
  const truncateTo = (zxid: Zxid): SyncPacket => (zxid < peerSnapshot ? snap : { type: 'TRUNC', zxid, txns })
  // The counter 0 marks the start of an epoch. No transaction has it.
  const isEpochStart = counterOf(peer) === 0
  if (peer === db.zxid) return { type: 'DIFF', zxid: peer, txns: [] }
  if (peer > newest) return isEpochStart ? snap : truncateTo(newest)
  if (peer < oldest) return snap
  const before = committed.findLast(({ zxid }) => zxid <= peer)?.zxid ?? peer
  if (before === peer || isEpochStart) return { type: 'DIFF', zxid: newest, txns }
  return epochOf(txns[0]?.zxid ?? 0) === epochOf(peer) ? truncateTo(before) : snap
}
