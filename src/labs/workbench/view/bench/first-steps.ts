import type { Exercise } from '../../../../lab/exercise/exercise.ts'
import type { ScenarioFile } from '../../../../lab/scenario/scenario-schema.ts'
import { endOfEmptyBody } from '../editor/empty-body.ts'
import { exercises } from '../exercise-files.ts'

/* Extra help in the lab's first exercise. It has no part in any verdict. */

export const isFirst = (exercise: Exercise): boolean => exercise === exercises[0]

/** One request to one server. It comes after five seconds, because the check for an answer starts then. */
export const SIMPLEST_RUN: ScenarioFile = {
  format: 1,
  lab: 'workbench',
  title: 'Echo: one request',
  seed: 1,
  servers: 1,
  speed: 0.14,
  setup: { config: { exercise: 'echo', patience: '260ms' }, network: { latency: '100ms' } },
  script: [
    { at: '5100ms', do: { ask: 'echo echo=7', client: 'c0' } },
    { at: '5370ms', pause: true },
  ],
  until: '5400ms',
}

/** The program with the reply in its empty handler; null if it has none. */
export function filledIn(text: string): string | null {
  const at = text.includes('echo(self, m)') ? endOfEmptyBody(text) : null
  return at === null ? null : `${text.slice(0, at)}reply(m, { echo: m.echo })${text.slice(at)}`
}
