import type { ProcessId } from '../../../../kit/index.ts'
import type { Drink } from './config.ts'
import type { Step } from './steps.ts'

/** The shop's notes. Those that report a write come after its sync. */
export type ShopNote =
  | { readonly type: 'received'; readonly order: string; readonly drink: Drink }
  /** The desk has closed an order. */
  | { readonly type: 'ended'; readonly order: string; readonly well: boolean; readonly why: string | null }
  /* Two-phase commit. */
  | { readonly type: 'decided'; readonly order: string; readonly commit: boolean; readonly why: string | null }
  | { readonly type: 'prepared'; readonly order: string }
  /** `alone`: the participant acted without a decision from the desk. */
  | { readonly type: 'finished'; readonly order: string; readonly commit: boolean; readonly alone: boolean }
  | { readonly type: 'inDoubt'; readonly order: string; readonly asks: number }
  /* Saga. */
  | { readonly type: 'stepDone' | 'stepUndone'; readonly order: string; readonly step: Step }
  | { readonly type: 'stepRefused'; readonly order: string; readonly step: Step; readonly why: string }
  | { readonly type: 'repeated'; readonly order: string; readonly step: Step }
  /** `posted`: the stock committed a cup. `arrived`: the bar received it. */
  | { readonly type: 'posted' | 'arrived'; readonly order: string; readonly number: number }
  /* Coffee. */
  | { readonly type: 'made' | 'broke' | 'gone'; readonly order: string; readonly barista: ProcessId }
  | { readonly type: 'poured'; readonly order: string }
  | { readonly type: 'fetched'; readonly order: string; readonly cups: number }
  | { readonly type: 'writtenOff'; readonly order: string }
