import type { Hop } from './view-types.ts'

/** Whether a lost message was only an attempt, after which its sender tried another server. */
export const isSkipped = (hop: Hop, hops: readonly Hop[]): boolean =>
  hop.fate === 'lost' && hops.slice(hops.indexOf(hop)).some(({ from, to }) => from === hop.from && to !== hop.to)
