import { groups } from 'd3'
import type { ChainView } from '../../view-model/view-types.ts'

/** The blocks between two adjustments of the difficulty. The first target is 1. */
export interface Period {
  seconds: number
  target: number
  /** When each block was found, in seconds after the first. */
  times: number[]
}

/** The latest two periods that are whole. The chain's block 0 is dated 0. */
export function periodsOf({ pace, config: { window } }: ChainView): Period[] {
  const blocks = pace[0]?.height === 1 ? [{ height: 0, seconds: 0, work: 1 }, ...pace] : pace
  return groups(blocks, ({ height }) => Math.floor(height / window))
    .flatMap(([, own]) => {
      const first = own[0]
      const last = own[window - 1]
      return first && last
        ? {
            seconds: last.seconds - first.seconds,
            target: 1 / last.work,
            times: own.map(({ seconds }) => seconds - first.seconds),
          }
        : []
    })
    .slice(-2)
}
