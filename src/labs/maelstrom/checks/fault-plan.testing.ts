import { ms, seconds } from '../../../kit/index.ts'
import { parseBody } from '../../../check/maelstrom/json.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { Maelstrom } from '../types.ts'
import { drawnSetup } from '../../../kit/testing/setting-values.ts'

/** Nodes write rising numbers to seq-kv and read them while they crash and pause. No node may ever read backwards. */
export const plan: FaultPlan<Maelstrom> = {
  stream: 'faults',
  harsh: { mayWipe: (process, _wiped, world) => world.ids('server').includes(process) },
  minCoverage: { 'a stale read': { counter: 'stale', share: 0.9 } },
  script({ seed, random, config }) {
    const latest = new Map<string, number>()
    let written = 0
    let problem: string | null = null
    return {
      setup: drawnSetup(lab, { seed, config, servers: 2 + random.int(3), workload: {} }),
      schedule: { from: ms(10), until: seconds(2), gap: { min: ms(10), max: ms(40) } },
      injectFaults({ simulation }) {
        const process = random.pick(simulation.ids('server'))
        const status = simulation.status(process)
        if (status !== 'up') return simulation.apply({ type: status === 'down' ? 'restart' : 'resume', process })
        if (random.chance(0.1)) return simulation.apply({ type: random.chance(0.5) ? 'crash' : 'pause', process })
        const body = random.chance(0.5) ? { type: 'write', key: 'x', value: ++written } : { type: 'read', key: 'x' }
        simulation.apply({ type: 'act', process, action: { type: 'say', to: 'seq-kv', body: JSON.stringify(body) } })
      },
      observes: ['sent'],
      observe(event) {
        if (event.type !== 'sent' || event.message.type !== 'read_ok') return
        const value = parseBody(event.message.body)['value'] as number
        if (value < (latest.get(event.to) ?? 0)) problem = `${event.to} read ${value} after ${latest.get(event.to)}`
        latest.set(event.to, value)
      },
      afterHealing: () => problem,
    }
  },
}
