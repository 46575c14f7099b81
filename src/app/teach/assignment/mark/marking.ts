import { withHandMarks } from '../../../../assignments/mark-written.ts'
import { type Marking, type MarkPlan, startMarking } from '../../../../assignments/marking.ts'
import type { Row } from '../../../../assignments/marks.ts'
import { catalogue } from '../../../learn/assignment/catalogue.ts'
import { keptHandMarks, keptRows, keptTable } from './kept-table.ts'
import { useMarking } from './mark-state.ts'
import { pageMarker } from './marker.ts'

const { getState: get, setState: set } = useMarking
let marking: Marking | null = null

/** Marks the students who have no row yet. */
export async function markTheRest(): Promise<void> {
  const { plan, rows, seconds } = get()
  if (plan === null) return
  const places = [...plan.students.keys()].filter((place) => !rows.has(place))
  marking?.stop()
  const begun = performance.now() - seconds * 1000
  const host = { catalogue, jobs: navigator.hardwareConcurrency || 2, openMarker: pageMarker, after }
  set({ state: 'marking' })
  const mine = startMarking(plan, places, host, (place, row) =>
    set((state) => ({
      rows: new Map(state.rows).set(place, handMarked(plan, place, row)),
      seconds: (performance.now() - begun) / 1000,
    })),
  )
  marking = mine
  await mine.done.finally(() => marking === mine && stopMarking())
}

/** Counts single seconds, so that a laptop's sleep does not use up a student's time. */
function after(ms: number, callback: () => void): () => void {
  let left = ms
  const timer = setInterval(() => (left -= 1000) <= 0 && callback(), 1000)
  return () => clearInterval(timer)
}

export function stopMarking(): void {
  const wasMarking = marking !== null
  marking?.stop()
  marking = null
  set({ state: 'idle' })
  if (wasMarking) keepRows()
}

function keepRows(): void {
  const { plan, rows, seconds, state } = get()
  const table = keptTable.value
  if (plan !== null && table !== undefined)
    keptRows.set({ table: table.id, rows: [...rows], seconds, isMarking: state === 'marking' })
}

addEventListener('pagehide', keepRows)

keptHandMarks.use.subscribe(() => {
  const { plan, rows } = get()
  if (plan === null) return
  const next = handMarkedRows(plan, rows)
  if ([...next].some(([place, row]) => row !== rows.get(place))) set({ rows: next })
})

function handMarked({ students, tasks }: MarkPlan, place: number, row: Row): Row {
  const student = students[place]
  return student === undefined ? row : withHandMarks(row, student, tasks, keptHandMarks.value)
}

export function handMarkedRows(plan: MarkPlan, rows: ReadonlyMap<number, Row>): Map<number, Row> {
  return new Map([...rows].map(([place, row]) => [place, handMarked(plan, place, row)]))
}
