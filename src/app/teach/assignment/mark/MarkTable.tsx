import { memo, useEffect, useRef } from 'react'
import { plural } from '../../../../kit/text.ts'
import type { Check } from '../../../../assignments/job.ts'
import type { MarkPlan } from '../../../../assignments/marking.ts'
import {
  averageOf,
  failureText,
  finalMark,
  hasWeights,
  isFinal,
  MISSING,
  type Row,
  type TaskMark,
  UNMARKED,
  warningsOf,
  weightOf,
} from '../../../../assignments/marks.ts'
import { LinkButton } from '../../../../ui/controls/buttons.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { Meter } from '../../../frame/catalogue/sheet-parts.tsx'
import { useMarking } from './mark-state.ts'
import { MarkedQuestion } from './ModelAnswer.tsx'
import { openRun } from './open-run.ts'
import { saveFeedback } from './save-marks.ts'
import { WrittenAnswer } from './WrittenAnswer.tsx'
import { willOpen } from '../../../core/open/pending.ts'

/** The row whose run was opened last. The table returns to it. */
let visited: { plan: MarkPlan; place: number } | null = null

/** A row for each student, with a square for each point. Warnings, the first problem and written answers are below the name. */
export function MarkTable({ plan }: { plan: MarkPlan }) {
  const rows = useMarking((s) => s.rows)
  const table = useRef<HTMLTableElement>(null)
  // The dialog opens after this effect, so scrolling waits for a frame.
  useEffect(() => {
    const row = visited?.plan === plan ? table.current?.tBodies[visited.place] : undefined
    requestAnimationFrame(() => row?.querySelector('button')?.focus())
  }, [plan])
  const { students, tasks, skipped } = plan
  const isWeighted = hasWeights(tasks)
  return (
    <>
      {tasks.map((task) => task.type === 'written' && <MarkedQuestion key={task.key} task={task} />)}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a wide table scrolls */}
      <div className="sheet-card mark-table" role="region" aria-label="Marks" tabIndex={0}>
        <table ref={table}>
          <thead>
            <tr>
              <th scope="col">Student</th>
              <th scope="col">Mark</th>
              {isWeighted && <th scope="col">Weighted</th>}
              {tasks.map((task) => (
                <th key={task.key} scope="col" className="mark-task">
                  {task.title}
                  {isWeighted && <small> weight {weightOf(task)}</small>}
                </th>
              ))}
              <th scope="col">
                <span className="visually-hidden">Feedback</span>
              </th>
            </tr>
            <Averages plan={plan} rows={[...rows.values()]} />
          </thead>
          {students.map(({ files }, place) => (
            // oxlint-disable-next-line react/no-array-index-key -- a zip may have two files of one name
            <StudentRow key={`${place} ${files[0]}`} plan={plan} place={place} row={rows.get(place)} />
          ))}
        </table>
      </div>
      {skipped.length > 0 && (
        <details className="mark-skipped">
          <summary>{plural(skipped.length, 'other file')} skipped</summary>
          <p>{skipped.map(({ file, why }) => `${file}: ${why}`).join('\n')}</p>
        </details>
      )}
    </>
  )
}

function Averages({ plan: { tasks }, rows }: { plan: MarkPlan; rows: readonly Row[] }) {
  const cell = (key: string, of: number | undefined, valueOf: (row: Row) => number | null | undefined) => {
    const average = averageOf(rows, valueOf)
    return (
      <td key={key} className="mark-sum">
        {average !== null && `${average} of ${of}`}
        <Meter share={(average ?? 0) / (of || 1)} />
      </td>
    )
  }
  return (
    <tr className="mark-averages">
      <th scope="row">Average</th>
      {cell('mark', rows[0]?.of, (row) => finalMark(row, 'mark'))}
      {hasWeights(tasks) && cell('weighted', rows[0]?.weightedOf, (row) => finalMark(row, 'weighted'))}
      {tasks.map(({ key, points }, i) => cell(key, points, (row) => row.tasks[i]?.mark))}
    </tr>
  )
}

