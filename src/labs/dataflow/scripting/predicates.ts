import { byPattern, type Predicate, seconds, type World } from '../../../kit/index.ts'
import { PARENT } from '../protocol/batch/jobs.ts'
import { corpusOf } from '../protocol/text/corpus.ts'
import { totalOf } from '../protocol/text/words.ts'
import type { Flow } from '../types.ts'
import { lineOf, lostWords } from '../view-model/line.ts'
import {
  expectedIn,
  isExact,
  isFinished,
  masterOf,
  resultIn,
  spoutOf,
  storeOf,
  totalIn,
  truthOf,
  workerOf,
  workersOf,
} from '../view-model/states.ts'
import { bitsOf } from '../view-model/view-types.ts'

const tasks = (world: World<Flow>) => masterOf(world)?.job?.tasks ?? []
const maps = (world: World<Flow>) => tasks(world).filter(({ stage }) => PARENT[stage] === undefined)

/** Asks the worker itself, because the master may have given the attempt up. */
const runsOn = (world: World<Flow>, id: string) =>
  [...(workerOf(world, id)?.attempts.values() ?? [])].map(({ run }) => run)

export const wordInFlight = (world: World<Flow>, word: string, line?: number) =>
  world
    .flights()
    .find(
      ({ message }) =>
        message.type === 'Word' && message.word === word && (line ?? message.line + 1) === message.line + 1,
    )

