import type { Micros } from '../../../kit/index.ts'
import type { ServerState } from './state.ts'

/** A written value travels as the rumour `VALUE@TIMESTAMP`. The highest timestamp wins: last write wins. */
const STAMPED = /^(.+)@(\d+)$/s

const MAX_VALUE = 16

/** Null for a bare rumour, which a scenario has started with `tell`. */
export function stampOf(rumour: string): Micros | null {
  const stamp = STAMPED.exec(rumour)?.[2]
  return stamp === undefined ? null : Number(stamp)
}

export const valueIn = (rumour: string): string => STAMPED.exec(rumour)?.[1] ?? rumour

/** Stamps with the server's clock, but above every timestamp that it knows, so a write replaces what it has seen. */
export function stamped(self: ServerState, value: string, now: Micros): string {
  const highest = stampOf(self.newestWrite ?? '') ?? -1
  return `${value}@${Math.max(0, Math.floor(now), highest + 1)}`
}

/** The write that wins: by timestamp, and then by text. A bare rumour is no write. */
export function newerWrite(write: string | null, rumour: string): string | null {
  const held = stampOf(write ?? '') ?? -1
  const stamp = stampOf(rumour)
  return stamp !== null && (stamp > held || (stamp === held && rumour > (write ?? ''))) ? rumour : write
}

export function valueProblem(value: unknown): string | null {
  if (typeof value !== 'string' || value.trim() === '') return 'Type the news first'
  return value.length > MAX_VALUE ? `The news has ${value.length} characters; use at most ${MAX_VALUE}` : null
}
