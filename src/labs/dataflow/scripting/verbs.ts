import { act, invoke, serverVerb, type Verb, withServer } from '../../../kit/index.ts'
import { MASTER } from '../protocol/config.ts'
import { PROGRAMS } from '../protocol/messages.ts'
import { scannerOf } from '../protocol/text/corpus.ts'
import type { Flow } from '../types.ts'
import { wordInFlight } from './predicates.ts'

export const verbs: readonly Verb<Flow>[] = [
  {
    name: 'run',
    says: 'Starts a job: `collect` counts each word. Spark also has `count` (all words, no shuffle), `top` (counts, then sorts), `deal` (counts, then repartitions) and `join` (the words that are in both halves of the text).',
    example: { run: 'collect' },
    read(value) {
      const program = PROGRAMS.find((name) => name === value)
      if (program === undefined) return { error: `expected one of ${PROGRAMS.join(', ')}, found “${value}”` }
      return act<Flow>(MASTER, { type: 'run', program })
    },
  },
  serverVerb(
    'killWorker',
    'w5',
    'Kills Storm’s worker process on a machine. Its supervisor restarts it after a second.',
  ),
  serverVerb('failTuple', 'w5', 'A count task on this worker fails its next tuple, so the line is replayed at once.'),
  serverVerb('replay', 'w1', 'The spout on this worker times out its oldest open line now.'),
  serverVerb(
    'clear',
    'w1',
    'The spout on this worker orders all count tasks to clear their sums and the counts in their memory.',
  ),
  {
    name: 'throttle',
    says: 'Makes a worker’s batch tasks take this many times as long.',
    example: { throttle: 'w3 x 10' },
    read(value, _options, world) {
      const [, id, factor] = /^(\S+) x (\d+)$/.exec(value) ?? []
      if (id === undefined) return { error: `expected a worker and a factor, such as “w3 x 10”, found “${value}”` }
      return withServer(id, world, () => act<Flow>(id, { type: 'throttle', factor: Number(factor) }))
    },
  },
  {
    name: 'find',
    says: 'The client asks how often a word occurs.',
    example: { find: 'raven' },
    options: ['client'],
    read(value, { client }, world) {
      const [first, other] = scannerOf(world)(value)
      if (first === undefined || other !== undefined) return { error: `expected one word, found “${value}”` }
      return invoke({ type: 'find', word: first.word }, { client }, world)
    },
  },
  {
    name: 'dropWord',
    says: 'Loses the oldest tuple of this word that is on its way to a count task.',
    example: { dropWord: 'raven' },
    read(word, _options, world) {
      // A scenario is validated at time 0, when nothing is in flight.
      const id = world.now === 0 ? 'w1>w2#1' : wordInFlight(world, word)?.id
      return id === undefined
        ? { error: `no tuple “${word}” is in flight` }
        : { command: { type: 'message', id, do: 'drop' } }
    },
  },
]
