import type { Micros, OperationId, ProcessId, WriteId } from '../../../../kit/index.ts'
import type { Drink } from './config.ts'
import type { Ledger } from './ledger.ts'
import type { Answer, Work } from './messages.ts'
import type { ShopNote } from './notes.ts'
import type { Step } from './steps.ts'

/** The desk's immutable record of an order. */
export interface Ticket extends Work {
  /** `voting`, `committed`: two-phase commit. `back`: a saga undoes what was done. */
  readonly course: 'on' | 'voting' | 'committed' | 'back' | 'ended'
  readonly steps: Readonly<Record<Step, Stamp>>
  /** Two-phase commit: who has voted yes, and then who has acknowledged. */
  readonly heard: readonly ProcessId[]
  /** The number of unanswered commands for the current step. */
  readonly silent: number
  /** Why it failed, for the customer. */
  readonly why: string | null
  /** The drink was made before the order failed. */
  readonly wasted: boolean
}
export type Stamp = 'open' | 'asked' | 'done' | 'refused' | 'undone'

export interface DeskLog {
  readonly kind: 'desk'
  /** Open sagas, or commits that lack an acknowledgement, by order. */
  readonly tickets: Readonly<Record<string, Ticket>>
}
export interface DeskState {
  kind: 'desk'
  tickets: Readonly<Record<string, Ticket>>
  /** Recently ended orders, kept only for the stage. */
  past: readonly Ticket[]
  /** Commits that it will report after their sync. */
  unsynced: readonly { readonly write: WriteId; readonly order: string }[]
  /** The user has asked it to crash when it next has all votes. */
  crashesAfterVotes: boolean
}

/** A service's durable state. Immutable. */
export interface Books {
  readonly kind: 'service'
  /** Counters: coins at the till, beans at the stock, and drinks at the bar and the shelf. */
  readonly rows: Readonly<Record<string, number>>
  /** Two-phase commit: work that it has voted yes for, and how orders ended. */
  readonly prepared: Readonly<Record<string, Work>>
  readonly ended: Ledger<'committed' | 'aborted'>
  /** Saga: stored answers, by idempotency key. */
  readonly answers: Ledger<StoredAnswer>
  /** The stock: cups that the bar has not confirmed. */
  readonly outbox: readonly OutboxRow[]
  /** The highest committed number. */
  readonly posted: number
  /** Only with the mistake `relayByNumber`: the highest number the relay has read, and the rows it is still sending. */
  readonly cursor?: { readonly last: number; readonly sending: readonly number[] }
  /** The bar, in a saga: cups to be made. */
  readonly cups: Readonly<Record<string, Cup>>
  /** The shelf: drinks that wait for their customers. */
  readonly offers: Readonly<Record<string, Offer>>
}
export interface StoredAnswer {
  readonly answer: Exclude<Answer, 'busy'>
  /** The drawer before a payment; only the mistake `restoreBalance` uses it. */
  readonly drawer?: number
  readonly why: string | null
}
export interface Offer extends Work {
  readonly cups: number
}
export interface OutboxRow extends Work {
  readonly number: number
}
export interface Cup extends Work {
  readonly state: 'waits' | 'made' | 'failed'
  /** Baristas who could not make it, in this order. */
  readonly failed: readonly ProcessId[]
}

/** An open local transaction. Immutable. */
export interface Task extends Work {
  /** `waits` for the lock, `works`, is `ready` to be asked for its vote, or has voted yes. */
  readonly state: 'waits' | 'works' | 'ready' | 'prepared'
  /** The number of unanswered inquiries about the decision. */
  readonly asks: number
  /** The number of its uncommitted outbox row, while the stock fetches milk. */
  readonly number?: number
}

export interface ServiceState {
  kind: 'service'
  books: Books
  /** In order of arrival. This field and those below are replaced, never changed in place. */
  tasks: readonly Task[]
  cups: Readonly<Record<string, Cup>>
  /** The order assigned to each barista. An empty string marks an absent barista. */
  assigned: Readonly<Record<ProcessId, string>>
  /** Notes waiting for a disk sync. */
  unsynced: readonly { readonly write: WriteId; readonly notes: readonly ShopNote[] }[]
  /** With `publish: both`: notifications that are committed but not sent yet. */
  unsent: readonly OutboxRow[]
  /** Its last yes votes and, at the bar, when the last drinks were made. Kept only for the stage and for predicates. */
  votes: readonly { readonly order: string; readonly at: Micros }[]
  madeAt: readonly Micros[]
  /** The last order that it was asked to undo a second time. Kept only for the stage. */
  repeatedUndo?: string
}

export interface BaristaState {
  kind: 'barista'
  /** The frother of its machine works. */
  works: boolean
  makes: readonly { readonly order: string; readonly drink: Drink }[]
}

export interface CustomerState {
  kind: 'customer'
  /** The number of orders so far. It is persisted to keep order ids unique. */
  orders: number
  current: {
    readonly order: string
    readonly id: OperationId | null
    readonly drink: Drink
    readonly since: Micros
  } | null
  waiting: readonly { readonly id: OperationId; readonly drink: Drink }[]
  /** The number of cups on the shelf for the current order; 0 until called. */
  fetches: number
  cups: number
}
export interface CustomerDisk {
  readonly kind: 'customer'
  readonly orders: number
}

export type ShopState = DeskState | ServiceState | BaristaState | CustomerState
export type ShopDurable = DeskLog | Books | CustomerDisk
