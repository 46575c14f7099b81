import {
  type Event,
  formatDuration,
  instantAt,
  linesByType,
  listOf,
  plural,
  say,
  type Sentence,
  who,
  type World,
} from '../../../kit/index.ts'
import { PARENT } from '../protocol/batch/jobs.ts'
import { isWordCount } from '../protocol/batch/functions.ts'
import { isBatch, MASTER } from '../protocol/config.ts'
import { TICK } from '../protocol/master.ts'
import type { Message, Stage } from '../protocol/messages.ts'
import { corpusOf } from '../protocol/text/corpus.ts'
import { commonestFirst, totalOf } from '../protocol/text/words.ts'
import type { Action, Flow, Note, Outcome } from '../types.ts'
import { repairedWord } from '../view-model/log.ts'
import { masterOf, resultIn, workerOf } from '../view-model/states.ts'
import { WORD_ON_PILL } from '../view-model/view-types.ts'

export const taskName = ({ stage, part }: { stage: Stage; part: number }): string =>
  stage === 'reduce'
    ? `reducer ${part}`
    : stage === 'sort'
      ? 'the sort'
      : PARENT[stage] === undefined
        ? `${stage === 'half' ? 'map' : stage} ${part + 1}`
        : `${stage} task ${part}`

const RANKED = 6

/** The commonest words, and how many others there are. */
function ranking(world: World<Flow>): string {
  const rows = commonestFirst(resultIn(world))
  const listed = rows.slice(0, rows.length > RANKED ? RANKED - 1 : RANKED).map(([word, count]) => `${word} ${count}`)
  return listed.join(', ') + (rows.length > RANKED ? `, and ${rows.length - listed.length} others` : '')
}

/** The events by which free play follows an action. */
export type Fact =
  | Extract<Note, { type: 'moved' | 'replayed' }>
  | { type: 'workerLost'; worker: string }
  | { type: 'outputLost'; worker: string; isMastersFault: boolean }
  | { type: 'submitted' | 'jobDone' }
  | { type: 'viewLoaded'; lines: number; repaired: string | null }

function factOf(note: Note, world: World<Flow>): Fact | undefined {
  const { type } = note
  if (type === 'moved' || type === 'replayed') return note
  if (type === 'workerLost') return { type, worker: note.worker }
  if (type === 'outputLost') return { type, worker: note.worker, isMastersFault: isMastersFault(world, note.worker) }
  if (type === 'viewLoaded') return { type, lines: note.lines, repaired: repairedWord(world) ?? null }
  return type === 'submitted' || type === 'jobDone' ? { type } : undefined
}

/** A master that runs gives a silent worker up within a tick of the timeout. If it is later, it was itself not listening. */
function isMastersFault(world: World<Flow>, id: string): boolean {
  const peer = masterOf(world)?.peers.get(id)
  const isHealthy = world.status(id) === 'up' && workerOf(world, id)?.boot === peer?.boot && !world.isCut(id, MASTER)
  if (peer?.lost !== true || !isHealthy) return false
  return world.now > instantAt(world.clock(MASTER), peer.heardAt + world.config.lostAfter + 2 * TICK)
}

export function story(event: Event<Flow>, world: World<Flow>): Sentence | null {
  const id = 'process' in event ? (event.process ?? '') : ''
  if (event.type === 'completed') return say(`${who(id)} gets the answer: ${outcomeText(event.outcome).text}`, [id])
  if (event.type !== 'noted') return null
  const told = tellNote(id, event.note, world)
  const details = factOf(event.note, world)
  return told && details ? { ...told, details } : told
}

