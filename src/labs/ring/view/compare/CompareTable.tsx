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
        <DataTable className="compare-table" dense columns={COLUMNS} rows={results} rowKey={({ kind }) => kind} />
      </div>
      <p className="ring-caption">
        Any rule must move the keys that a new server gets, and those that {leaver} had when it leaves. What moves
        between two others is <em>needless</em>.{[...reasons].map((text) => ` ${text}.`)}
      </p>
    </div>
  )
}

const figure = (title: ReactNode, cell: Column<Compared>['cell']): Column<Compared> => ({
  title,
  cell,
  align: 'end',
  mono: true,
})

const COLUMNS: readonly Column<Compared>[] = [
  { title: 'Rule', cell: ({ kind }) => KINDS[kind].label, marks: ({ kind }) => ({ title: KINDS[kind].source }) },
  figure(<span title="Standard deviation of the loads over their mean">Variation</span>, ({ variation }) =>
    percent(variation),
  ),
  figure(<span title="The variation that theory predicts">Theory</span>, ({ expectedVariation: expected }) => (
    <span className="dim">{expected === null ? '—' : percent(expected)}</span>
  )),
  figure(<span title="The greatest load over its ideal">Peak</span>, ({ peak }) => peak.toFixed(2)),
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
