import { act, invoke, withServer } from '../../../kit/verbs.ts'
import type { Verb } from '../../../lab/definition/definition.ts'
import { MASTER } from '../protocol/config.ts'
import { wordsOf } from '../protocol/text/words.ts'
import type { Flow } from '../types.ts'
import { wordInFlight } from './predicates.ts'

export const verbs: readonly Verb<Flow>[] = [
  {
    name: 'run',
    says: 'Starts a job: `collect` counts each word. Spark also has `count` (all words, no shuffle) and `top` (counts, then sorts).',
    example: { run: 'collect' },
    options: [],
    read: (program) =>
      program === 'collect' || program === 'count' || program === 'top'
        ? act<Flow>(MASTER, { type: 'run', program })
        : { error: `expected collect, count or top, found “${program}”` },
  },
  {
    name: 'throttle',
    says: 'Makes a worker’s batch tasks take this many times as long.',
    example: { throttle: 'w3 x 10' },
    options: [],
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
      const [word, other] = wordsOf(value)
      if (word === undefined || other !== undefined) return { error: `expected one word, found “${value}”` }
      return invoke({ type: 'find', word }, { client }, world)
    },
  },
  {
    name: 'dropWord',
    says: 'Loses the oldest tuple of this word that is on its way to a count task.',
    example: { dropWord: 'raven' },
    options: [],
    read(word, _options, world) {
      // A scenario is validated at time 0, when nothing is in flight.
      const id = world.now === 0 ? 'w1>w2#1' : wordInFlight(world, word)?.id
      return id === undefined
        ? { error: `no tuple “${word}” is in flight` }
        : { command: { type: 'message', id, do: 'drop' } }
    },
  },
]
