import { bin, max, mean, range } from 'd3'
import { useState } from 'react'
import { plural } from '../../../../kit/text.ts'
import type { MarkPlan } from '../../../../assignments/marking.ts'
import { hasWeights, isFinal, totalWeight, unmarkedIn } from '../../../../assignments/marks.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import { Meter } from '../../../frame/catalogue/sheet-parts.tsx'
import { useMarking } from './mark-state.ts'
import { markTheRest, stopMarking } from './marking.ts'
import { saveCsv, saveFeedback } from './save-marks.ts'

/** The progress of the marking, and how the class did. */
export function Overview({ plan: { students, tasks, withheld } }: { plan: MarkPlan }) {
  const { rows, state } = useMarking()
  const marks = [...rows.values()].filter(isFinal).map(({ weighted }) => weighted)
  const points = totalWeight(tasks)
  const unreadable = students.filter(({ isUnreadable }) => isUnreadable).length
  const left = students.length - rows.size
  return (
    <section className="sheet-card row mark-overview" aria-label="Overview">
      <Progress students={students.length} unreadable={unreadable} isPartial={withheld.length > 0} />
      <p>
        <b>{mean(marks)?.toFixed(1) ?? '–'}</b>
        <small>
          of {points} on average{hasWeights(tasks) && ', weighted'}
        </small>
      </p>
      <p>
        <b>{marks.filter((mark) => mark === points && points > 0).length}</b>
        <small>with full marks{withheld.length > 0 && ' so far'}</small>
      </p>
      {unreadable > 0 && (
        <p className="mark-note">
          <b>{unreadable}</b>
          <small>not marked</small>
        </p>
      )}
      <Histogram marks={marks.map(Math.floor)} points={Math.floor(points)} />
      {left === 0 ? (
        <SaveButtons />
      ) : (
        <Tool onClick={state === 'marking' ? stopMarking : () => void markTheRest()}>
          {state === 'marking' ? 'Stop' : 'Continue'}
        </Tool>
      )}
    </section>
  )
}

function Progress({ students, unreadable, isPartial }: { students: number; unreadable: number; isPartial: boolean }) {
  const { rows, state, seconds } = useMarking()
  const all = [...rows.values()]
  const marked = all.filter(isFinal).length
  const unmarked = unmarkedIn(all)
  const done = all.filter((row) => unmarkedIn([row]) === 0).length
  const left = students - rows.size
  const eta = rows.size === 0 ? 'Starting' : `About ${duration((seconds / rows.size) * left)} left`
  const line = state === 'marking' ? eta : left > 0 ? 'Stopped' : `Took ${duration(seconds)}`
  const complete = isPartial ? 'The questions are not marked' : 'Marking is complete'
  const rest = unreadable === 0 ? complete : `${plural(unreadable, 'student')} not marked`
  const ending = unmarked === 0 ? rest : `${plural(unmarked, 'written answer')} not marked yet`
  return (
    <div className="mark-progress">
      <b>
        {done === students ? `${plural(marked, 'student')} marked` : `${marked} of ${students - unreadable} marked`}
      </b>
      <span className="visually-hidden" role="status">
        {left === 0 && ending}
      </span>
      <Meter
        share={done / students}
        role="progressbar"
        aria-label="Students marked"
        aria-valuenow={done}
        aria-valuemax={students}
      />
      {left === 0 && unmarked > 0 ? (
        <span className="mark-note" aria-hidden="true">
          {ending}
        </span>
      ) : (
        <small>{line}</small>
      )}
    </div>
  )
}

function SaveButtons() {
  const [isBusy, setBusy] = useState(false)
  const feedback = () => {
    setBusy(true)
    void saveFeedback().finally(() => setBusy(false))
  }
  return (
    <div className="row">
      <Tool
        title="A zip with a page for each student: the marks and the worked answers"
        disabled={isBusy ? 'Writing the pages…' : null}
        onClick={feedback}
      >
        Save feedback
      </Tool>
      <Tool className="button primary" onClick={saveCsv}>
        Save CSV
      </Tool>
    </div>
  )
}

const duration = (seconds: number): string =>
  seconds < 90 ? `${Math.ceil(seconds)} s` : `${Math.round(seconds / 60)} min`

const MAX_BARS = 16

function Histogram({ marks, points }: { marks: readonly number[]; points: number }) {
  const step = Math.ceil((points + 1) / MAX_BARS)
  const bins = bin()
    .domain([0, points + 1])
    .thresholds(range(step, points + 1, step))(marks)
  const tallest = max(bins, ({ length }) => length) || 1
  const words = bins.map(({ x0 = 0, x1 = 0, length }) => {
    return `${plural(length, 'student')} with ${x1 - x0 > 1 ? `${x0} to ${x1 - 1} points` : plural(x0, 'point')}`
  })
  return (
    <div className="mark-histogram" role="img" aria-label={words.join(', ')}>
      <div>
        {bins.map(({ x0, length }, i) => (
          <span key={x0} title={words[i]} style={{ height: `${(100 * length) / tallest}%` }} />
        ))}
      </div>
      <small>
        <span>0</span> students by mark <span>{points}</span>
      </small>
    </div>
  )
}
