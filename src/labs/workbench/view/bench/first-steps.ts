import type { ScenarioFile } from '../../../../kit/index.ts'
import type { Exercise } from '../../../../kit/programs.ts'
import type { Exchange } from '../../view-model/view-types.ts'
import { endOfEmptyBody } from '../editor/empty-body.ts'
import type { Mark } from '../editor/mark-handler.ts'
import { exercises } from '../exercise-files.ts'

/* Extra help in the lab's first exercises. It has no part in any verdict. */

export const isFirst = (exercise: Exercise): boolean => exercise === exercises[0]

const NAMES = [
  'The function `echo` runs for each request.',
  'Several servers run it, and `me` is each one’s name. An id may be a string.',
]

/** Explains the names that the first two exercises need, in place of a table of requests. */
export const namesIn = (exercise: Exercise): string | undefined => NAMES[exercises.indexOf(exercise)]

/** One request to one server. */
export const SIMPLEST_RUN: ScenarioFile = {
  format: 1,
  lab: 'workbench',
  title: 'Echo: one request',
  seed: 1,
  servers: 1,
  speed: 0.1,
  setup: { config: { exercise: 'echo', patience: '260ms' }, network: { latency: '100ms' } },
  script: [
    { at: '10ms', do: { ask: 'echo echo=7', client: 'c0' } },
    { at: '280ms', pause: true },
  ],
  until: '300ms',
}

const ASK = { ask: 'generate', client: 'c0' }
const IDS: ScenarioFile = {
  ...SIMPLEST_RUN,
  title: 'Unique ids: a crash',
  setup: { config: { exercise: 'unique-ids' }, network: { latency: '100ms' } },
  until: '660ms',
}
const CRASH = { at: '230ms', title: 'The server crashes, and its memory is erased.', do: { crash: 'n0' } }
const RESTART = [
  { at: '400ms', title: 'It restarts, and the client asks again.', do: { restart: 'n0' } },
  { at: '440ms', do: ASK },
]

/** The second exercise's starter gives out an id, crashes, and gives it out again. */
export const FORGETFUL_RUN: ScenarioFile = {
  ...IDS,
  script: [
    { at: '10ms', title: 'A client asks for a new id.', do: ASK },
    {
      at: '220ms',
      pause: true,
      next: 'Crash it',
      title: 'The second task: give out ids that never repeat.',
      say: 'This program counts upwards, and keeps the count in its memory. Will that survive a crash?',
      why: 'When the server starts, the program sets a count of 0 in its memory. Each request adds 1 and gets the result as its id. Nothing is written to the disk.',
    },
    {
      ...CRASH,
      pause: true,
      next: 'Restart it',
      say: 'The count is gone, and nothing is on the disk. Which id will the client get next?',
      why: 'Memory lasts only while the program runs. A server keeps only what its program has saved on the disk, and this one has saved nothing.',
    },
    ...RESTART,
    {
      at: '650ms',
      pause: true,
      control: 'save-count',
      title: 'The server counts from 0 again, so it gives out id 1 twice.',
      say: 'Only the disk survives a crash. Try this: save the count there before each reply.',
      why: 'A restart runs the program from its beginning, with an empty memory. So the count was 0 again, and the next request made it 1 again.',
    },
  ],
}

/** The same requests and the same crash, for the program that `saving` gives. */
export const SAVING_RUN: ScenarioFile = {
  ...IDS,
  script: [
    { at: '0ms', title: 'The same again, but the program saves its count.' },
    { at: '10ms', do: ASK },
    CRASH,
    ...RESTART,
    {
      at: '650ms',
      pause: true,
      control: 'run-tests',
      title: 'Save before you reply: after the same crash, the next id is 2.',
      say: 'Your turn: the tests start several servers, each with its own count. Run them. What goes wrong?',
      why: 'The program saves its memory before it replies, so no client can hold an id that the disk does not know. Line 3 reads it back after a restart.',
    },
  ],
}

/** The second exercise's starter, changed to keep its count on the disk. */
export const saving = (starter: string): string =>
  starter.trimEnd().replace('return {', 'return disk ?? {').replace('self.count++', 'self.count++\n      save(self)')

const REPLY = 'reply(m, { echo: m.echo })'

/** The lines that the first two exercises point out. `hasRepeated` says that an id was given out twice. */
export function notesOn(code: string, showsCrash: boolean, hasRepeated: boolean): readonly Mark[] {
  if (!showsCrash) return code === filledIn(exercises[0]?.starter ?? '') ? [{ line: REPLY, note: 'the new line' }] : []
  if (code.includes('save('))
    return [
      { line: 'return disk', note: 'reads it back, if it is there' },
      { line: 'save(', note: 'writes the count to the disk' },
    ]
  return hasRepeated
    ? [
        { line: 'return {', note: 'starts at 0, and ignores the disk' },
        { line: 'self.count++', note: 'save(self) would keep this' },
      ]
    : [{ line: 'return {', note: 'becomes “self”, the memory' }]
}

export const NO_ANSWER = 'The client gets no answer, because the program sends no reply'

/** Why that run fails: null if it passes, and empty while the client still waits. */
export function failureOf(exchange: Exchange | undefined, violation: string | undefined): string | null {
  if (exchange === undefined || exchange.verdict === 'waiting') return ''
  if (violation !== undefined) return violation
  if (exchange.reply === null) return NO_ANSWER
  return exchange.verdict === 'ok' ? null : `The client gets ${exchange.reply}`
}

/** The program with the reply in its empty handler; null if it has none. */
export function filledIn(code: string): string | null {
  const at = code.includes('echo(self, m)') ? endOfEmptyBody(code) : null
  return at === null ? null : `${code.slice(0, at)}${REPLY}${code.slice(at)}`
}
