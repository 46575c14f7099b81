import { power } from '../../../../kit/index.ts'

/** How two armies agree on an attack: this many messages in turns, each carried by this many messengers. */
export interface Tactic {
  /** The number of messages, including the order. */
  words: number
  copies: number
  /** A general attacks although this many of the messages that it expects are missing. */
  spare?: number
}

/** Whether each army attacks if only the first `arrived` messages arrive. */
export function attacks({ words, spare = 0 }: Tactic, arrived: number): { first: boolean; second: boolean } {
  const missing = (from: number): number => expected(words, from) - expected(arrived, from)
  // The second army knows of no attack until the order comes.
  return { first: missing(2) <= spare, second: arrived > 0 && missing(1) <= spare }
}

/** How many of the first `words` messages go to one army: those with odd numbers to the second, with even ones to the first. */
const expected = (words: number, from: number): number => Math.floor((words + 2 - from) / 2)

/** The first message whose loss leaves one army alone. One exists, since both attack with all messages and A2 stays with none. */
export function fatalMessage(plan: Tactic): number | null {
  for (let n = 1; n <= plan.words; n++) {
    const { first, second } = attacks(plan, n - 1)
    if (first !== second) return n
  }
  return null
}

export interface Chances {
  both: number
  alone: number
  nobody: number
}

/** The exact probability of each outcome if a messenger is lost with probability `loss`, for generals who wait for every message. */
export function messengers({ words, copies, loss }: { words: number; copies: number; loss: number }): Chances {
  if (!isCount(words)) throw new RangeError(`words must be a whole number from 1 to 1000, not ${words}`)
  if (!isCount(copies)) throw new RangeError(`copies must be a whole number from 1 to 1000, not ${copies}`)
  if (!(loss >= 0 && loss <= 1)) throw new RangeError(`loss must be from 0 to 1, not ${loss}`)
  const lost = power(loss, copies)
  const comes = 1 - lost
  // If all earlier messages arrive, the last one decides between both attacking and one alone.
  const almost = power(comes, words - 1)
  return { both: tidy(almost * comes), alone: tidy(almost * lost), nobody: tidy(1 - almost) }
}

/** Removes rounding noise: 0.00032, and not 0.00032000000000000013. */
const tidy = (x: number): number => Number(x.toPrecision(14))

/** The most messengers for which every pattern of losses is tried. */
export const MAX_ENUMERATED = 16

/** Counts the outcomes of all loss patterns. */
export function everyLoss(plan: Tactic): { patterns: number } & Chances {
  const all = plan.words * plan.copies
  if (!(all >= 1 && all <= MAX_ENUMERATED))
    throw new RangeError(`expected 1 to ${MAX_ENUMERATED} messengers, found ${all}`)
  const patterns = 1 << all
  const found = { patterns, both: 0, alone: 0, nobody: 0 }
  for (let lost = 0; lost < patterns; lost++) {
    const { first, second } = attacks(plan, arrivedOf(plan, lost))
    if (first && second) found.both++
    else if (first || second) found.alone++
    else found.nobody++
  }
  return found
}

/** The number of messages before the first that loses all its messengers. Each bit of `lost` is a messenger. */
function arrivedOf({ words, copies }: Tactic, lost: number): number {
  const whole = (1 << copies) - 1
  for (let n = 0; n < words; n++) if (((lost >> (n * copies)) & whole) === whole) return n
  return words
}

const isCount = (x: number): boolean => Number.isInteger(x) && x >= 1 && x <= 1000
