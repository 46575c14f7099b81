import { exp, firstWhere, ln } from '../../../kit/index.ts'

const MAX_CONFIRMATIONS = 100_000
/** The double spends that the page plays for one setting. */
export const RACES = 100

/** How a double spend ended, with the blocks that each branch had by then. */
export interface Race {
  isStolen: boolean
  honest: number
  secret: number
  /** Samples of the public branch's length, each with the attacker's lead in blocks. */
  leads: [length: number, lead: number][]
}

/** The odds that count as safe (Nakamoto 2008, §11). */
export const SAFE = 0.001
const MOST_SEARCHED = 2048

/** The fewest confirmations that bring an attacker's odds below `SAFE`, or null if no sensible number does. */
export function safeDepth(share: number): number | null {
  const isSafe = (depth: number): boolean => overtakes(share, depth).ahead < SAFE
  if (!isSafe(MOST_SEARCHED)) return null
  return firstWhere(0, MOST_SEARCHED, isSafe)
}

function expectShare(name: string, value: number): void {
  if (typeof value !== 'number' || !(value >= 0 && value <= 1))
    throw new RangeError(`${name}: expected a number from 0 to 1, found ${String(value)}`)
}

const expOrZero = (x: number): number => (x < -700 ? 0 : exp(x))

/**
 * The probability that an attacker with this share of the hash power undoes a payment with this many confirmations.
 * `ahead`: its branch gets longer, which moves other nodes. `level`: it draws level (Rosenfeld). `nakamoto`: the white
 * paper's approximation of `level`.
 */
export function overtakes(share: number, confirmations: number): { ahead: number; level: number; nakamoto: number } {
  expectShare('share', share)
  if (!Number.isInteger(confirmations) || confirmations < 0 || confirmations > MAX_CONFIRMATIONS)
    throw new RangeError(
      `confirmations: expected a whole number from 0 to ${MAX_CONFIRMATIONS}, found ${String(confirmations)}`,
    )
  const q = share
  const p = 1 - share
  const z = confirmations
  if (q >= 0.5) return { ahead: 1, level: 1, nakamoto: 1 }
  if (z === 0) return { ahead: q / p, level: 1, nakamoto: 1 }
  if (q === 0) return { ahead: 0, level: 0, nakamoto: 0 }
  // Sums over the attacker's k blocks. All terms are positive and kept as logarithms, so tiny odds stay accurate.
  const ratio = ln(q / p)
  const mean = (z * q) / p
  const sums = { ahead: 0, level: 0, nakamoto: 0 }
  let exact = z * ln(p)
  let poisson = -mean
  for (let k = 0; k <= 3 * z + 200; k++) {
    sums.ahead += expOrZero(exact + ratio * Math.max(0, z - k + 1))
    sums.level += expOrZero(exact + ratio * Math.max(0, z - k))
    sums.nakamoto += expOrZero(poisson + ratio * Math.max(0, z - k))
    exact += ln((q * (k + z)) / (k + 1))
    poisson += ln(mean / (k + 1))
  }
  return sums
}

/**
 * A selfish miner's share of the blocks in the chain (Eyal and Sirer). `alpha` is its share of the hash power, and
 * `gamma` the share of the others that mine on its block in a tie. From half of the power on, it is 1.
 */
export function selfishShare(alpha: number, gamma: number): number {
  expectShare('alpha', alpha)
  expectShare('gamma', gamma)
  if (alpha >= 0.5) return 1
  const rest = 1 - alpha
  return (
    (alpha * rest * rest * (4 * alpha + gamma * (1 - 2 * alpha)) - alpha * alpha * alpha) /
    (1 - alpha * (1 + (2 - alpha) * alpha))
  )
}
