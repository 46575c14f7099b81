import { must } from '../../base/assert.ts'
import { eventSet } from '../../kernel/event.ts'
import type { Run } from '../../kernel/run.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import type { Meanwhile, Turn } from './role-play.ts'
import type { Part } from './role-run.ts'

/** Adds to each turn what the student's server has handled by itself since the turn before. */
export function withMeanwhile({ lab, role }: Part, run: Run<LabTypes>, you: ProcessId, turns: readonly Turn[]): Turn[] {
  let messages = 0
  let cause = ''
  const sim = new Simulation<LabTypes>(lab, run, undefined, {
    wants: eventSet(['delivered', 'expired']),
    observe(event) {
      if (!('process' in event) || event.process !== you) return
      if (event.type === 'delivered' && event.from !== you) messages++
      cause = event.type === 'delivered' ? `${event.message.type} from ${event.from}` : 'your own timeout'
    },
  })
  const firstFact = () => Object.values(role.sheet(must(sim.state(you), `the state of ${you}`), you).facts)[0] ?? ''
  return turns.map((turn, i) => {
    const last = turns[i - 1]
    if (last === undefined) return turn
    while (sim.steps < last.steps) sim.step()
    messages = 0
    const changes: Meanwhile['changes'][number][] = []
    for (let value = firstFact(); sim.steps < turn.steps - 1;) {
      sim.step()
      if (firstFact() === value) continue
      value = firstFact()
      changes.push({ value, cause })
    }
    return { ...turn, meanwhile: { messages, changes } }
  })
}
