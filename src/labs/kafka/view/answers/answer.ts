/** A question about the run, and its answer at this moment. */
export interface Answer {
  readonly question: string
  readonly text: string
  readonly isBad: boolean
}
