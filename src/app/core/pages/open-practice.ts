import { features } from '../features.ts'
import { willOpen } from '../open/pending.ts'

/** Opens *Practice* as its address names it: the overview, a kind, one question, `review.3` or `export`. */
export const openPractice = (address = ''): void => willOpen(Promise.resolve(features.pages.practice(address)))