export const predicates: readonly Predicate<Flow>[] = byPattern({
  'the count is finished': {
    says: 'The job is done, all lines are acked, or the batch view covers the text.',
    holds: isFinished,
  },
  'the result is exact': { says: 'Every word of the whole text has its true count, in one row.', holds: isExact },
  'the count of KEY is NUMBER': {
    says: 'The result has this count for the word.',
    holds: (world, [word, n]) => (resultIn(world).get(word) ?? 0) === Number(n),
  },
  'NUMBER words are counted': {
    says: 'The counts add up to exactly this.',
    holds: (world, [n]) => totalOf(resultIn(world)) === Number(n),
  },
  'job NUMBER is done': {
    says: 'This job, counted from 1, is the latest and has finished.',
    holds: (world, [n]) => {
      const job = masterOf(world)?.job
      return job?.id === Number(n) && job.done
    },
  },
  'NUMBER maps are done': {
    says: 'The master knows of at least this many finished maps.',
    holds: (world, [n]) => maps(world).filter(({ doneOn }) => doneOn !== null).length >= Number(n),
  },
  'NUMBER maps have started': {
    says: 'The latest job has started exactly this many attempts that read a block.',
    holds: (world, [n]) => maps(world).reduce((sum, { runs }) => sum + runs, 0) === Number(n),
  },
  'the job has failed': {
    says: 'A task of the latest job has used up its attempts.',
    holds: (world) => masterOf(world)?.job?.failed === true,
  },
  'map NUMBER has run NUMBER times': {
    says: 'The latest job has started exactly this many attempts for this block.',
    holds: (world, [n, runs]) => maps(world)[Number(n) - 1]?.runs === Number(runs),
  },
  'the maps took NUMBER seconds': {
    says: 'All maps are done, this many whole seconds after the job began.',
    holds: (world, [n]) => {
      const took =
        Math.max(...maps(world).map(({ doneOn, doneAt }) => (doneOn === null ? Infinity : doneAt))) -
        (masterOf(world)?.job?.since ?? 0)
      return Math.floor(took / seconds(1)) === Number(n)
    },
  },
  'NUMBER maps read from WORD': {
    says: 'Exactly this many finished maps of the latest job found their block there.',
    holds: (world, [n, from]) => maps(world).filter(({ read }) => read === from).length === Number(n),
    words: ['memory', 'disk', 'network'],
  },
  'the output has NUMBER replicas': {
    says: 'The committed output of each reducer is on exactly this many running workers.',
    holds: (world, [n]) =>
      isFinished(world) &&
      tasks(world).every(
        ({ stage, output }) =>
          stage !== 'reduce' ||
          workersOf(world).filter(({ blocks }) => blocks.includes(output ?? -1)).length === Number(n),
      ),
  },
  'the total is NUMBER': {
    says: 'The sums that the total bolt has from the count tasks add up to this.',
    holds: (world, [n]) => totalIn(world) === Number(n),
  },
  'line NUMBER is replayed': {
    says: 'The spout has sent this line again, and waits for its acks.',
    holds: (world, [n]) => spoutOf(world)?.pending.some(({ line, again }) => again && line === Number(n) - 1) === true,
  },
  'a word is lost': {
    says: 'A tuple of the oldest open line is neither acked nor on its way.',
    holds: (world) => lostWords(world).length > 0,
  },
  'some count is too high': {
    says: 'A word is counted more often than the lines so far have it.',
    holds: (world) => [...resultIn(world)].some(([word, count]) => count > truthOf(world, word)),
  },
  'some count is too low': {
    says: 'A word is counted less often than the lines so far have it.',
    holds: (world) => {
      const counts = resultIn(world)
      return expectedIn(world).commonest.some(([word]) => (counts.get(word) ?? 0) < truthOf(world, word))
    },
  },
  'the checksum ends in VALUE': {
    says: 'These are the last six bits of the acker’s checksum for the line in the picture.',
    holds: (world, [bits]) => bitsOf(lineOf(world)?.checksum ?? [0, 0]) === bits,
  },
  'the speed view has KEY NUMBER times': {
    says: 'Lambda’s speed view has this count for the word.',
    holds: (world, [word, n]) =>
      [...storeOf(world).recent.values()].reduce((sum, one) => sum + (one.word === word ? one.count : 0), 0) ===
      Number(n),
  },
  'map NUMBER was finished by SERVER': {
    says: 'The master has the output of this map on this worker.',
    holds: (world, [n, id]) => maps(world)[Number(n) - 1]?.doneOn === id,
  },
  'SERVER runs map NUMBER': {
    says: 'The worker has an unfinished attempt of this map.',
    holds: (world, [id, n]) =>
      runsOn(world, id).some(({ stage, part }) => PARENT[stage] === undefined && part === Number(n) - 1),
  },
  'SERVER runs reducer NUMBER': {
    says: 'The worker has an unfinished attempt of this reducer, counted from 0.',
    holds: (world, [id, n]) => runsOn(world, id).some(({ stage, part }) => stage === 'reduce' && part === Number(n)),
  },
  'SERVER has cached partition NUMBER': {
    says: 'The worker has this partition in its memory.',
    holds: (world, [id, n]) => workerOf(world, id)?.cached.includes(Number(n) - 1) === true,
  },
  'NUMBER workers are up': {
    says: 'Exactly this many workers are running.',
    holds: (world, [n]) => world.ids('server').filter((id) => world.status(id) === 'up').length === Number(n),
  },
  'the code is buggy': { says: 'The setting keepCapitals is on.', holds: ({ config }) => config.keepCapitals },
  'backup tasks are allowed': {
    says: 'The setting backup is not off.',
    holds: ({ config }) => config.backup !== 'off',
  },
  'a finished map runs again': {
    says: 'A map whose output was lost is running.',
    holds: (world) => maps(world).some(({ lostOn, running }) => lostOn !== null && running.length > 0),
  },
  'NUMBER reducers are done': {
    says: 'At least this many reduce tasks have finished.',
    holds: (world, [n]) =>
      tasks(world).filter(({ stage, doneOn }) => stage === 'reduce' && doneOn !== null).length >= Number(n),
  },
  'NUMBER dealers are done': {
    says: 'At least this many tasks have dealt their rows for a repartition.',
    holds: (world, [n]) =>
      tasks(world).filter(({ stage, doneOn }) => stage === 'deal' && doneOn !== null).length >= Number(n),
  },
  'no reducer ran twice': {
    says: 'No reduce task of the latest job has a second attempt.',
    holds: (world) => tasks(world).every(({ stage, runs }) => stage !== 'reduce' || runs < 2),
    vacuous: (world) =>
      tasks(world).some(({ stage, runs }) => stage === 'reduce' && runs > 0) ? null : 'no reducer has run',
  },
  'NUMBER partitions are cached': {
    says: 'Running workers have exactly this many partitions in memory.',
    holds: (world, [n]) => new Set(workersOf(world).flatMap(({ cached }) => cached)).size === Number(n),
  },
  'every block has NUMBER replicas': {
    says: 'Each block is on exactly this many running workers.',
    holds: (world, [n]) =>
      Array.from(
        { length: corpusOf(world).blocks },
        (_, block) => workersOf(world).filter(({ blocks }) => blocks.includes(block)).length,
      ).every((copies) => copies === Number(n)),
  },
  'KEY of line NUMBER is in flight': {
    says: 'The word’s tuple is on its way to a count task.',
    holds: (world, [word, n]) => {
      // Listing all flights is slow, so the cheap conditions come first.
      const isOpen = spoutOf(world)?.pending.some(({ line }) => line === Number(n) - 1) === true
      const hasWord = isOpen && corpusOf(world).words[Number(n) - 1]?.includes(word) === true
      return hasWord && wordInFlight(world, word, Number(n)) !== undefined
    },
  },
  'NUMBER lines are done': {
    says: 'The spout has saved that at least this many first lines are acked.',
    holds: (world, [n]) => storeOf(world).saved >= Number(n),
  },
  'the batch view covers NUMBER lines': {
    says: 'The serving layer has a batch view of at least this many lines.',
    holds: (world, [n]) => storeOf(world).batch.lines >= Number(n),
  },
  'an answer is incomplete': {
    says: 'An answer that does not cover the whole text is on its way to the client.',
    holds: (world) =>
      world.flights().some(({ message }) => message.type === 'Answer' && (message.done ?? message.exact) < message.of),
  },
  'OPERATION covers NUMBER lines': {
    says: 'The answer is exact for this many lines. In Storm without transaction ids, this many were done.',
    holds: (_world, [id, n], seen) => {
      const { outcome } = seen.outcome(id)
      return outcome?.type === 'answer' && (outcome.done ?? outcome.exact) === Number(n)
    },
  },
})
