import { type Case, type Cluster, type Report, stagger, timeUntil } from '../trials/trials.ts'

/** Its log has “suspects g2”, “g2 is dead” and “g2 is alive”. */
export interface Agents extends Cluster {
  kill(agents: readonly string[]): Promise<void>
  restart(agent: string): Promise<void>
  pause(agent: string): Promise<void>
  resume(agent: string): Promise<void>
}

const TRIALS = 21
/** The wait for the first ping varies by about 1 s, so this is nearly three standard errors of the median. */
const DETECTION = { ms: 600 }
/** One gossip interval. */
const SPREAD = { ms: 200 }

export const agentsOf = (size: number): string[] => Array.from({ length: size }, (_, i) => `g${i + 1}`)

/** The time until all other agents believe this of the victim. */
export async function untilAll(cluster: Cluster, size: number, since: number, victim: string, is: string) {
  let last = 0
  for (const agent of agentsOf(size))
    if (agent !== victim) last = Math.max(last, await timeUntil(cluster, since, `${victim} is ${is}`, agent))
  return last
}

type Trial = (cluster: Agents, report: Report, size: number, victim: string) => Promise<void>

const killed: Trial = async (cluster, { time }, size, victim) => {
  const at = cluster.now()
  await cluster.kill([victim])
  time('first suspicion', await timeUntil(cluster, at, `suspects ${victim}`), DETECTION)
  time('declared dead', await timeUntil(cluster, at, `${victim} is dead`), DETECTION)
  time('all know', await untilAll(cluster, size, at, victim, 'dead'), DETECTION)
  await cluster.wait(2000)
  await cluster.restart(victim)
  await untilAll(cluster, size, at, victim, 'alive')
}

const frozen: Trial = async (cluster, { time }, size, victim) => {
  const at = cluster.now()
  await cluster.pause(victim)
  await cluster.wait(12_000)
  time('declared dead', await timeUntil(cluster, at, `${victim} is dead`), DETECTION)
  await untilAll(cluster, size, at, victim, 'dead')
  const woken = cluster.now()
  await cluster.resume(victim)
  time('alive again everywhere', await untilAll(cluster, size, woken, victim, 'alive'), SPREAD)
}

const repeated = (name: string, size: number, trial: Trial): Case<number, Agents> => ({
  name: `one of ${size} is ${name}`,
  plan: size,
  async play(cluster, report) {
    for (let i = 0; i < TRIALS; i++) {
      await cluster.wait(3000 + stagger(i))
      // g1 is Consul's server, through which the others join.
      const victim = `g${2 + (i % (size - 1))}`
      const before = cluster.log.length
      await trial(cluster, report, size, victim)
      const isWrong = cluster.log
        .slice(before)
        .some(({ what }) => what.endsWith('dead') && what !== `${victim} is dead`)
      report.outcome('others declared dead', isWrong ? 'some' : 'none')
    }
  },
})

export const cases = [8, 16].flatMap((size) => [repeated('killed', size, killed), repeated('frozen', size, frozen)])
