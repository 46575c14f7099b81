import type { ReactNode } from 'react'
import type { Result } from '../../../../kit/index.ts'
import { type Column, DataTable } from '../../../../ui/index.ts'
import type { Compared, Moves } from '../../studies/compare/compare.ts'
import { KINDS } from '../../studies/compare/kinds.ts'
import type { Outcome } from './store.ts'
import { bytesText, nanoseconds, percent } from './words.ts'

/** All results as a table. */
export function CompareTable({ outcome: { results } }: { outcome: Outcome }) {
  const reasons = new Set(results.flatMap(({ joinMoves, leaveMoves }) => [reason(joinMoves), reason(leaveMoves)]))
  reasons.delete(null)
  const leaver = results[0]?.leaver
  return (
    <div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so it must take the focus */}
      <div className="compare-scroll" tabIndex={0} role="region" aria-label="Figures of all rules">
        <DataTable className="compare-table" dense columns={COLUMNS} rows={results} />
      </div>
      <p className="ring-caption">
        Any rule must move the keys that a new server gets, and those that {leaver} had when it leaves. What moves
        between two others is <em>needless</em>.{[...reasons].map((text) => ` ${text}.`)}
      </p>
    </div>
  )
}

function figure(title: string, cell: Column<Compared>['cell'], meaning?: string): Column<Compared> {
  return { title: <span title={meaning}>{title}</span>, cell, align: 'end', mono: true }
}

const theory = ({ expectedVariation: expected }: Compared) => (
  <span className="dim">{expected === null ? '—' : percent(expected)}</span>
)

const COLUMNS: readonly Column<Compared>[] = [
  { title: 'Rule', cell: ({ kind }) => KINDS[kind].label, marks: ({ kind }) => ({ title: KINDS[kind].source }) },
  figure('Variation', ({ variation }) => percent(variation), 'Standard deviation of the loads over their mean'),
  figure('Theory', theory, 'The variation that theory predicts'),
  figure('Peak', ({ peak }) => peak.toFixed(2), 'The greatest load over its ideal'),
  figure('Join moves', ({ joinMoves }) => moved(joinMoves)),
  figure('Leave moves', ({ leaveMoves }) => moved(leaveMoves)),
  figure('Lookup', ({ lookup }) => (lookup === null ? '—' : nanoseconds(lookup))),
  figure('Memory', ({ bytes }) => bytesText(bytes)),
]

function moved(moves: Result<Moves>): ReactNode {
  if (!moves.ok) return '—'
  const { all, needless } = moves.value
  return (
    <>
      {percent(all)}
      {needless > 0 && <small className="dim"> {percent(needless)} needless</small>}
    </>
  )
}

const reason = (moves: Result<Moves>): string | null => (moves.ok ? null : moves.error)
