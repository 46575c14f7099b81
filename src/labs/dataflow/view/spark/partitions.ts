import { sum } from 'd3'
import { hueColor } from '../../../../ui/index.ts'
import type { FlowView, Pair, Tally, TaskView } from '../../view-model/view-types.ts'
import { followsShuffle, type Step, STEPS } from './layout.ts'

export interface Partition {
  /** `stored` is a block in HDFS, and `passed` was computed but not kept. */
  state: 'waiting' | 'stored' | 'running' | 'passed' | 'done' | 'lost'
  worker: string | null
  /** It was lost, and this job computes it again. */
  isAgain: boolean
  /** Its contents, from the longest wording to the shortest. */
  text: readonly string[]
  /** The running workers that have a stored block. */
  copies?: number
}

/** The theme has seven colours besides grey, so further workers get mixtures. */
export function workerColor(id: string | null): string {
  const n = Number(id?.slice(1) ?? 0)
  return n < 8 ? hueColor(n) : `color-mix(in oklch, ${hueColor(n - 7)}, ${hueColor(n - 3)})`
}

/** The tasks that read the blocks. */
export const firstTasks = ({ tasks, job }: FlowView): TaskView[] =>
  tasks.filter(({ stage }) => stage === (job?.program === 'count' ? 'count' : job?.program === 'join' ? 'half' : 'map'))

/** A later job has computed it, although an earlier one had. */
export const isRedone = ({ job }: FlowView, { runs, lostOn, stage, state }: TaskView): boolean =>
  state !== 'lost' && runs > 0 && (lostOn !== null || (stage === 'map' && (job?.id ?? 0) > 1))

const EMPTY: Partition = { state: 'waiting', worker: null, isAgain: false, text: [] }

export function partitionsOf(view: FlowView, step: Step): Partition[] {
  const tasks = followsShuffle(step) ? view.tasks.filter(({ stage }) => stage === step) : firstTasks(view)
  const count = followsShuffle(step) ? (step === 'sort' ? 1 : view.reducers) : view.blocks.length
  return Array.from({ length: count }, (_, part): Partition => {
    const task = tasks[part]
    if (step === 'lines') return blockOf(view, part, task)
    if (task === undefined || task.state === 'waiting') return EMPTY
    const { words = [], hasMore = false } = view.blocks[part] ?? {}
    const { state, worker } = task
    const isAgain = isRedone(view, task)
    // The last stage's rows go to the client, and no worker keeps them.
    const isPassed = state === 'done' && step === STEPS[view.job?.program ?? 'collect'].at(-2)
    const isGone = view.machines.some(({ id, status }) => id === worker && status === 'down')
    if (isPassed && followsShuffle(step) && (isGone || firstTasks(view).some((one) => one.state === 'lost')))
      return EMPTY
    const isWords = step === 'words'
    const text = isWords
      ? listed(words, hasMore)
      : listed(task.pairs.map(pairText), sum(task.sizes) > task.pairs.length)
    const cacher = isWords ? view.machines.find(({ cached }) => cached.includes(part))?.id : undefined
    if (cacher !== undefined) return { state: 'done', worker: cacher, isAgain, text }
    if (state !== 'done') return { state, worker, isAgain, text: [] }
    return { state: isWords || isPassed ? 'passed' : state, worker, isAgain, text }
  })
}

/** The partitions as the workers have them after a job: without the contents that only passed through. */
export function keptOf(view: FlowView, step: Step): Partition[] {
  const isKept = step === 'words' ? view.cache : step !== STEPS[view.job?.program ?? 'collect'].at(-2)
  return partitionsOf(view, step).map((one) =>
    isKept || one.state === 'running' ? one : { ...EMPTY, text: ['not kept'] },
  )
}

function blockOf(view: FlowView, part: number, task: TaskView | undefined): Partition {
  const isAgain = task !== undefined && (isRedone(view, task) || task.state === 'lost')
  const text = [view.blocks[part]?.text ?? '', `block ${part + 1}`, `${part + 1}`]
  const copies = view.machines.filter(({ status, blocks }) => status !== 'down' && blocks.includes(part)).length
  return { state: 'stored', worker: null, isAgain, text, copies }
}

/** The commonest words that fit, partition by partition unless the program sorts them. */
export function collected(tallies: readonly Tally[], most: number, isSorted: boolean): Tally[] {
  const commonest = tallies
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count - a.count)
    .slice(0, most)
  return isSorted ? commonest : commonest.toSorted((a, b) => a.task - b.task)
}

const pairText = ({ word, count }: Pair): string => `${word}\u00A0${count}`

/** All items, or as many first ones as fit. */
const listed = (items: readonly string[], hasMore: boolean): string[] =>
  items.map((_, i) => `${items.slice(0, items.length - i).join(', ')}${i > 0 || hasMore ? '\u00A0…' : ''}`)