const tellNote = linesByType<Flow>({
  submitted: (id, { skipped, job, stages }) => {
    const skips = skipped > 0 ? `, and skips ${plural(skipped, 'map')} whose files still exist` : ''
    return `${id} starts job ${job} with ${plural(stages, 'stage')}${skips}`
  },
  started: (_, note) => {
    if (note.backup) return say(`${note.worker} runs a backup copy of ${taskName(note)}`, [note.worker])
    return note.again ? say(`${note.worker} runs ${taskName(note)} again`, [note.worker]) : null
  },
  read: (id, { holder, part, from }) => {
    if (holder !== undefined)
      return say(`${id} fetches partition ${part + 1} from the cache of ${holder}`, [id, holder])
    return from === 'network' ? `${id} reads block ${part + 1} over the network` : null
  },
  outputLost: (id, { worker, tasks }) =>
    say(
      `${id} writes off ${worker}’s disk, so its finished ${listOf(tasks.map(taskName), { max: 4 })} must run again`,
      [worker],
      'bad',
    ),
  workerLost: (id, { worker }) => say(`${id} has no heartbeat from ${worker} and gives it up`, [id, worker]),
  nodeDead: (id, { worker }) => say(`The name node declares ${worker} dead, and copies its blocks`, [id, worker]),
  jobDone: (id, { commonest, words, job, took }, world) => {
    if (!isBatch(world.config)) return null
    const list = commonest.length > 0 ? `: ${ranking(world)}` : ''
    const did = isWordCount(world.config) ? `counted ${plural(words, 'word')}` : 'finished'
    return say(`Job ${job} ${did} in ${formatDuration(took)}${list}`, [id], 'good')
  },
  taskFailed: (id, note) => {
    const cause = `${taskName(note)} ${FAILURES[note.stuck ?? 'exception']}`
    if (!note.failsJob) return say(`On ${note.worker}, ${cause}`, [note.worker], note.stuck ? 'bad' : 'plain')
    const last = note.stuck ? `. On ${note.worker}, it ${FAILURES[note.stuck]}` : ''
    return say(`The job fails, because ${taskName(note)} has failed ${plural(note.times, 'time')}${last}`, [id], 'bad')
  },
  writeFailed: (_, { part, worker, node }) =>
    say(`Reducer ${part} on ${worker} cannot store its output on ${node}, and leaves that node out`, [worker, node]),
  blockLost: (id, { block }) =>
    say(`The job fails, because the name node knows no replica of block ${block + 1}`, [id], 'bad'),
  blockMissing: (id, { block }) => say(`No live worker has block ${block + 1}, so the job waits for one`, [id], 'bad'),
  diskEmpty: (id) =>
    say(`${id} cannot start: the list of files and the assignments were on its wiped disk`, [id], 'bad'),
  written: (_, { part, pipeline }) => say(`The output of reducer ${part} is stored on ${listOf(pipeline)}`, pipeline),
  restarted: (id) => say(`The supervisor on ${id} restarts its worker process`, [id], 'good'),
  cleared: (id, { task }) => `On ${id}, count ${task} clears its memory`,
  moved: (_, { task, from, to }) => say(`Nimbus moves ${task} from ${from} to ${to}`, [from, to]),
  replayed: (id, { line, failed }) =>
    say(
      `Line ${line + 1} ${failed ? 'has a failed tuple' : 'was not fully acked in time'}, so the spout replays all its words`,
      [id],
      'bad',
    ),
  streamDone: (id, _note, world) => {
    if (world.config.system === 'lambda') return null
    const counts = resultIn(world)
    const truth = totalOf(corpusOf(world).truth)
    const text = `Counted ${totalOf(counts)} words, and the text has ${truth}: ${ranking(world)}`
    return say(text, [id], totalOf(counts) === truth ? 'good' : 'bad')
  },
  viewLoaded: (id, { lines }, world) =>
    say(`A new batch view covers ${plural(lines, 'line')}: ${ranking(world)}`, [id], 'good'),
  default: null,
})

const FAILURES = {
  exception: 'throws an exception',
  fetch: 'gives up after too many failed fetches',
  read: 'gives up, because no replica of its block answers',
  silence: 'is given up, because the worker does not confirm that it runs',
}

export function actionText(action: Action, id: string): string {
  if (action.type === 'run') return `ran ${action.program}`
  if (action.type === 'throttle')
    return action.factor === 1 ? `restored the speed of ${id}` : `made ${id} ${action.factor} times slower`
  if (action.type === 'replay') return 'let the oldest open line time out'
  if (action.type === 'clear') return 'ordered all count tasks to clear'
  return action.type === 'killWorker' ? `crashed the worker process on ${id}` : `made ${id} fail its next tuple`
}

export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'open' } {
  if (outcome.type === 'unknown') return { text: 'unknown', verdict: 'open' }
  const { count, exact, of, recent, done } = outcome
  if (done !== undefined)
    return { text: `${count} (after ${done} of ${of} lines, not known to be exact)`, verdict: 'ok' }
  if (recent !== undefined && (recent > 0 || exact < of))
    return {
      text: `${count} (${count - recent} from the batch view of ${plural(exact, 'line')}, and ${recent} from the speed view)`,
      verdict: 'ok',
    }
  return { text: exact === of ? String(count) : `${count} (exact for ${exact} of ${of} lines)`, verdict: 'ok' }
}

/** Names the tasks or the data of a message. */
export function label(message: Message): string {
  if (message.type === 'Line') return `to split ${message.task}`
  if (message.type === 'Word') return `split ${message.source} to count ${message.task}, line ${message.line + 1}`
  if (message.type === 'Add') return `count ${message.task} to the store`
  if (message.type === 'Ack') return `ack by ${message.by}`
  if (message.type !== 'Part' || message.file === null) return message.type
  return `${message.file.split(' ')[0]} output to task ${message.part}`
}

/** One of the pairs stands for the bundle: the commonest long word. */
export function sampleOf({ rows }: Extract<Message, { type: 'Part' }>) {
  const [row = rows[0]] = commonestFirst(rows.filter(([word]) => word.length > 3))
  return row && { word: row[0].slice(0, 12), count: row[1] }
}

export function payload(message: Message): string | null {
  if (message.type === 'Line') return `line ${message.line + 1}`
  if (message.type === 'Word' || message.type === 'Add') return message.word.slice(0, WORD_ON_PILL)
  if (message.type !== 'Part') return null
  const row = sampleOf(message)
  return row === undefined ? null : `${row.word}, ${row.count}${message.rows.length > 1 ? ' …' : ''}`
}

export const requestWords = ({ word }: Flow['operation'], outcome: Outcome | undefined) => ({
  request: `query for “${word}”`,
  success: outcome?.type === 'answer' ? `gets the count ${outcome.count}` : 'is answered',
  wrong: outcome?.type === 'answer' ? `gets the wrong count ${outcome.count}` : 'gets a wrong count',
})
