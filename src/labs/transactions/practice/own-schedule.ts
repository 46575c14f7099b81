import { findCycle, graphOf, listOf, type OwnNumbers } from '../../../kit/index.ts'
import { LIMITS, readSchedule } from './read-schedule.ts'
import { conflictsOf, scheduleTable } from './schedule.ts'

type Conflict = ReturnType<typeof conflictsOf>[number]

const MAX_LISTED = 6

/** Every order of the transactions that keeps all conflicts. */
function serialOrders(ids: readonly string[], edges: readonly Conflict[]): string[][] {
  if (ids.length === 0) return [[]]
  return ids
    .filter((id) => !edges.some(({ from, to }) => to === id && ids.includes(`${from}`)))
    .flatMap((first) => {
      const others = ids.filter((id) => id !== first)
      return serialOrders(others, edges).map((rest) => [first, ...rest])
    })
}

function verdictOf(ids: readonly string[], edges: readonly Conflict[]) {
  const cycle = findCycle(graphOf(edges))?.edges
  if (cycle)
    return {
      title: 'No, it is not conflict-serializable',
      text: `${cycle.map(({ why }) => why).join(' ')} That is a cycle.`,
    }
  const orders = serialOrders(ids, edges).map((order) => order.join(', '))
  const listed = `${orders.slice(0, MAX_LISTED).join('; ')}${orders.length > MAX_LISTED ? '; and others' : ''}`
  return {
    title: 'Yes, it is conflict-serializable',
    text: `The conflicts form no cycle. ${orders.length > 1 ? `${orders.length} serial orders keep` : 'One serial order keeps'} them all: ${listed}.`,
  }
}

export const ownSchedule: OwnNumbers = {
  label: 'Is a schedule conflict-serializable?',
  limits: `Up to ${LIMITS.steps} steps of ${LIMITS.transactions} transactions. An item’s name has up to 12 letters.`,
  fields: [
    {
      name: 'schedule',
      label: 'Schedule',
      says: 'Steps such as r1(x), w2(y), c1, a2 or “T1: read x”, or a table with a column for each transaction.',
      example: 'r1(x) w2(x) r2(y) w1(y)',
      size: 'lines',
    },
  ],
  solve(given) {
    const field = given.field('schedule')
    const typed = readSchedule(field)
    const aborted = typed.flatMap(({ id, verb }) => (verb === 'a' ? id : []))
    if (aborted.length > 0) field.note(`left out ${listOf(aborted)}, because only committed transactions count`)
    const steps = typed.flatMap(({ id, verb, key }, i) =>
      key === '' || aborted.includes(id) ? [] : { id, key, number: i + 1, isWrite: verb === 'w' },
    )
    if (steps.length === 0) field.expected('a transaction that does not abort')
    const ids = [...new Set(steps.map(({ id }) => id))].toSorted((a, b) => Number(a.slice(1)) - Number(b.slice(1)))
    const edges = conflictsOf(steps).filter(
      (a, i, all) => all.findIndex((b) => a.from === b.from && a.to === b.to) === i,
    )
    return {
      figure: scheduleTable(steps, ids, [...new Set(steps.map(({ key }) => key))]),
      findings: [
        verdictOf(ids, edges),
        {
          title: edges.length > 0 ? 'The precedence graph' : 'No steps conflict',
          text: 'Two steps conflict if they are of different transactions, on one item, and at least one writes.',
          ...(edges.length > 0 && {
            table: {
              columns: ['Arrow', 'Its first conflict'],
              rows: edges.map(({ from, to, why }) => [`${from} → ${to}`, why]),
            },
          }),
        },
      ],
    }
  },
}
