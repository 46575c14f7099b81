import { max } from 'd3'
import { type CSSProperties, useMemo, useRef } from 'react'
import { byGravity, failuresIn, hasStarted } from '../../../../features/survey/failures.ts'
import type { PlannedRow } from '../../../../features/survey/plan.ts'
import { type RowSummary, summarize } from '../../../../features/survey/summary.ts'
import type { Dot, Question } from '../../../../features/survey/survey.ts'
import { amountText, figureText, resultText } from '../../../../features/survey/words.ts'
import { Menu, MenuItem } from '../../../../ui/controls/Menu.tsx'
import { useMenuButton } from '../../../../ui/controls/MenuButton.tsx'
import { Popover } from '../../../../ui/controls/Popover.tsx'
import { useSize } from '../../../../ui/use-size.ts'
import { useScale } from '../../../frame/controls/use-shown.ts'
import { RowButton } from '../RowEditor.tsx'
import type { Chart } from '../session.ts'
import type { Own } from '../use-own.ts'
import { watch } from '../watch.ts'
import { type Axis, bandLayout, piledLayout } from './layout.ts'
import { Legend, Quorums } from './marks.tsx'
import { MedianMark, Plot } from './Plot.tsx'
import './chart.css'

/** A row for each setting, and a dot for each run. */
export function DotChart({ chart, dots, own }: { chart: Chart; dots: readonly (readonly Dot[])[]; own: Own }) {
  const { question, rows } = chart.plan
  const firstPlot = useRef<HTMLDivElement>(null)
  const room = useSize(firstPlot)
  const scale = useScale()
  const { runs } = chart.choice
  const summaries = useMemo(() => dots.map(summarize), [dots])
  const part = question.costs.findIndex(({ isPart }) => isPart)
  const layout = useMemo(() => {
    if (room === null || dots.length === 0) return null
    const marks = [part < 0 ? null : 0, ...rows.map(({ job }) => question.fair?.(job.run.setup)), own.value].flatMap(
      (mark) => mark ?? [],
    )
    return question.answers ? bandLayout(dots, room, runs) : piledLayout(dots, room, runs, marks, scale)
  }, [dots, room, runs, scale, own.value, question, rows, part])
  return (
    <div
      className="survey-chart"
      data-part={part >= 0 || undefined}
      data-band={question.answers && ''}
      data-failures={failuresIn(question, dots.flat()).length > 0 || undefined}
      style={{ '--costs': question.costs.length } as CSSProperties}
    >
      <Heads question={question} dots={dots.flat()} compare={chart.choice.compare} />
      {rows.map((row, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- a row keeps its place and the focus while its values change
        <div key={i} className="survey-row" role="group" aria-label={row.name}>
          <div className="survey-name">
            <RowButton chart={chart} index={i} isOwn={own.row === i} />
            {question.quorums && <Quorums {...question.quorums(row.job.run.setup)} />}
          </div>
          <Plot
            ref={i === 0 ? firstPlot : undefined}
            {...{ chart, row, layout }}
            spots={layout?.rows[i] ?? []}
            median={summaries[i]?.median}
            part={summaries[i]?.costs[part] ?? null}
            own={own.row === i ? own.value : null}
            namesFair={i === (own.row === 0 && own.value !== null ? 1 : 0)}
          />
          {summaries[i] ? (
            <Figure {...{ chart, row }} summary={summaries[i]} dots={dots[i] ?? []} />
          ) : (
            <div className="survey-figure" />
          )}
          <Costs question={question} own={summaries[i]} all={summaries} />
        </div>
      ))}
      {!question.answers && <AxisLabels question={question} axis={layout?.axis} dots={dots.flat()} />}
    </div>
  )
}

const Heads = ({ question, dots, compare }: Parameters<typeof Legend>[0]) => (
  <div className="survey-heads" aria-hidden="true">
    <Legend {...{ question, dots, compare }} />
    <span>
      {!question.answers && (
        <>
          <MedianMark /> median
        </>
      )}
    </span>
    {question.costs.map(({ id, label }) => (
      <span key={id} className="survey-cost" title="The mean of the row’s runs">
        {label}
      </span>
    ))}
  </div>
)

type FigureProps = { chart: Chart; row: PlannedRow; summary: RowSummary; dots: readonly Dot[] }

/** A row's main figure. Its menu has typical runs, for the keyboard and for touch. */
function Figure({ chart, row, summary, dots }: FigureProps) {
  const { open, close, button } = useMenuButton()
  const { question } = chart.plan
  const failures = failuresIn(question, dots).filter(({ kind }) => kind !== question.id)
  const typical = question.answers
    ? [1, 0, null].map((value) => ({
        name: `first ${resultText(question, row, { value })}`,
        dot: dots.find((dot) => (dot.value && 1) === value),
      }))
    : (['least', 'median', 'greatest'] as const).map((name) => ({ name, dot: summary[name] }))
  const [gravest] = failures.toSorted(byGravity)
  const runs = [...typical, { name: 'first failing', dot: gravest && dots.find((dot) => dot.failures?.[gravest.kind]) }]
  const canMiss = question.quorums?.(row.job.run.setup).mustOverlap === false
  // A count is amber for what it counts. Requests without an answer have their own line below it.
  const isAmiss = question.answers
    ? summary.yes > 0 || canMiss || failures.some(({ of }) => of === 'runs')
    : !!gravest || summary.median.value === null
  const note = gravest ?? (question.answers && { count: summary.missing, label: question.missing })
  return (
    <div className="survey-figure" data-amiss={isAmiss || undefined}>
      <button type="button" title="Watch a run of this row" {...button}>
        {figureText(question, row, summary)}
        {note && note.count > 0 && (
          <small>
            {' '}
            {note.label}: {amountText(note.count)}
          </small>
        )}
      </button>
      {open && (
        <Popover>
          <Menu label="Watch a run" onClose={close}>
            {runs.map(
              ({ name, dot }) =>
                dot && (
                  <MenuItem key={name} hint={resultText(question, row, dot)} onChoose={() => watch(chart, row, dot)}>
                    Watch the {name} run
                  </MenuItem>
                ),
            )}
          </Menu>
        </Popover>
      )}
    </div>
  )
}

type CostsProps = { question: Question; own: RowSummary | null | undefined; all: readonly (RowSummary | null)[] }

function Costs({ question, own, all }: CostsProps) {
  const most = max(all.flatMap((summary) => summary?.costs.map(Number) ?? [])) || 1
  return question.costs.map(({ id, label, unit, isPart }, i) => (
    <p key={id} className="survey-cost" style={{ gridColumn: 4 + i }}>
      <span className="visually-hidden">{label}: </span>
      {amountText(own?.costs[i] ?? null, unit)}
      {!isPart && <i style={{ width: `${(100 * (own?.costs[i] ?? 0)) / most}%` }} />}
    </p>
  ))
}

function AxisLabels({ question, axis, dots }: { question: Question; dots: readonly Dot[]; axis: Axis | undefined }) {
  const hasOthers = dots.some((dot) => dot.value === null && !(question.limit && hasStarted(dot)))
  return (
    <div className="survey-axis" aria-hidden="true">
      {axis?.ticks.map((tick) => (
        <span key={tick} style={{ left: axis.x(tick) }}>
          {tick.toLocaleString('en')}
        </span>
      ))}
      {axis?.breakAt != null && <span style={{ left: axis.x(null) }}>{hasOthers ? 'other' : 'more'}</span>}
      <p>{question.axis}</p>
    </div>
  )
}
