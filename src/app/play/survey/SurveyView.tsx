import type { CSSProperties, ReactNode } from 'react'
import { surveyConclusion } from '../../../features/survey/conclusion.ts'
import { hasStarted } from '../../../features/survey/failures.ts'
import { rankOf } from '../../../features/survey/summary.ts'
import { amountText, publishedTable, resultText, surveyTable } from '../../../features/survey/words.ts'
import { surveyCsv } from '../../../files/survey/survey-csv.ts'
import { Icon } from '../../../ui/icons.tsx'
import { useStore } from '../../core/store.ts'
import type { SurveyProgress } from '../../core/worker/survey-pool.ts'
import { forPointer } from '../../frame/caption/CaptionView.tsx'
import { save } from '../../frame/controls/save.ts'
import { QrButton } from '../../frame/dock/QrButton.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'
import { partOf, queryOf } from './address.ts'
import { DotChart } from './chart/DotChart.tsx'
import { RUN_COUNTS } from './choice.ts'
import { Heading, NextQuestion } from './Heading.tsx'
import { backToRun, change } from './open.ts'
import { PopoverButton } from './PopoverButton.tsx'
import { AddRow } from './RowEditor.tsx'
import { chartFileName, PartialNote } from './saving.tsx'
import { type Chart, isWhole, startRuns, stopRuns } from './session.ts'
import { type Own, useOwn } from './use-own.ts'
import { Button, QuietButton } from '../../../ui/controls/buttons.tsx'
import { type Column, DataTable } from '../../../ui/controls/DataTable.tsx'
import { Select } from '../../frame/fields/Select.tsx'
import { useViewFocus } from './use-view-focus.ts'
import '../../../ui/stage/figures/scenery.css'
import './survey.css'

type Shown = SurveyProgress & { chart: Chart }

/** *Many runs*, in the place of stage, caption and dock. `share` is the content of its *Share*. */
export function SurveyView({ share, ...shown }: Shown & { share: ReactNode }) {
  const { chart, dots, isBusy } = shown
  const { plan } = chart
  const { dot, frame, night } = plan.question.look
  const own = useOwn(chart)
  const root = useViewFocus()
  const embedded = useStore((s) => s.embedded)
  const isPresenting = useStore((s) => s.presenting !== null)
  useAddress(queryOf(chart.parameters), partOf(chart.parameters))
  return (
    <main ref={root} className="survey" tabIndex={-1} lang="en" aria-label="Many runs" aria-busy={isBusy}>
      <div
        className="survey-scene"
        data-theme={night && 'night'}
        style={{ '--dot': dot, '--frame': frame, '--panel': night } as CSSProperties}
      >
        <div className="survey-card">
          <Heading chart={chart} />
          <DotChart {...{ chart, dots, own }} />
        </div>
      </div>
      <div className="survey-caption">
        <Conclusion {...{ shown, own }} />
        <PopoverButton title="Why?" text="Why?" className="link-button">
          {() => <Why {...shown} />}
        </PopoverButton>
      </div>
      <Tools {...shown}>
        {!embedded && !chart.back && (
          <PopoverButton title="Share this chart" text="Share">
            {() => <div className="survey-share">{share}</div>}
          </PopoverButton>
        )}
        {isPresenting && !chart.back && <QrButton />}
      </Tools>
      {!isBusy && (
        <div className="visually-hidden">
          <Table {...shown} />
        </div>
      )}
    </main>
  )
}

/** The gravest finding is the heading. */
function Conclusion({ shown, own }: { shown: Shown; own: Own }) {
  const { chart, dots, isBusy, problem } = shown
  const { findings, warnings } = isBusy
    ? { findings: ['Playing the runs…'], warnings: [] }
    : surveyConclusion(chart.plan, dots)
  const [first, ...more] = problem === null ? findings : [`The runs stopped: ${problem}.`, ...findings]
  return (
    <div role="status">
      <h2>{first}</h2>
      <p>
        {warnings.length > 0 && <strong>Warning: {warnings.join(' ')} </strong>}
        <span>{more.join(' ')}</span> {remarkOf(shown, own)}
      </p>
    </div>
  )
}

function remarkOf({ chart, dots, isBusy, problem }: Shown, { row, value }: Own): string {
  const { question, rows } = chart.plan
  const hint = forPointer('Click a dot to watch its run.')
  if (problem !== null) return ''
  if (isBusy) return hint
  if (!isWhole(chart, dots)) return `You stopped after ${amountText(dots.flat().length)} runs.`
  const [planned, runs = []] = [rows[row], dots[row]?.filter(hasStarted)]
  if (value === null || planned === undefined) return hint
  const [lower, higher] = [-1, 1].map((sign) => runs.filter((dot) => Math.sign(rankOf(dot) - value) === sign).length)
  return `Your run: ${resultText(question, planned, { value })}. Of ${amountText(runs.length)} like it, ${lower} came out lower and ${higher} higher. ${hint}`
}

function Tools({ children, ...shown }: Shown & { children: ReactNode }) {
  const { chart, dots, isBusy } = shown
  const { choice, plan } = chart
  const isGuided = useStore((s) => s.mode.type === 'lesson')
  const saveCsv = () => save(chartFileName(chart, 'csv'), new Blob([surveyCsv(plan, dots)], { type: 'text/csv' }))
  return (
    <div className="survey-tools dock-card row">
      <Button onClick={chart.back ?? backToRun}>
        <Icon name="chevronLeft" />
        <span>{chart.back ? 'Back to both runs' : isGuided ? 'Back to the lesson' : 'Back to my run'}</span>
      </Button>
      <div className="survey-progress">
        {isWhole(chart, dots) ? (
          <NextQuestion chart={chart} />
        ) : (
          <>
            <progress aria-label="Finished runs" max={choice.runs * choice.rows.length} value={dots.flat().length} />
            <QuietButton onClick={() => (isBusy ? stopRuns() : startRuns())}>
              {isBusy ? 'Stop' : 'Run again'}
            </QuietButton>
          </>
        )}
      </div>
      {!chart.back && (
        <Select
          label="Runs in each row"
          options={RUN_COUNTS.map((value) => ({ value, label: `${amountText(value)} runs` }))}
          value={choice.runs}
          onChange={(runs) => change({ ...choice, runs })}
        />
      )}
      <AddRow chart={chart} />
      <PopoverButton title="The results as a table" text="Table, CSV">
        {() => (
          <>
            <Table {...shown} />
            <footer className="row">
              <Button onClick={saveCsv}>Save as CSV</Button>
              <PartialNote chart={chart} />
            </footer>
          </>
        )}
      </PopoverButton>
      {children}
    </div>
  )
}

function Why({ chart: { plan }, dots }: Shown) {
  const published = publishedTable(plan, dots)
  return (
    <>
      {published.length > 0 && <Cells label="The paper’s medians and ours" cells={published} />}
      {[...plan.question.why, plan.basis].map((text) => (
        <p key={text}>{text}</p>
      ))}
    </>
  )
}

function Table({ chart: { plan }, dots }: Shown) {
  return <Cells label={plan.question.title} cells={surveyTable(plan, dots)} />
}

function Cells({ label, cells }: { label: string; cells: readonly string[][] }) {
  const [head = [], ...lines] = cells
  const columns = head.map(
    (title, i): Column<string[]> => ({ title, cell: (line) => line[i], ...(i > 0 && { align: 'end' }) }),
  )
  return <DataTable {...{ label, columns }} rows={lines} rowKey={(_, i) => i} />
}
