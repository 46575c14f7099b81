import { listOf, monitor, type Monitor, type World } from '../../../kit/index.ts'
import { isWordCount } from '../protocol/batch/functions.ts'
import { OUTPUT, rackOf } from '../protocol/batch/hdfs.ts'
import { resultOf, tasksOf } from '../protocol/batch/jobs.ts'
import { firstHalf } from '../protocol/batch/operators.ts'
import { type Config, hasJobs, hasStream, stateOf, STORE } from '../protocol/config.ts'
import { corpusOf, trueCount, wordsBetween } from '../protocol/text/corpus.ts'
import { addUp, pairsOf, totalOf } from '../protocol/text/words.ts'
import type { Flow, Note } from '../types.ts'
import { expectedIn, masterOf, storeOf } from '../view-model/states.ts'
import { rightAnswers } from './right-answers.ts'

type Memory = Map<string | number, number>
type Check = (note: Note, memory: Memory, world: World<Flow>) => string | null

const applies = new Map<string, (config: Config) => boolean>([[rightAnswers.name, hasStream]])
export const watches = (name: string, config: Config): boolean => applies.get(name)?.(config) ?? true

/** `forgetsWith` is a process whose restart empties the monitor's memory. */
function watch(
  name: string,
  says: string,
  when: (config: Config) => boolean,
  check: Check,
  forgetsWith?: string,
): Monitor<Flow> {
  applies.set(name, when)
  return monitor<Flow, Memory>({
    name,
    says,
    source: 'this lab',
    on: forgetsWith === undefined ? ['noted'] : ['noted', 'started'],
    begin: () => new Map(),
    watch(memory, event, world) {
      if (event.type === 'started' && event.process === forgetsWith) memory.clear()
      if (event.type !== 'noted' || !when(world.config)) return null
      const text = check(event.note, memory, world)
      return text === null ? null : { text, nodes: [event.process] }
    },
  })
}

function bump(memory: Memory, key: string | number, by = 1): number {
  memory.set(key, (memory.get(key) ?? 0) + by)
  return memory.get(key) ?? 0
}

const rightResult: Check = (note, _memory, world) => {
  const job = masterOf(world)?.job
  if (note.type !== 'jobDone' || !job) return null
  const corpus = corpusOf(world)
  const truth = isWordCount(world.config)
    ? addUp(pairsOf(wordsBetween(corpus, 0, job.lines, job.keepCapitals)))
    : new Map(expectedIn(world).truth)
  if (job.program === 'count')
    return note.words === totalOf(truth)
      ? null
      : `The job counts ${note.words} words, but the text has ${totalOf(truth)}`
  if (job.program === 'join') {
    const middle = firstHalf(corpus.blocks) * corpus.linesPerBlock
    for (const [word, count] of truth) if ([0, count].includes(trueCount(corpus, word, middle))) truth.delete(word)
  }
  const rows = resultOf(job)
  const wrong = rows.find(([word, count]) => truth.get(word) !== count)
  if (wrong !== undefined)
    return `The job counts “${wrong[0]}” as ${wrong[1]}, but the true count is ${truth.get(wrong[0]) ?? 0}`
  const found = new Set(rows.map(([word]) => word)).size
  if (found === truth.size && found === rows.length) return null
  return `The result lacks ${truth.size - found} of ${truth.size} words, and repeats ${rows.length - found}`
}

const oneResult: Check = (note, memory) => {
  if (note.type === 'submitted') memory.clear()
  return note.type === 'committed' && bump(memory, note.part) > 1
    ? `Two attempts wrote the output of reducer ${note.part}`
    : null
}

/** Counts failed fetches by worker until its maps run again, and by map until a task commits or gives up. */
const jobsEnd: Check = (note, memory, world) => {
  if (note.type === 'outputLost') memory.delete(note.worker)
  if (note.type === 'submitted') memory.clear()
  if (note.type === 'committed' || note.type === 'taskFailed')
    for (const key of memory.keys()) if (typeof key === 'number') memory.delete(key)
  if (note.type !== 'pullFailed') return null
  if (bump(memory, note.holder) === 8)
    return `Reducers failed 8 times to fetch from ${note.holder}, and no map runs again`
  // Each reducer, and each backup of one, may fail once for every map before it gives up.
  const { reducers, backup } = world.config
  const job = masterOf(world)?.job
  const limit = Math.max(20, (job ? tasksOf(job, note.stage).length : 0) * reducers * (backup === 'off' ? 1 : 2))
  return bump(memory, note.part) === limit && memory.get(note.holder) === 1
    ? `The same output was computed ${limit} times and could not be fetched, and no reducer gives up`
    : null
}

