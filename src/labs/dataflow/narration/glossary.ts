import { glossaryOf } from '../../../kit/index.ts'

export const glossary = glossaryOf({
  HDFS: {
    says: 'Hadoop’s file system. It cuts a file into blocks and stores each on three machines.',
    source: 'HDFS Architecture',
  },
  block: {
    forms: ['blocks'],
    says: 'A piece of a file, 128 MB in HDFS and up to six lines here.',
    source: 'HDFS Architecture',
  },
  'map task': {
    forms: ['map tasks', 'maps'],
    says: 'Turns one block into key-value pairs, and writes them to its worker’s own disk.',
    source: 'Dean & Ghemawat 2004',
  },
  reducer: {
    forms: ['reducers'],
    says: 'A task that fetches all pairs of its keys and combines them.',
    source: 'Dean & Ghemawat 2004',
  },
  shuffle: {
    says: 'The step in which each reducer fetches its part of every map’s output.',
    source: 'Dean & Ghemawat 2004',
  },
  combiner: {
    says: 'Adds up a map task’s own pairs, so that fewer cross the network.',
    source: 'Dean & Ghemawat 2004',
  },
  locality: {
    says: 'Running a task on a machine that already stores its input.',
    source: 'Dean & Ghemawat 2004',
  },
  straggler: {
    forms: ['stragglers'],
    says: 'A slow task that delays the whole job.',
    source: 'Dean & Ghemawat 2004',
  },
  'backup task': {
    forms: ['backup tasks'],
    says: 'A second copy of a running task. The first to finish wins.',
    source: 'Dean & Ghemawat 2004',
  },
  RDD: {
    forms: ['RDDs'],
    says: 'Resilient distributed dataset: a partitioned collection that knows how it was computed.',
    source: 'Zaharia et al. 2012',
  },
  lineage: {
    says: 'The chain of transformations that made an RDD. Spark repeats it for lost partitions.',
    source: 'Zaharia et al. 2012',
  },
  transformation: {
    forms: ['transformations'],
    says: 'Describes a new RDD without computing it.',
    source: 'Zaharia et al. 2012',
  },
  action: {
    forms: ['actions'],
    says: 'Asks for a result, and so starts a Spark job.',
    source: 'Zaharia et al. 2012',
  },
  stage: {
    forms: ['stages'],
    says: 'The transformations between two shuffles. They run as one task per partition.',
    source: 'Zaharia et al. 2012',
  },
  spout: {
    says: 'The source of a stream. It keeps each tuple until it is fully processed.',
    source: 'Storm’s documentation',
  },
  bolt: {
    forms: ['bolts'],
    says: 'A step of a stream that takes tuples and may emit new ones.',
    source: 'Storm’s documentation',
  },
  tuple: {
    forms: ['tuples'],
    says: 'One record of a stream, such as a line or a word.',
    source: 'Storm’s documentation',
  },
  grouping: {
    forms: ['groupings'],
    says: 'Chooses the task for a tuple: any (shuffle), by key (fields), one (global) or every task (all).',
    source: 'Storm’s documentation',
  },
  acker: {
    says: 'Keeps the XOR of all ids emitted and acked for a line. At 0, the line is done.',
    source: 'Storm’s documentation',
  },
  'at least once': {
    says: 'Every record has an effect, but a replay may repeat it.',
    source: 'Storm’s documentation',
  },
  'exactly once': {
    says: 'A replay has no second effect, because each value is stored with its last transaction id.',
    source: 'Storm’s documentation',
  },
  'batch view': {
    says: 'A result computed from the whole log up to an offset. It is exact but old.',
    source: 'Marz & Warren 2015',
  },
  'speed view': {
    says: 'A result for the events after the batch view. It is fresh but may be wrong.',
    source: 'Marz & Warren 2015',
  },
})
