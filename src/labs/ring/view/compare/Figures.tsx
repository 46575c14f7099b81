import type { ReactNode } from 'react'
import type { Result } from '../../../../kit/index.ts'
import type { Cell } from '../../../../ui/index.ts'
import type { Compared, Moves } from '../../studies/compare/compare.ts'
import { KINDS } from '../../studies/compare/kinds.ts'
import { PanelTable } from '../panels/PanelTable.tsx'
import { bytesText, nanoseconds, percent } from './words.ts'

export const Figure = ({ title, caption, children }: { title: string; caption: string; children: ReactNode }) => (
  <figure className="compare-figure">
    <figcaption>{title}</figcaption>
    {children}
    <p className="ring-caption">{caption}</p>
  </figure>
)

/** A column of bars on one scale. */
function barsOf(values: readonly (number | null)[], textOf: (value: number) => string, most?: number): Cell[] {
  const longest = most ?? Math.max(1e-9, ...values.map((value) => value ?? 0))
  return values.map((value) =>
    value === null ? { text: '—' } : { text: textOf(value), bar: { share: value / longest, color: 'var(--accent)' } },
  )
}

const rowsOf = (results: readonly Compared[], ...columns: Cell[][]) =>
  results.map(({ kind }, i) => ({ cells: [KINDS[kind].label, ...columns.map((cells) => cells[i] ?? '')] }))

const movedBy = (moves: Result<Moves>) => (moves.ok ? moves.value.all : null)

/** How many keys move when a server joins or leaves, and the time and memory of a lookup. */
export function Costs({ results }: { results: readonly Compared[] }) {
  const joins = results.map((one) => movedBy(one.joinMoves))
  const leaves = results.map((one) => movedBy(one.leaveMoves))
  const times = results.map(({ lookup }) => lookup)
  const sizes = results.map(({ bytes }) => bytes)
  // Weighted and unweighted partitioners give the newcomer different shares.
  const [even = 0, other] = new Set(results.map(({ evenShare }) => evenShare))
  const fair = other === undefined ? `An even share for the server that joins is ${percent(even)}.` : ''
  return (
    <>
      <Figure title="Keys that change their server" caption={fair}>
        <PanelTable
          heads={['', 'a server joins', `${results[0]?.leaver} leaves`]}
          rows={rowsOf(results, barsOf(joins, percent, 1), barsOf(leaves, percent, 1))}
        />
      </Figure>
      <Figure title="Cost of a lookup" caption="The time is by this machine’s clock, the key’s hash included.">
        <PanelTable
          heads={['', 'time', 'memory']}
          rows={rowsOf(results, barsOf(times, nanoseconds), barsOf(sizes, bytesText))}
        />
      </Figure>
    </>
  )
}
