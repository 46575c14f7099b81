import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. A run keeps the version it was created with. */
export const since2 = {
  /** A double spender also reads the public chain, and repeats its payment, so no lost message stalls it. */
  attackerWatchesChain: fromVersion(2),
  /** A double spender measures how far it is behind in work. In blocks, a falling difficulty lets it keep pace for ever. */
  givesUpByWork: fromVersion(2),
  /** A payment counts only in the mempool or in the chain (Core's `CWallet::transactionAddedToMempool`). */
  ignoresRefusedPayments: fromVersion(2),
  /** A node mines on its edited copy try by try, until the copy is heavier or the node takes another strategy. */
  reminingTakesTime: fromVersion(2),
  /** The merchant writes each shipment to its disk before it ships. */
  recordsShipments: fromVersion(2),
}
