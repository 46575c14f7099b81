const MODE = (import.meta as { env?: { MODE?: string } }).env?.MODE

/** Whether these are the slow tests, which include every test file that imports this one. */
export const IS_FULL = MODE === 'long'

/** Every n-th case in `npm test`, beginning with the first, and all of them with the slow tests. */
export const sample = <T>(cases: readonly T[], n: number): T[] => cases.filter((_, i) => IS_FULL || i % n === 0)

/** A property test's number of runs: a fifth of them in `npm test`. */
export const runsOf = (full: number): number => (MODE === 'long' || MODE === 'properties' ? full : Math.ceil(full / 5))
