import type { Picture } from '../../../kit/index.ts'

const OTHERS = { others: 'Nimbus and the workers without a task in the picture' }
const CREW = { crew: 'the master, and the client with her answer' }

export const pictures: readonly Picture[] = [
  {
    id: 'mapreduce',
    says: 'Workers with their blocks and map output, above the reducers',
    topics: ['mapreduce'],
    parts: {
      ...CREW,
      input: 'the text',
      table: 'the master’s table of map tasks, in place of the text; hidden by default',
      shelves: 'each worker’s copies of blocks',
      trays: 'each worker’s map output',
      reducers: 'the reducers and their counts',
      copies: 'the workers that have each saved result; usually shown once its reducer’s worker is down',
      'other-words': 'the colours and messages of all words but the followed one',
    },
  },
  {
    id: 'functions',
    says: 'The code of map and reduce, with the pairs of a text of four short lines',
    topics: ['mapreduce'],
    parts: {
      program: 'what the functions emit and return; always shown once the job runs',
      groups: 'the shuffle, and the values of each key',
      results: 'the result for each key',
    },
  },
  {
    id: 'race',
    says: 'Each worker’s tasks as bars on one time axis; usually drawn while a worker is slow',
    topics: ['mapreduce'],
    parts: { forecast: 'the time that a slow map still needs', stopwatch: 'the job’s time' },
  },
  {
    id: 'spark',
    says: 'A program beside the partitions that each of its lines defines',
    topics: ['spark'],
    parts: {
      ...CREW,
      code: 'the program',
      result: 'the commonest words',
      narrow: 'a frame around one column; hidden by default',
      wide: 'the paths from one partition to all that it feeds; hidden by default',
      passed: 'the contents of the partitions that no worker keeps',
      score: 'how many partitions the job computed',
    },
  },
  {
    id: 'passes',
    says: 'Each worker’s cache, and its tasks in Spark’s latest jobs',
    topics: ['spark'],
    parts: {},
  },
  {
    id: 'storm',
    says: 'A line on its way from the spout to the counts',
    topics: ['storm'],
    parts: {
      ...CREW,
      input: 'the spout’s lines, with a tick for each counted word',
      acker: 'the acker',
      jars: 'the counts',
      rule: 'the store’s rule for transaction ids',
      ...OTHERS,
    },
  },
  {
    id: 'checksum',
    says: 'The ids of a line’s tuples, and the acker’s checksum',
    topics: ['storm'],
    parts: {
      ids: 'the ids of the line and its tuples, and how often the acker has got each',
      checksum: 'the checksum',
      ...OTHERS,
    },
  },
  {
    id: 'lambda',
    says: 'One word in the log, the batch view and the speed view',
    topics: ['lambda'],
    parts: { log: 'the log', batch: 'the batch layer', speed: 'the speed layer', answer: 'the sum of both views' },
  },
]
