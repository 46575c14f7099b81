import { capitalize } from '../../../kit/index.ts'
import { type LabProps, Plate, Section, Stroke } from '../../../ui/index.ts'
import { valuesText } from '../narration/labels.ts'
import type { ClocksView, EventView } from '../view-model/view-types.ts'
import { eventsOf, idOf, orderBy, readingOf, relationsTo } from '../view-model/order.ts'
import { scrollsByKeyboard } from './scrolls.ts'
import { CLOCK_NAMES, type ClockName } from '../view-model/selection.ts'
import { selectEvents, useSelection } from './selection.ts'

const COLUMNS = ['wall', 'lamport', 'hybrid'] as const
const MOST = 14
const ROW = 34
const COLUMN = 96
const CARD = { x: 0, y: 0, width: COLUMN - 12, height: ROW - 6 }
const PLAIN = { stroke: 'var(--line-strong)', strokeWidth: 1 }
const PICKED = { stroke: 'var(--accent)' }
const STRAIGHT = { color: 'var(--line-strong)', width: 1.5 }
const CROSSING = { color: 'var(--term-2)', width: 2.5 }

/** All decisions in the order of each clock. Lines cross where two clocks disagree. */
export function OrderPanel({ view }: LabProps<ClocksView>) {
  const { events: picked } = useSelection()
  const friends = view.friends.map(({ id }) => id)
  const events = eventsOf(view)
  const decisions = events.filter(({ kind }) => kind === 'decided').slice(-MOST)
  if (decisions.length === 0) return <p className="section dim">Nobody has decided anything yet.</p>
  const columns = [decisions, ...COLUMNS.map((clock) => sorted(decisions, clock))]
  const size = { width: COLUMN * columns.length, height: ROW * decisions.length + 26 }
  const stampIn = (column: number, event: EventView) =>
    column === 0 ? `${Math.round(event.trueAt / 1000)} ms` : readingOf(COLUMNS[column - 1] as ClockName, event, friends)
  return (
    <Section title="Decisions in the order of each clock">
      <div className="clocks-scroll" ref={scrollsByKeyboard}>
        <svg className="clocks-order" {...size} role="group" aria-label="Decisions by clock">
          {['True time', ...COLUMNS.map((clock) => CLOCK_NAMES[clock])].map((title, i) => (
            <text key={title} x={i * COLUMN + 4} y={13} fill="var(--dim)">
              {title}
            </text>
          ))}
          {decisions.map((event) => {
            const rows = columns.map((column) => column.indexOf(event))
            const crosses = rows.some((row) => row !== rows[0])
            return <Stroke key={idOf(event)} d={threadOf(rows)} {...(crosses ? CROSSING : STRAIGHT)} />
          })}
          {columns.flatMap((column, i) =>
            column.map((event, row) => (
              <g key={`${i} ${idOf(event)}`} transform={`translate(${i * COLUMN} ${26 + row * ROW})`}>
                <Plate box={CARD} rx={5} {...(picked.includes(idOf(event)) ? PICKED : PLAIN)} />
                <text x={6} y={12}>
                  {event.values.join()}
                </text>
                <text x={6} y={23} fill="var(--dim)" fontSize={10}>
                  {capitalize(event.friend)} {stampIn(i, event)}
                </text>
              </g>
            )),
          )}
        </svg>
      </div>
      <Pairs decisions={decisions} events={events} />
    </Section>
  )
}

/** Equal wall or hybrid readings stay in their true order. */
const sorted = (events: readonly EventView[], clock: ClockName): EventView[] =>
  events.toSorted((a, b) => ({ before: -1, neither: 0, after: 1 })[orderBy(clock, a, b)])

const threadOf = (rows: readonly number[]): string =>
  rows
    .slice(1)
    .map((row, i) => {
      const x = i * COLUMN + COLUMN - 12
      const y = 26 + (rows[i] as number) * ROW + 14
      return `M${x} ${y}L${x + 12} ${26 + row * ROW + 14}`
    })
    .join('')

/** Vectors have no column: they put only some of the decisions in an order. */
function Pairs({ decisions, events }: { decisions: readonly EventView[]; events: readonly EventView[] }) {
  const pairs = decisions.flatMap((event, i) => {
    const relations = relationsTo(idOf(event), events)
    return decisions
      .slice(i + 1)
      .flatMap((other) => (relations.get(idOf(other)) === 'neither' ? [[event, other] as const] : []))
  })
  return (
    <>
      <h3 className="section-title clocks-later-title">Concurrent, by vector clocks</h3>
      {pairs.length === 0 && <p className="dim">Each decision knew of the one before.</p>}
      <ul className="plain-list">
        {pairs.slice(-MOST).map(([a, b]) => (
          <li key={`${idOf(a)} ${idOf(b)}`}>
            <button type="button" className="link-button" onClick={() => selectEvents([a, b].map(idOf))}>
              {capitalize(a.friend)}’s {valuesText(a.values.map((value) => ({ value })))} and {capitalize(b.friend)}’s{' '}
              {b.values.join()}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
