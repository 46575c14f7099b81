import { ms, seconds } from '../../../base/units.ts'
import { choice, count, duration, text, toggle } from '../../../kit/settings.ts'
import type { Setting } from '../../../lab/definition/definition.ts'
import { hasJobs, hasStream, isBatch } from '../protocol/config.ts'
import { MAX_TEXT_BYTES, textProblem } from '../protocol/text/corpus.ts'
import type { Flow } from '../types.ts'

export const SETTINGS: readonly Setting<Flow>[] = [
  { key: 'lostAfter', label: 'Worker is lost after', says: 'The master moves the tasks of a worker that is silent this long. A fetch fails after half of it.', source: 'Spark’s network timeout of 120 s, divided by 30', kind: duration(seconds(1), seconds(600)), live: true },
  { key: 'blockTime', label: 'Time per block', says: 'A map task takes this long. A reduce task takes half, and a cached block a fifth.', source: 'this lab', kind: duration(ms(10), seconds(60)), live: true, applies: hasJobs },
  { key: 'backup', label: 'Backup tasks', says: 'With paper, every running task gets a copy once none waits. With spark, a task gets one after 3 medians, once 90 % are done.', source: 'Dean & Ghemawat 2004, §3.6; Spark 4.0', kind: choice(['off', 'paper', 'spark']), live: true, applies: hasJobs },
  { key: 'state', label: 'Counts are kept', says: 'In the task’s memory; in the store, at least once (plain); or there with transaction ids, exactly once (txid).', source: 'Storm, Trident State', kind: choice(['memory', 'plain', 'txid']), live: false, applies: ({ system }) => system === 'stream' },
  { key: 'cache', label: 'Cache the words', says: 'Workers keep the partitions of the RDD of words in memory.', source: 'Spark’s RDD.cache', kind: toggle, live: true, applies: ({ system }) => system === 'rdd' },
  { key: 'combiner', label: 'Combiner', says: 'A map task adds up its own pairs before the shuffle.', source: 'Dean & Ghemawat 2004, §4.3', kind: toggle, live: true, applies: (config) => hasJobs(config) && config.system !== 'rdd' },
  { key: 'reducers', label: 'Reducers', says: 'The number of reduce tasks.', source: 'this lab', kind: count(1, 3), live: false, applies: hasJobs },
  { key: 'slots', label: 'Slots per worker', says: 'A worker runs this many tasks of one stage at once.', source: 'Hadoop 1’s default of 2 map slots', kind: count(1, 4), live: true, applies: hasJobs },
  { key: 'localityWait', label: 'Wait for locality', says: 'A task waits this long for a worker with its block, and as long again for its rack.', source: 'Spark’s spark.locality.wait', kind: duration(0, seconds(60)), live: true, applies: hasJobs },
  { key: 'deadAfter', label: 'Data node is dead after', says: 'The name node then copies its blocks to other nodes.', source: 'HDFS’s 630 s, divided by 30', kind: duration(seconds(1), seconds(1000)), live: true, applies: hasJobs },
  { key: 'submitAt', label: 'First job starts after', says: 'The time from the master’s start to the first job.', source: 'this lab', kind: duration(ms(1), seconds(3600)), live: false, applies: isBatch },
  { key: 'lineEvery', label: 'One line every', says: 'The spout emits a new line this often, with at most 6 open.', source: 'this lab', kind: duration(ms(10), seconds(10)), live: true, applies: hasStream },
  { key: 'tupleTimeout', label: 'Tuple timeout', says: 'A line that is not done after one to two timeouts is replayed.', source: 'Storm’s 30 s, divided by 30', kind: duration(ms(500), seconds(120)), live: true, applies: hasStream },
  { key: 'batchEvery', label: 'Pause between batch runs', says: 'The batch layer then counts the whole log again.', source: 'this lab', kind: duration(ms(200), seconds(600)), live: true, applies: ({ system }) => system === 'lambda' },
  { key: 'keepCapitals', label: 'Buggy code: keep capitals', says: 'Both layers forget to lower-case words.', source: 'this lab', kind: toggle, live: true, applies: ({ system }) => system === 'lambda' },
  { key: 'system', label: 'System', says: 'MapReduce, Spark (rdd), Storm (stream) or the Lambda architecture.', source: 'this lab', kind: choice(['mapreduce', 'rdd', 'stream', 'lambda']), live: false },
  { key: 'text', label: 'Text', says: 'The text to count, up to 250 kB. If empty, Poe’s “The Raven”.', source: 'this lab', kind: text(MAX_TEXT_BYTES), refusal: (config) => (config.text === '' ? null : textProblem(config.text)), live: false },
]