const copiesApart: Check = (note, _memory, world) => {
  if (note.type !== 'copyOrdered' || note.holders.length < 2) return null
  const racks = (ids: readonly string[]) => new Set(ids.map((id) => rackOf(id, world.ids('server')))).size
  const isTogether = racks([...note.holders, note.to]) === 1 && racks(note.live) === 2
  return isTogether
    ? `All replicas of ${note.block < OUTPUT ? `block ${note.block + 1}` : 'an output block'} will be on one rack`
    : null
}

/** Takes a tuple off its line's open count. A duplicate does not make up for another word. */
function tickOff({ root, word, line }: Extract<Note, { type: 'counted' }>, open: Memory, world: World<Flow>): void {
  const [words = [], lower] = [corpusOf(world).words[line], word.toLowerCase()]
  const times = words.filter((one) => one === lower).length
  const tuples = stateOf(world.config) === 'txid' ? 1 : times
  if ((times > 0 && bump(open, `${root} ${lower}`) > tuples) || bump(open, root, -1) > 0) return
  open.delete(root)
  for (const one of words) open.delete(`${root} ${one}`)
}

const noWordForgotten: Check = (note, open, world) => {
  if (note.type === 'split' && !open.has(note.root)) open.set(note.root, note.tuples)
  if (note.type === 'counted' && open.has(note.root)) tickOff(note, open, world)
  if (open.size > 2000) open.delete(open.keys().next().value ?? 0)
  if (note.type !== 'treeDone' || !open.has(note.root)) return null
  return `The acker reports a line as done, but ${open.get(note.root)} of its words are not counted`
}

const onePlace: Check = (note, places) => {
  if (note.type !== 'counted') return null
  const first = places.get(note.word) ?? note.task
  places.set(note.word, first)
  return first === note.task ? null : `“${note.word}” is counted by count ${first} and by count ${note.task}`
}

const countedOnce: Check = (note, furthest, world) => {
  if (note.type !== 'counted') return null
  const lines = Math.max(note.line + 1, furthest.get('line') ?? 0)
  furthest.set('line', lines)
  const truth = trueCount(corpusOf(world), note.word, lines)
  return note.count > truth
    ? `“${note.word}” is counted ${note.count} times, but has occurred only ${truth} times`
    : null
}

/** Remembers how many words of each line the speed view has taken since the store started. */
const eachEventOnce: Check = (note, taken, world) => {
  if (note.type === 'counted') bump(taken, note.line)
  if (note.type !== 'viewLoaded') return null
  const kept: Memory = new Map()
  for (const { line, count } of storeOf(world).recent.values()) {
    if (line < note.lines) return `Line ${line + 1} is in the batch view and in the speed view`
    bump(kept, line, count)
  }
  const missing = corpusOf(world).words.flatMap(({ length }, line) =>
    line >= note.lines && (kept.get(line) ?? 0) < Math.min(length, taken.get(line) ?? 0) ? [String(line + 1)] : [],
  )
  if (missing.length === 0) return null
  const lines = `${missing.length === 1 ? 'line' : 'lines'} ${listOf(missing, { max: 6 })}`
  return `Words of ${lines} are in neither the batch view nor the speed view`
}

export const monitors = [
  watch('Right Result', 'A finished job has the counts that one machine would find.', hasJobs, rightResult),
  watch('One Result per Part', 'Only one attempt commits each part of the output.', hasJobs, oneResult),
  watch('Jobs End', 'Reducers do not wait forever for output that is lost or out of reach.', hasJobs, jobsEnd),
  watch('Copies Apart', 'A new replica leaves its block on two racks, if both are alive.', hasJobs, copiesApart),
  watch('No Word Forgotten', 'When a line is reported done, all its words are counted.', hasStream, noWordForgotten),
  watch('One Place per Word', 'A word always goes to the same count task.', hasStream, onePlace),
  watch(
    'Counted Once',
    'With transaction ids, no count is too high.',
    (config) => stateOf(config) === 'txid',
    countedOnce,
  ),
  rightAnswers,
  watch(
    'Each Event Once',
    'A counted event is in the batch view or in the speed view, and never in both.',
    ({ system }) => system === 'lambda',
    eachEventOnce,
    STORE,
  ),
]
