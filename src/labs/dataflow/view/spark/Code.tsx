import { Label, middleOf } from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { partitionsOf } from './partitions.ts'
import { followsShuffle, type SparkLayout, type Step } from './layout.ts'
import { BRIGHT_CHALK, CHALK } from '../parts/marks.tsx'

const LINES: Record<Step, { code: string; meaning: string }> = {
  lines: { code: 'lines = textFile("text")', meaning: 'Read the text from HDFS' },
  words: { code: 'words = lines.flatMap(split)', meaning: 'Split it into words' },
  map: { code: 'pairs = words.map(w => (w, 1))', meaning: 'Pair each word with 1' },
  half: { code: 'a, b = the pairs of each half', meaning: 'Pair each word with 1' },
  reduce: { code: 'sums = pairs.reduceByKey(sum)', meaning: 'Add up the pairs' },
  sort: { code: 'sums = sums.sortBy(count)', meaning: 'Sort the sums' },
  deal: { code: 'sums = pairs.reduceByKey(sum)', meaning: 'Add up the pairs' },
  gather: { code: 'sums = sums.repartition(3)', meaning: 'Deal the sums out again' },
  join: { code: 'sums = a.join(b)', meaning: 'Join the two halves' },
  count: { code: 'words.count()', meaning: 'Count the words' },
  result: { code: 'sums.collect()', meaning: 'Fetch the result' },
}

/** Each line of the program, under its meaning if there is room. */
export function Code({ view, layout: { rows, program } }: { view: FlowView; layout: SparkLayout }) {
  const isNeeded = (step: Step) =>
    !followsShuffle(step) && step !== 'result' && partitionsOf(view, step).some(({ state }) => state === 'lost')
  return rows.map(({ step, code }) => {
    const { y } = middleOf(code)
    const hasMeaning = code.height > 29
    const line = { x: code.x, anchor: 'start' } as const
    const chalk = program ? (isNeeded(step) ? BRIGHT_CHALK : CHALK) : undefined
    const font = { className: program ? 'mono' : 'mono df-halo', size: code.width > 280 ? 14 : 13, weight: 500 }
    const look = hasMeaning ? { y: y + 13, color: program ? '#c3dbd0' : 'var(--dim)' } : { y, color: chalk }
    return (
      <g key={step}>
        {hasMeaning && <Label text={LINES[step].meaning} {...line} y={y - 7} size={17} weight={640} color={chalk} />}
        <Label text={codeOf(step, view)} {...line} {...font} {...look} />
      </g>
    )
  })
}

function codeOf(step: Step, { cache, job }: FlowView): string {
  if (step === 'result' && job?.program === 'count') return LINES.count.code
  return step === 'words' && cache ? 'words = lines.flatMap(…).cache' : LINES[step].code
}
