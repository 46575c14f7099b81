import { mix } from '../src/base/hash.ts'
import { SECOND } from '../src/base/units.ts'
import { BareLoop } from './bare-loop.ts'
import type { Figure } from './figures.ts'

/** What the bare loop gave, at 10 requests a second, on the machine for which the goals in milliseconds were set. */
const GOAL_MACHINE = 33_700
const ROUNDS = 40

/**
 * Sticks that do not change when the engines do: a hash, and Raft's messages in a bare loop. `reference.pace` is how fast
 * this machine is beside the one of the goals: a goal of 4 ms is 8 ms at a pace of a half.
 */
export function referenceFigures(): Figure[] {
  const slow = bareLoop(10)
  return [
    { name: 'reference.mix', value: mixes(), unit: 'million/cpu-s' },
    { name: 'reference.loop.10', value: Math.round(slow), unit: 'sim-s/cpu-s' },
    { name: 'reference.loop.100', value: Math.round(bareLoop(100)), unit: 'sim-s/cpu-s' },
    { name: 'reference.pace', value: Math.round((100 * slow) / GOAL_MACHINE) / 100, unit: 'of the goals’ machine' },
  ]
}

/**
 * Simulated seconds per CPU second of the bare loop.
 * @param rate requests a simulated second
 */
function bareLoop(rate: number): number {
  const seconds = Math.round(3_000 / Math.sqrt(rate))
  const loop = new BareLoop(rate)
  return seconds / fastestRound(() => loop.advanceTo(loop.now + seconds * SECOND))
}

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
