import { useState } from 'react'
import { formatInstant } from '../../base/units.ts'
import {
  type ComparedFigure,
  type Comparison,
  type Difference,
  differenceText,
  type Pair,
} from '../../files/comparison/comparison.ts'
import { Icon } from '../../ui/icons.tsx'
import { outcomesOf, sentenceOf, summaryOf } from '../play/branches/outcomes.ts'
import { valueText } from '../inspect/side/metrics/format.ts'
import { Arrived } from './Arrived.tsx'
import { CompareShare } from './CompareShare.tsx'
import { seekBoth, stopComparing } from './compare-controller.ts'
import { SIDES, useCompare } from './compare-state.ts'
import { type Column, DataTable } from '../../ui/controls/DataTable.tsx'

/** The result of the comparison, in words and numbers. */
export function CompareResult() {
  const sides = useCompare((s) => s.sides)
  const comparison = useCompare((s) => s.comparison)
  const arrival = useCompare((s) => s.arrival)
  const [sharing, setSharing] = useState(false)
  if (sides === null) return null
  const names: Pair<string> = [sides[0].name, sides[1].name]
  return (
    <section className="compare-result" aria-label="What differs">
      <p className="compare-names">
        <strong>{names[0]}</strong> and <strong>{names[1]}</strong>
        <span className="compare-name-tools">
          <button type="button" className="button small" aria-expanded={sharing} onClick={() => setSharing(!sharing)}>
            <Icon name="share" /> Share
          </button>
          <button type="button" className="button small" onClick={stopComparing}>
            Compare others…
          </button>
        </span>
      </p>
      {sharing && <CompareShare onClose={() => setSharing(false)} />}
      {arrival !== null && <Arrived arrival={arrival} names={names} />}
      {comparison === null ? <Underway /> : <Found comparison={comparison} names={names} />}
    </section>
  )
}

function Underway() {
  const until = useCompare((s) => s.until)
  const compared = useCompare((s) => s.compared)
  return (
    <p role="status" className="dim">
      Both are played to {formatInstant(until)} and compared… <progress max={until} value={compared} />
    </p>
  )
}

function Found({ comparison, names }: { comparison: Comparison; names: Pair<string> }) {
  const { first, told, until, events } = comparison
  const later = told !== null && first !== null && told.at !== first.at ? told : null
  return (
    <>
      <div className="compare-found" role="status">
        {first !== null && <Results from={first.at} />}
        {first === null ? (
          <p>
            They do not differ: all {events[0].toLocaleString('en')} events up to {formatInstant(until)} are the same.
          </p>
        ) : (
          <DifferenceSection title="They part here" difference={first} names={names} />
        )}
        {later !== null && <DifferenceSection title="First visible difference" difference={later} names={names} />}
      </div>
      <details className="compare-numbers">
        <summary>The numbers</summary>
        <Figures figures={comparison.figures} names={names} at={until} />
      </details>
    </>
  )
}

/** What each run leads to after they part. */
function Results({ from }: { from: number }) {
  const sides = useCompare((s) => s.sides)
  return (
    <dl className="compare-results">
      {sides?.map(({ name, happened }, i) => (
        <div key={SIDES[i]}>
          <dt>In {name}</dt>
          <dd>
            {happened === null
              ? '…'
              : summaryOf(outcomesOf(happened, from)).map(sentenceOf).join(' ') || 'Nothing more happens.'}
          </dd>
        </div>
      ))}
    </dl>
  )
}

function DifferenceSection({
  title,
  difference,
  names,
}: {
  title: string
  difference: Difference
  names: Pair<string>
}) {
  const { at } = difference
  return (
    <p className="compare-told">
      <button
        type="button"
        className="button small"
        onClick={() => seekBoth(at)}
        title={`Show both at ${formatInstant(at)}`}
      >
        {title}
      </button>
      <span>{differenceText(difference, names)}</span>
    </p>
  )
}

/** Omits figures that neither run has. */
function Figures({ figures, names, at }: { figures: readonly ComparedFigure[]; names: Pair<string>; at: number }) {
  const known = figures.filter(({ values }) => values.some((value) => value !== null))
  return (
    <DataTable
      className="compare-figures"
      dense
      caption={`By ${formatInstant(at)}`}
      columns={[
        { cell: ({ label }) => label },
        ...SIDES.map(
          (i): Column<ComparedFigure> => ({
            title: names[i],
            align: 'end',
            cell: ({ values, unit }) => figureText(values[i], unit),
          }),
        ),
      ]}
      rows={known}
      rowKey={({ label }) => label}
      rowMarks={({ values }) => ({ 'data-differs': values[0] !== values[1] || undefined })}
    />
  )
}

const figureText = (value: number | null, unit: ComparedFigure['unit']): string =>
  value === null ? '–' : valueText(value, unit)