const StudentRow = memo(function StudentRow(props: { plan: MarkPlan; place: number; row: Row | undefined }) {
  const { plan, place, row } = props
  const { name = '', id = '', files = [], isUnreadable = false } = plan.students[place] ?? {}
  const open: Open = (task, check) => {
    visited = { plan, place }
    willOpen(openRun(place, task, check))
  }
  const columns = plan.tasks.length + (hasWeights(plan.tasks) ? 3 : 2)
  return (
    <tbody>
      <tr>
        <th scope="row" title={files.join('\n')}>
          <bdi>{name}</bdi>
          {id !== '' && <bdi className="mark-id"> {id}</bdi>}
          {files[0] !== name && <small>{files.join(', ')}</small>}
        </th>
        {isUnreadable ? (
          <td className="mark-sum" colSpan={columns}>
            Not marked
          </td>
        ) : (
          <>
            <Points {...{ plan, row, open }} />
            <td>
              {row && (
                <LinkButton aria-label={`Feedback for ${name}`} onClick={() => void saveFeedback(place)}>
                  Feedback
                </LinkButton>
              )}
            </td>
          </>
        )}
      </tr>
      {row && <Remarks {...{ row, plan, open }} columns={columns + 1} />}
      {row?.tasks.map(
        (mark, i) =>
          mark.written && (
            <tr key={mark.written.digest} className="mark-remarks">
              <td colSpan={columns + 1}>
                <WrittenAnswer title={plan.tasks[i]?.title ?? ''} written={mark.written} {...{ row, mark }} />
              </td>
            </tr>
          ),
      )}
    </tbody>
  )
})

type Open = (task: string, check: Check) => void

function Points({ plan: { tasks }, row, open }: { plan: MarkPlan; row: Row | undefined; open: Open }) {
  const soFar = row !== undefined && !isFinal(row) && <span className="mark-note"> so far</span>
  return (
    <>
      <td className="mark-sum">
        {row === undefined ? <small>waiting</small> : <b>{row.mark}</b>}
        {row !== undefined && ` of ${row.of}`}
        {soFar}
      </td>
      {hasWeights(tasks) && (
        <td className="mark-sum">
          <b>{row?.weighted}</b>
          {row !== undefined && ` of ${row.weightedOf}`}
          {soFar}
        </td>
      )}
      {tasks.map(({ key, type, points }, i) => (
        <td key={key}>
          {type === 'written' ? (
            <WrittenPoints mark={row?.tasks[i]} />
          ) : (
            <Squares points={points} mark={row?.tasks[i]} open={open} />
          )}
        </td>
      ))}
    </>
  )
}

function WrittenPoints({ mark }: { mark: TaskMark | undefined }) {
  if (mark === undefined) return null
  if (mark.mark === null) return <span className="mark-note">{UNMARKED}</span>
  return <span className="mark-sum">{`${mark.mark} of ${mark.of}`}</span>
}

/** A failed test, a challenge and a question can be opened. An empty square was not tested. */
function Squares({ points, mark, open }: { points: number; mark: TaskMark | undefined; open: Open }) {
  const { checks = [], task = '', problem = null } = mark ?? {}
  return (
    <span className="mark-squares" title={problem ?? undefined}>
      {mark !== undefined && <span className="visually-hidden">{`${mark.mark} of ${points}. ${problem ?? ''}`}</span>}
      {Array.from({ length: points }, (_, i) => {
        const check = checks[i]
        if (check === undefined) return <span key={i} data-check="none" />
        const words = check.passed ? `${check.title}: passed` : failureText(check)
        const share = check.passed ? 0 : (check.mark ?? 0)
        const look = { 'data-check': check.passed ? 'passed' : share > 0 ? 'partly' : 'failed', title: words }
        const icon = share > 0 ? share : <Icon name={check.passed ? 'check' : 'close'} />
        return check.passed && !task.includes('/') && check.question === undefined ? (
          <span key={check.title} {...look}>
            {icon}
          </span>
        ) : (
          <button key={check.title} type="button" aria-label={words} {...look} onClick={() => open(task, check)}>
            {icon}
          </button>
        )
      })}
    </span>
  )
}

function Remarks({ row, plan, open, columns }: { row: Row; plan: MarkPlan; open: Open; columns: number }) {
  const { tasks, notes } = row
  const lost = tasks.filter(({ mark, of, written }) => written === undefined && mark !== of)
  const first = lost.find(({ problem }) => problem !== MISSING) ?? (notes.length === 0 ? lost[0] : undefined)
  const failed = first?.checks.find(({ passed }) => !passed)
  const title = tasks.length > 1 ? `${plan.tasks.find(({ key }) => key === first?.task)?.title}: ` : ''
  const warnings = warningsOf(row)
  if (first === undefined && warnings.length === 0) return null
  return (
    <tr className="mark-remarks">
      <td colSpan={columns}>
        <div>
          {warnings.length > 0 && <p className="mark-note">{warnings.join('. ')}</p>}
          {first !== undefined && failed === undefined && <p>{title + first.problem}</p>}
          {first !== undefined && failed !== undefined && (
            <LinkButton onClick={() => open(first.task, failed)}>{title + failed.why}</LinkButton>
          )}
        </div>
      </td>
    </tr>
  )
}
