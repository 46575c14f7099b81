import { type Partitioner, partitionOf } from './protocol/text/partition.ts'

/**
 * The task, from 0, that a word goes to: by Hadoop's `HashPartitioner` (`'mapreduce'`), by Spark's on the JVM (`'rdd'`)
 * or by Storm's fields grouping (`'stream'`). The word is hashed as given.
 */
export function taskOfWord(word: string, tasks: number, system: Partitioner): number {
  if (typeof word !== 'string') throw new TypeError('word: expected a string, such as "raven"')
  if (!Number.isInteger(tasks) || tasks < 1 || tasks > 0x7fffffff)
    throw new RangeError(`tasks: expected a whole number from 1 to 2147483647, found ${tasks}`)
  if (!['mapreduce', 'rdd', 'stream'].includes(system))
    throw new RangeError(`system: expected mapreduce, rdd or stream, found ${system}`)
  return partitionOf(word, tasks, system)
}
