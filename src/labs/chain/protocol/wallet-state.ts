import type { OperationId, WriteId } from '../../../kit/index.ts'
import type { Payment } from './block.ts'
import type { Catalogue } from './catalogue.ts'
import type { Status } from './messages.ts'

/** `takeBack` spends the coin of the wallet's last payment again, to itself, with five times the fee. */
export type Operation =
  { readonly type: 'pay'; readonly amount: number; readonly background?: boolean } | { readonly type: 'takeBack' }
export type Outcome =
  | { readonly type: 'ok'; readonly confirmations: number }
  | { readonly type: 'failed'; readonly why: string }
  | { readonly type: 'unknown' }

export interface WalletDisk {
  readonly made: number
  /** The ids of all payments that the merchant has shipped for. */
  readonly shipments: Catalogue<string>
}

export interface Receipt extends Status {
  /** The open operation that waits for this payment. */
  readonly operation: OperationId | null
  readonly since: number
  readonly reportedAt: number
  /** The most confirmations that it has lost at once. */
  readonly lost: number
  readonly shipped: boolean
}

export interface WalletState {
  kind: 'wallet'
  disk: WalletDisk
  /** The shipments that wait for the disk. */
  packed: readonly { readonly write: WriteId; readonly status: Status }[]
  last: Payment | null
  receipts: Map<string, Receipt>
}
