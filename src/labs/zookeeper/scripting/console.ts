import { type LabBase, type LabConsole, must, seconds, simulate } from '../../../kit/index.ts'
import type { ZooConfig } from '../protocol/config.ts'
import { commandOf, hasPrompt, pastedOutputTest } from '../protocol/console/parse.ts'
import { promptText } from '../protocol/console/print.ts'
import type { Zoo } from '../types.ts'
import { clientState } from '../view-model/states.ts'

/** The time that one line may take on the simulated clock. */
const PATIENCE = seconds(600)
const INSTANT = { type: 'constant', value: 10 } as const

/** Connects one zkCli to a simulated ensemble on a fast network. Time passes only while a command runs. */
export function openConsole(
  lab: LabBase<Zoo>,
  settings: Partial<ZooConfig> = {},
  servers = lab.defaults.servers,
): LabConsole {
  const config = { ...settings, sessionTimeout: seconds(30), topic: 'znodes', clients: 1 } as const
  const setup = { servers, config, latency: INSTANT, sync: INSTANT }
  const answers: string[] = []
  const simulation = simulate(lab, setup, { completed: ({ outcome }) => answers.push(outcome.text ?? '') })
  const runUntil = (isDone: () => boolean): void => {
    const limit = simulation.now + PATIENCE
    while (!isDone()) if (!simulation.step(limit)) return
  }
  const client = () => must(clientState(simulation, 'c1'), 'the client')
  runUntil(() => client().phase === 'connected')
  return {
    prompt: () => promptText('localhost', client().phase, (client().transcript.at(-1)?.number ?? -1) + 1),
    run(line) {
      simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'console', line } })
      runUntil(() => answers.length > 0)
      return must(answers.pop(), `an answer to “${line.slice(0, 80)}”`)
    },
    hasPrompt,
    isPastedOutput: pastedOutputTest(),
    isQuit: (line) => commandOf(line) === 'quit',
  }
}
