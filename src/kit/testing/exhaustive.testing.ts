// The kit is compiled without Node's types.
declare const process: { env: Record<string, string | undefined> }

/** `check:long` and the workflow set it: the costliest sweeps take every case in every view, and walks are longer. */
export const IS_EXHAUSTIVE = process.env['EXHAUSTIVE'] === '1'

/** Whether each case of a lab is tested in every view. */
export const isTestedInFull = (lab: string): boolean => IS_EXHAUSTIVE || ['raft', 'gossip', 'ring'].includes(lab)

/** Every n-th case, beginning with the first. An exhaustive check takes all, and so does a lab that is tested in full. */
export const oneIn = <T>(n: number, cases: readonly T[], lab = ''): T[] =>
  cases.filter((_, i) => isTestedInFull(lab) || i % n === 0)
