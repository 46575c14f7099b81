import type { ReactNode } from 'react'
import { plural, seconds } from '../../../../kit/index.ts'
import { type Box, clamp, Label, StagePart, useIsFreePlay } from '../../../../ui/index.ts'
import type { FlowView, Tally } from '../../view-model/view-types.ts'
import { Robot } from '../parts/Cast.tsx'
import { Plank, Tokens, verdictOf } from '../parts/marks.tsx'
import { benchOf } from './layout.ts'
import { BATCH, type Drawn, SPEED } from './rows.ts'

const linesText = (from: number, to: number): string =>
  to < from ? 'no lines' : to === from ? `line ${to}` : `lines ${from}–${to}`

/** How far each view is behind the log, from the longest wording to the shortest. */
function agesOf({ lambda, job, line }: FlowView, isFreePlay: boolean) {
  const behind = (lines: number) =>
    lambda.appended > lines ? `${plural(lambda.appended - lines, 'line')} behind` : 'up to date'
  const time = `${Math.round((job?.age ?? 0) / seconds(1))} s`
  const clock = job === null ? [] : [`; the job ${job.done ? 'took' : 'has run for'} ${time}`, `; job: ${time}`]
  const open = isFreePlay ? `line ${line?.number} is not done` : `counting line ${line?.number}`
  return {
    batch: [...clock, ''].map((words) => behind(lambda.batchLines) + words),
    speed: [line?.isOpen && lambda.appended <= lambda.sent ? open : behind(lambda.sent)],
  }
}

export function Layers({ view, layout: { batch, speed } }: Drawn) {
  const { followed, lambda, job, machines, tasks, keepCapitals } = view
  const recent = { count: followed.count - lambda.batch, truth: followed.truth - lambda.batchTruth }
  const most = Math.max(5, followed.count, followed.truth)
  const ages = agesOf(view, useIsFreePlay())
  const isBusy = (id: string) => tasks.some(({ worker, state }) => worker === id && state === 'running')
  const note =
    job?.done === false
      ? ['recounting', 're-'].map((verb) => `${verb} 1–${job.lines} …`)
      : linesText(1, lambda.batchLines)
  return (
    <>
      <StagePart name="batch">
        <Layer
          box={batch}
          name="Batch"
          isBuggy={keepCapitals}
          note={note}
          age={ages.batch}
          color={BATCH}
          most={most}
          tally={{ count: lambda.batch, truth: lambda.batchTruth }}
          isFinal
        >
          {machines.map(
            ({ id, rack }) =>
              (rack !== null || id === 'm1') && (
                <Robot key={id} view={view} id={id} face={isBusy(id) ? 'calling' : 'calm'} />
              ),
          )}
        </Layer>
      </StagePart>
      <StagePart name="speed">
        <Layer
          box={speed}
          name="Speed"
          isBuggy={keepCapitals}
          note={linesText(lambda.batchLines + 1, lambda.sent)}
          age={ages.speed}
          color={SPEED}
          most={most}
          tally={recent}
          isFinal={keepCapitals && view.line?.isOpen === false}
        >
          <Counter view={view} bench={benchOf(speed)} />
        </Layer>
      </StagePart>
    </>
  )
}

/** The worker that counts the followed word. */
function Counter({ view, bench }: { view: FlowView; bench: Box }) {
  const isFreePlay = useIsFreePlay()
  const [counter = '', r] = [view.hosts[`count ${view.followed.task}`], bench.height * 0.39]
  return (
    <>
      <Robot view={view} id={counter} isRepeat at={{ x: bench.x + r + 8, y: bench.y + bench.height - r - 2, r }} />
      <Label
        text={
          isFreePlay
            ? [`${counter} works in both layers`, 'in both layers', 'in both']
            : ['counts line by line', 'line by line']
        }
        x={bench.x + 2 * r + 18}
        y={bench.y + bench.height - r}
        anchor="start"
        size={14}
        width={bench.width - 2 * r - 20}
        color="var(--dim)"
      />
    </>
  )
}

/** A room under a roof of this colour. */
function House({ box: { x, y, width, height }, color }: { box: Box; color: string }) {
  const eaves = width > 220 ? 10 : 2
  return (
    <>
      <rect {...{ x, y, width, height }} fill="var(--scene-wall)" stroke="var(--scene-wood)" strokeWidth={2} />
      <path d={`M${x} ${y - 1}h${width}l${eaves} 29H${x - eaves}z`} fill={color} />
      <Plank x={x - 2} y={y + height - 6} width={width + 4} />
    </>
  )
}

interface LayerProps {
  box: Box
  name: string
  note: string | readonly string[]
  /** How far the view is behind the log. */
  age: readonly string[]
  color: string
  tally: Pick<Tally, 'count' | 'truth'>
  most: number
  isFinal: boolean
  isBuggy: boolean
  children: ReactNode
}

function Layer({ box, name, note, age, color, tally, most, isFinal, isBuggy, children }: LayerProps) {
  const [top, bottom] = [box.y + 48, benchOf(box).y]
  const [middle, height] = [(top + bottom) / 2, clamp(bottom - top - 6, 10, 38)]
  const isWrong = tally.count > tally.truth || (isFinal && tally.count < tally.truth)
  const isWide = box.width > 220
  const numbers = isWide ? 96 : 62
  return (
    <g data-layer={name.toLowerCase()}>
      <House box={box} color={isBuggy ? 'var(--bad)' : color} />
      <Label
        text={isBuggy && box.width > 290 ? `${name}: buggy code` : isWide ? `${name} view` : name}
        x={box.x + 10}
        y={box.y + 14}
        anchor="start"
        size={isWide ? 18 : 15}
        weight={700}
        color="var(--on-strong)"
      />
      <Label
        text={note}
        x={box.x + box.width - 10}
        y={box.y + 14}
        anchor="end"
        width={box.width - (isBuggy && box.width > 290 ? 196 : isWide ? 120 : 62)}
        color="var(--on-strong)"
      />
      <Label
        text={age}
        x={box.x + 8}
        y={box.y + 40}
        anchor="start"
        width={box.width - 12}
        size={isWide ? 16 : 14}
        weight={600}
      />
      <Tokens
        {...{ tally, color, most, isFinal }}
        box={{ x: box.x + 8, y: middle - height / 2, width: box.width - numbers - 22, height }}
      />
      <Label
        text={isWrong ? verdictOf(tally, true).text : `${tally.count}`}
        x={box.x + box.width - 10}
        y={middle}
        anchor="end"
        size={24}
        width={numbers}
        weight={700}
        color={isWrong ? 'var(--warn)' : color}
      />
      {children}
    </g>
  )
}
