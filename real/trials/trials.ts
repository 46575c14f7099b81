/** A line of a server's log, or the lab's note that stands for it. Times in these suites are milliseconds. */
export interface Logged {
  at: number
  server: string
  what: string
}

/** What real and simulated clusters have in common. */
export interface Cluster {
  readonly log: readonly Logged[]
  now(): number
  wait(time: number): Promise<void>
}

/** How far the lab's median may be from the real one. */
type Tolerance = { percent: number } | { ms: number }

export interface Report {
  outcome(this: void, question: string, answer: string): void
  time(this: void, question: string, time: number, tolerance: Tolerance): void
}

export interface Case<Plan, C> {
  name: string
  plan: Plan
  play(cluster: C, report: Report): Promise<void>
}

export interface Results {
  /** Every distinct answer to each question. */
  outcomes: Record<string, string[]>
  times: Record<string, number[]>
}

export class Trials implements Results {
  readonly outcomes: Results['outcomes'] = {}
  readonly times: Results['times'] = {}
  readonly tolerances: Record<string, Tolerance> = {}

  reportOf(name: string): Report {
    return {
      outcome: (question, answer) => {
        const key = `${name}: ${question}`
        this.outcomes[key] = [...new Set(this.outcomes[key]).add(answer)].toSorted()
      },
      time: (question, time, tolerance) => {
        const key = `${name}: ${question}`
        this.times[key] = [...(this.times[key] ?? []), Math.round(time)]
        this.tolerances[key] = tolerance
      },
    }
  }
}

export async function until(cluster: Cluster, what: string, holds: () => boolean): Promise<void> {
  for (const began = cluster.now(); !holds(); await cluster.wait(250))
    if (cluster.now() > began + 180_000) throw new Error(`waited three minutes for ${what}`)
}

/** Waits for a line from `since` on, and returns how much later it was logged. */
export async function timeUntil(cluster: Cluster, since: number, what: string, by?: string): Promise<number> {
  const fits = (one: Logged) => one.at >= since && one.what === what && one.server === (by ?? one.server)
  await until(cluster, `${by ?? 'any server'} to log “${what}”`, () => cluster.log.some(fits))
  return Math.min(...cluster.log.filter(fits).map(({ at }) => at)) - since
}

/** Spreads trials evenly over a second, so that they do not fall into step with the servers' timers. */
export const stagger = (trial: number): number => (trial * 618) % 1000

const median = (values: readonly number[] = []): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN

/** One row for each question that either side has answered. */
export function compare(real: Results, lab: Trials) {
  const questions = (kind: keyof Results) => Object.keys({ ...lab[kind], ...real[kind] })
  const outcomes = questions('outcomes').map((question) => {
    const [theirs, ours] = [real, lab].map((side) => side.outcomes[question]?.join(' or '))
    return { text: `${question}: real ${theirs}, lab ${ours}`, agrees: theirs === ours }
  })
  const times = questions('times').map((question) => {
    const theirs = median(real.times[question])
    const ours = median(lab.times[question])
    const tolerance = lab.tolerances[question] ?? { ms: 0 }
    const allowed = 'ms' in tolerance ? tolerance.ms : (theirs * tolerance.percent) / 100
    return {
      text: `${question}: real ${theirs} ± ${Math.round(allowed)} ms, lab ${ours} ms`,
      agrees: Math.abs(ours - theirs) <= allowed,
    }
  })
  return [...outcomes, ...times]
}
