import type { OperationId } from '../../../kernel/types.ts'
import type { Payment } from './block.ts'
import type { Status } from './messages.ts'

/** `takeBack` spends the coin of the wallet's last payment again, to itself, with five times the fee. */
export type Operation =
  | { readonly type: 'pay'; readonly amount: number; readonly background?: boolean }
  | { readonly type: 'takeBack' }
export type Outcome =
  | { readonly type: 'ok'; readonly confirmations: number }
  | { readonly type: 'failed'; readonly why: string }
  | { readonly type: 'unknown' }

export interface WalletDisk {
  readonly made: number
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
  made: number
  last: Payment | null
  receipts: Map<string, Receipt>
}
