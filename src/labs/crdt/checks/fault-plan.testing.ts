import { ms, seconds, uniform } from '../../../kit/index.ts'
import { drawNetwork } from '../../../kit/testing/faults.ts'
import { checkSessions } from '../../../check/consistency/sessions.ts'
import { readRecords } from '../../../check/reader.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { Crdt } from '../types.ts'
import { history } from './history-model.ts'
import { agreementOf, keysOf, savedBy } from './values.ts'
import { drawnSetup } from '../../../kit/testing/setting-values.ts'

const FAULTS_UNTIL = seconds(5)

/** Crashes, lost disks, cuts, loss and offline devices. After healing all must agree, and the map must have been causal. */
export const plan: FaultPlan<Crdt> = {
  stream: 'crdt faults',
  harsh: { mayWipe: () => true },
  minCoverage: {
    'twenty merges': { counter: 'merged', times: 20, share: 0.4 },
    'operations before their causes': { counter: 'heldBack', share: 0.25 },
    'offline devices': { counter: 'offline', share: 0.5 },
    'unsynced updates lost': { counter: 'unsynced', share: 0.1 },
    'lost disks': { counter: 'wiped', share: 0.03 },
    conflicts: { counter: 'conflict', share: 0.1 },
  },
  script({ seed, random, config }) {
    let isWiped = false
    return {
      setup: drawnSetup(lab, {
        seed,
        config,
        servers: 2 + random.int(4),
        network: drawNetwork(random, { slowestMs: [20, 200], loss: [0, 0.05, 0.3], duplication: [0, 0.2], fifo: 0.3 }),
        sync: uniform(ms(1), ms(random.pick([3, 60]))),
        workload: { rate: 30, readShare: 0.4, keys: 2 },
      }),
      schedule: { from: ms(100), until: FAULTS_UNTIL, gap: { min: ms(50), max: ms(500) } },
      odds: { restart: 0.35, resume: 0.4, mend: 0.5, crash: 0.62, pause: 0.66 },
      extraFault({ simulation }, process, dice) {
        const down = simulation.ids('server').find((id) => simulation.status(id) === 'down')
        if (down !== undefined && dice < 0.72) return { type: 'wipe', process: down }
        const type = savedBy(simulation, process).offline ? 'online' : 'offline'
        return dice < 0.88 ? { type: 'act', process, action: { type } } : null
      },
      observes: ['wiped', 'invoked', 'completed'],
      observe(event, { count, simulation }) {
        isWiped ||= event.type === 'wiped'
        const writes = event.type === 'noted' ? savedBy(simulation, event.process).writes : []
        if (writes.length > keysOf(writes).length) count('conflict')
      },
      afterHealing({ simulation, history: { records } }) {
        simulation.advanceTo(FAULTS_UNTIL + ms(100))
        for (const process of simulation.ids('server'))
          simulation.apply({ type: 'act', process, action: { type: 'online' } })

        simulation.advanceTo(seconds(6))
        while (agreementOf(simulation) !== 'same' && simulation.now < seconds(60))
          simulation.advanceTo(simulation.now + seconds(1))
        if (agreementOf(simulation) !== 'same') return 'the devices differ after healing'
        // A device without its disk has forgotten what its owner wrote and read.
        const { broken } = checkSessions(isWiped ? [] : readRecords(history, records).operations)
        const [level] = Object.entries(broken).find(([, found]) => found !== null) ?? []
        return level === undefined ? null : `the history breaks ${level}`
      },
    }
  },
}
