/** Why a job has failed, after “because”. */
export const failureOf = (lostBlock: number | null): string =>
  lostBlock === null ? 'one task used up its attempts' : `no replica of block ${lostBlock + 1} was left`
