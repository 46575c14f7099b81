import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Flow } from '../types.ts'
import { mapReduceCode, mapReduceProof } from './mapreduce.ts'

export const algorithms: readonly Algorithm<Flow>[] = [
  {
    id: 'mapreduce',
    title: 'MapReduce',
    keywords: ['Hadoop', 'backup tasks', 'shuffle'],
    applies: ({ system }) => system === 'mapreduce',
    scenario: 'intro',
    lessons: ['mapreduce', 'stragglers'],
    blocks: mapReduceCode,
    isExact: true,
    assumes: {
      faults:
        'Workers may crash, restart or lag. The master and a replica of each block survive. The input never changes, and tasks are deterministic.',
      network: 'Messages may be lost. A worker that cannot be reached counts as failed.',
      clocks: 'Only timeouts. A wrong one costs repeated work.',
    },
    guarantees:
      'A job that finishes has the same output as one machine without faults, however often its tasks were run. It finishes if the faults stop, and a worker is left.',
    checks: ['Right Result', 'One Result per Part', 'Jobs End'],
    why: mapReduceProof,
    source: 'Dean and Ghemawat, MapReduce (2004), §3.1, §3.3 and §3.6',
  },
  {
    id: 'spark',
    title: 'Spark lineage',
    keywords: ['RDD', 'resilient distributed datasets'],
    applies: ({ system }) => system === 'rdd',
    scenario: 'intro-spark',
    lessons: ['spark'],
    blocks: listing`
      # Running a job
      a transformation only records its parents and its function
      an action cuts the lineage into stages at each shuffle, and runs them
      for a partition: use the cache, or else compute it from its parents
      if shuffle files are lost: run the tasks that wrote them again
    `,
    assumes: {
      faults: 'Workers may crash. The input and the driver survive. Transformations are deterministic.',
      network: 'Messages may be lost. A worker that cannot be reached counts as failed.',
      clocks: 'Only timeouts. A wrong one costs repeated work.',
    },
    guarantees:
      'A job that finishes has the same result as without faults. Only missing partitions are computed again, and no intermediate data needs a replica.',
    checks: ['Right Result', 'Jobs End'],
    why: 'A dataset never changes, and its lineage says how each partition follows from its parents. So computing it again gives the same partition. With a narrow dependency that takes only the matching parent partitions. After a shuffle it takes the output of all of them, which is why shuffle files are kept.',
    source: 'Zaharia and others, Resilient Distributed Datasets (2012), §2, §4 and §5.1',
    breaks: [{ text: 'A transformation is not deterministic', scenario: 'dealt-again', mistake: 'dealAsTheyCome' }],
  },
  {
    id: 'storm',
    title: 'Storm’s acker',
    keywords: ['Storm', 'at-least-once', 'tuple tree', 'stream processing', 'Trident'],
    applies: ({ system }) => system === 'stream',
    scenario: 'intro-storm',
    lessons: ['acker', 'streams'],
    blocks: listing`
      # Spout, bolts and acker
      spout: emit a line with a random id, and tell the acker
      bolt: emit new tuples; then ack with my input’s id XOR their ids
      acker: XOR each ack into the line’s checksum; at 0, the line is done
      spout: if a line is not done in time, emit it again
    `,
    assumes: {
      faults: 'Workers may crash. The source can replay a line, and the store keeps its data.',
      network: 'Tuples and acks may be lost.',
      clocks: 'A timeout starts a replay. It must be longer than a line usually takes.',
    },
    guarantees:
      'Every word is counted at least once, unless random ids cancel out by chance. With transaction ids in the store, it is counted exactly once.',
    checks: ['No Word Forgotten', 'Counted Once', 'One Place per Word'],
    why: 'Each tuple’s id enters the checksum twice: when it is emitted, and when it is acked. As x XOR x = 0, the checksum is 0 when all are acked. With 64-bit ids, an earlier 0 is very unlikely. A replay may repeat counted words. A transaction id beside each count exposes them, if batches apply in order and replay unchanged.',
    source: 'Apache Storm, Guaranteeing Message Processing, and Trident State',
    breaks: [
      { text: 'A word is not anchored to its line', scenario: 'unanchored', mistake: 'unanchored' },
      { text: 'A word is acked before it is stored', scenario: 'ack-first', mistake: 'ackFirst' },
      { text: 'Ids have only 8 bits', scenario: 'short-ids', mistake: 'shortIds' },
    ],
  },
  {
    id: 'lambda',
    title: 'Lambda architecture',
    keywords: ['batch layer', 'speed layer'],
    applies: ({ system }) => system === 'lambda',
    scenario: 'intro-lambda',
    lessons: ['lambda'],
    blocks: listing`
      # The two layers
      append every event to the log
      batch layer: again and again, count the whole log up to its present end
      speed layer: count each new event at once
      answer = batch view + the speed view after the batch’s last offset
    `,
    assumes: {
      faults: 'Workers may crash, and code may have bugs. The log of events survives, and is only appended to.',
      network: 'Messages may be lost, so the speed layer may count an event twice.',
      clocks: 'None. The views are divided by log offset.',
    },
    guarantees:
      'An answer includes recent events, and may be wrong about those. Once a correct batch job has covered an event, it is counted exactly once.',
    checks: ['Each Event Once', 'Right Result'],
    why: 'The batch view is computed from the log alone, so it inherits no earlier error. It covers the log up to one offset, and the speed view counts only from there on. Each new batch view therefore replaces a part of the speed view, with all its errors.',
    source: 'Marz and Warren, Big Data (2015), chapter 1',
    breaks: [{ text: 'The views are divided by the clock', scenario: 'cut-by-clock', mistake: 'cutByClock' }],
  },
]
