import { plural, seconds } from '../../../../kit/index.ts'
import { type Box, Card, clamp, Label, StagePart, type Wordings } from '../../../../ui/index.ts'
import { isStillCounting, missingIn } from '../../view-model/still-counting.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { HeadedCard, Tokens } from '../parts/marks.tsx'
import { COLORS, type Drawn } from './layout.ts'

/** Batch view + speed view = answer. */
export function Layers({ view, layout: { batch, speed, sum } }: Drawn) {
  const sign = { y: batch.y + batch.height / 2 + 3, size: clamp(batch.width / 10, 18, 36), weight: 640 }
  return (
    <>
      <StagePart name="batch">
        <Layer view={view} box={batch} layer="batch" note={batchNote(view)} />
      </StagePart>
      <StagePart name="speed">
        <Layer view={view} box={speed} layer="speed" note={speedNote(view)} />
      </StagePart>
      <StagePart name="answer">
        <Label text="+" x={(batch.x + batch.width + speed.x) / 2} {...sign} />
        {sum.y === speed.y && <Label text="=" x={(speed.x + speed.width + sum.x) / 2} {...sign} />}
        <Sum view={view} box={sum} />
      </StagePart>
    </>
  )
}

const behind = (lines: number): string => (lines > 0 ? `${plural(lines, 'line')} behind` : 'up to date')

function batchNote({ lambda, job }: FlowView): Wordings {
  const age = behind(lambda.appended - lambda.batchLines)
  if (job === null) return age
  const time = `${Math.round(job.age / seconds(1))} s`
  if (job.done && !job.failed && job.lines > lambda.batchLines) return [`${age}; the new view is not stored yet`, age]
  if (job.done && lambda.error !== 0) return [`${age}; the next run recounts from line 1`, age]
  if (job.done) return [`${age}; the job ${job.failed ? 'failed' : `took ${time}`}`, age]
  return [`recounting lines 1–${job.lines}, for ${time} so far`, `recounting 1–${job.lines}`]
}

function speedNote({ lambda, log }: FlowView): string {
  const open = log.filter(({ isOpen }) => isOpen).length
  return open > 0 ? `${plural(open, 'line')} not done` : behind(lambda.appended - lambda.begun)
}

/** How far the count of these lines is too high. Words on their way are not missing. */
const surplusIn = (lines: FlowView['log']): number =>
  lines.reduce((sum, { count, truth }) => sum + Math.max(0, count - truth), -missingIn(lines))

function Layer({ view, box, layer, note }: { view: FlowView; box: Box; layer: 'batch' | 'speed'; note: Wordings }) {
  const { followed, lambda, log, keepCapitals } = view
  const { x, y, width, height } = box
  const lines = log.filter((line) => line.layer === layer)
  const count = layer === 'batch' ? lambda.batch : followed.count - lambda.batch
  const range = [...new Set([lines[0]?.number, lines.at(-1)?.number])].join('–')
  const name = layer === 'batch' ? 'Batch' : 'Speed'
  const head = clamp(height * 0.26, 22, 34)
  const color = COLORS[layer]
  const middle = y + height / 2 + 3
  const size = clamp(height * 0.3, 20, 40)
  const title = { y: y + head / 2, color: 'var(--on-strong)' }
  const heading = keepCapitals ? [`${name} view: buggy code`, `${name}: bug`] : `${name} view`
  const extent = lines.length === 0 ? 'empty' : [`${lines.length > 1 ? 'lines' : 'line'} ${range}`, range]
  const most = Math.max(5, lambda.batchTruth, Math.max(followed.count, followed.truth) - lambda.batch)
  const bar = { x: x + 10, y: middle - size * 0.4, width: width - 2 * size - 20, height: size * 0.8 }
  return (
    <>
      <HeadedCard {...{ box, head }} rx={10} color={keepCapitals ? 'var(--fault)' : color} />
      <Label
        {...title}
        x={x + 10}
        width={width * 0.54}
        size={width > 200 ? 18 : 14}
        text={heading}
        anchor="start"
        weight={700}
      />
      <Label {...title} text={extent} x={x + width - 8} anchor="end" width={width * 0.46 - 20} />
      <Tokens tally={{ count, truth: count - surplusIn(lines) }} box={bar} {...{ color, most }} isFinal />
      <Label
        text={`${count}`}
        x={x + width - 12}
        y={middle}
        width={2 * size}
        size={size}
        color={color}
        anchor="end"
        weight={700}
      />
      <Label text={note} x={x + 10} y={y + height - head / 2} anchor="start" width={width - 16} color="var(--dim)" />
    </>
  )
}

function verdictOf(view: FlowView): { text: Wordings; color: string } {
  const { lambda, followed } = view
  const { count, truth } = followed
  const soFar = [`✓ right up to line ${lambda.begun}`, `✓ to line ${lambda.begun}`]
  if (count === truth) return { text: lambda.appended > lambda.begun ? soFar : '✓ right', color: 'var(--ok)' }
  if (isStillCounting(view)) return { text: 'still counting', color: 'var(--dim)' }
  return {
    text: [`⚠\uFE0E too ${count > truth ? 'high' : 'low'}: should be ${truth}`, `⚠\uFE0E should be ${truth}`],
    color: 'var(--warn)',
  }
}

function Sum({ view, box }: { view: FlowView; box: Box }) {
  const { word, count } = view.followed
  const isMute = view.machines.some(({ id, status }) => id === 's1' && status !== 'up')
  const verdict = isMute ? { text: ['no store, no answer', 'no answer'], color: 'var(--fault)' } : verdictOf(view)
  const answer = { text: isMute ? '?' : `${count}`, size: clamp(box.height * 0.36, 22, 52), color: verdict.color }
  const line = { x: box.x + box.width / 2, width: box.width - 12, size: box.height > 90 ? 18 : 14, weight: 700 }
  return (
    <g data-word={word}>
      <Card {...box} rx={10} />
      <Label {...line} text={[`Answer for “${word}”`, `“${word}”`]} y={box.y + box.height * 0.17} />
      <Label {...line} {...answer} y={box.y + box.height * 0.51} />
      <Label {...line} {...verdict} y={box.y + box.height * 0.84} />
    </g>
  )
}
