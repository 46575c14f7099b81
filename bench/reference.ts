import { mix } from '../src/base/hash.ts'
import type { Figure } from './figures.ts'

const ROUNDS = 40

/** The machine's own speed, measured by a hash that does not change with the engines. */
export const referenceFigure = (): Figure => ({ name: 'reference.mix', value: mixes(), unit: 'million/cpu-s' })

function mixes(): number {
  let h = 1
  const seconds = fastestRound(() => {
    for (let i = 0; i < 5_000_000; i++) h = mix(h, i)
  })
  return Math.round(5 / seconds) + (h === 0 ? 1 : 0)
}

/**
 * CPU seconds of the fastest round, because the compiler, a full garbage collection and other programs only add time.
 * No collection is forced, since that can drop the optimised code.
 */
function fastestRound(go: () => void): number {
  const times = Array.from({ length: ROUNDS }, () => {
    const before = process.cpuUsage()
    go()
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1e6
  })
  return Math.min(...times)
}
