import { keptIn, listOf, plural, type ProcessId, type Variable, who, type World } from '../../../kit/index.ts'
import { recover } from '../protocol/database/database.ts'
import type { DatabaseDurable } from '../protocol/database/state.ts'
import type { Books, Ticket } from '../protocol/shop/state.ts'
import { SERVICE_OF, silenceOf, type Step } from '../protocol/shop/steps.ts'
import type { Shop, Transactions } from '../types.ts'
import { viewRows } from '../view-model/database/rows-view.ts'
import { databaseState } from '../view-model/database/states.ts'
import { baristaOf, booksInMemory, deskOf, openTickets, serviceOf } from '../view-model/shop/states.ts'
import { nameOf } from './shop/labels.ts'
import { STEPS } from './shop/step-words.ts'

type Values = Readonly<Record<string, string | number>>

const list = (items: readonly string[]): string => listOf(items, { empty: 'none', max: 3 })

/** `Ada #2`. */
const orderText = (order: string): string => `${nameOf(order)} #${/-(\d+)/.exec(order)?.[1]}`

/** What an opened server shows. */
export function variables(world: World<Transactions>, id: ProcessId): Variable[] {
  const [disk, memory] = world.config.layout === 'shop' ? inShop(world as World<Shop>, id) : inDatabase(world)
  return [...keptIn('disk', disk), ...(world.status(id) === 'down' ? [] : keptIn('memory', memory))]
}

function inDatabase(world: World<Transactions>): [Values, Values] {
  const store = databaseState(world)?.store
  const stored = store ?? recover(world.durable('db') as DatabaseDurable | null, world).store
  const { tuples = [], transactions = [], locks = [], waits = [], conflicts = [] } = store ?? {}
  const rows = viewRows(stored).flatMap(({ id, versions }) => {
    const value = versions.findLast(({ committed }) => committed)?.value ?? null
    return value === null ? [] : `${id} = ${value}`
  })
  const running = transactions.filter(({ commit }) => commit === null)
  const snapshots = running.flatMap(({ id, snapshot }) =>
    snapshot === null ? [] : `${who(id)} sees ${plural(snapshot, 'commit')}`,
  )
  return [
    { 'committed rows': list(rows) },
    {
      running: list(running.map(({ id }) => who(id))),
      snapshots: list(snapshots),
      'uncommitted versions': list(
        tuples.flatMap(({ key, xmin }) => (xmin.commit === null ? `${key} by ${who(xmin.by)}` : [])),
      ),
      locks: list(locks.map(({ key, by }) => `${key} by ${who(by)}`)),
      waiting: list(waits.map(({ by }) => who(by))),
      'rw conflicts': list(conflicts.map(({ from, to }) => `${who(from)} → ${who(to)}`)),
    },
  ]
}

function inShop(world: World<Shop>, id: ProcessId): [Values, Values] {
  const isSaga = world.config.commit === 'saga'
  if (id === 'desk')
    return (isSaga ? ofOrchestrator : ofCoordinator)(Object.values(deskOf(world)?.tickets ?? openTickets(world)))
  const books = booksInMemory(world, id)
  if (books === null) {
    const { works = true, makes = [] } = baristaOf(world, id) ?? {}
    return [{}, { frother: works ? 'works' : 'broken', making: list(makes.map(({ order }) => orderText(order))) }]
  }
  const tasks = serviceOf(world, id)?.tasks ?? []
  const having = (...states: string[]) =>
    list(tasks.flatMap(({ order, state }) => (states.includes(state) ? orderText(order) : [])))
  const rows = Object.entries(books.rows).filter(([row]) => !/^c\d/.test(row))
  return [
    { ...Object.fromEntries(rows), ...(isSaga ? ofSagaService(books, id) : ofParticipant(books)) },
    { working: having('works', 'ready'), 'waiting for the lock': having('waits') },
  ]
}

const ofParticipant = ({ prepared, ended }: Books): Values => ({
  prepared: list(Object.keys(prepared).map(orderText)),
  decided: list(ended.recent.slice(-2).map(([order, how]) => `${orderText(order)} ${how}`)),
})

const ofSagaService = ({ answers, outbox, cups }: Books, id: ProcessId): Values => ({
  'idempotency keys': list(answers.recent.slice(-2).map(([key, { answer }]) => `${orderText(key)} ${answer}`)),
  ...(id === 'stock' && { outbox: list(outbox.map(({ order }) => orderText(order))) }),
  ...(id === 'bar' && { queue: list(Object.keys(cups).map(orderText)) }),
})

function ofCoordinator(tickets: readonly Ticket[]): [Values, Values] {
  const inCourse = (course: Ticket['course']) => tickets.filter((ticket) => ticket.course === course)
  const orders = (course: Ticket['course']) => list(inCourse(course).map(({ order }) => orderText(order)))
  const heard = (course: Ticket['course']) => inCourse(course)[0]?.heard.join(' ') || 'none'
  return [
    { committed: orders('committed') },
    { working: orders('on'), voting: orders('voting'), 'yes votes': heard('voting'), acks: heard('committed') },
  ]
}

const STAGES = { asked: 'works', done: 'done', refused: 'failed', undone: 'undone' } as const

function ofOrchestrator(tickets: readonly Ticket[]): [Values, Values] {
  const log = tickets.map(({ order, course, steps, why }) => {
    const begun = Object.entries(steps).flatMap(([step, stamp]) => {
      const id = SERVICE_OF[step as Step]
      if (stamp === 'open') return []
      return `${id}: ${why === silenceOf(id) ? 'No answer' : STEPS[id][STAGES[stamp]].replace('|', ' ')}`
    })
    return [`${orderText(order)}${course === 'back' ? ', compensating' : ''}`, begun.join(', ').toLowerCase()]
  })
  const silent = tickets.flatMap(({ order, silent: tries }) => (tries > 0 ? `${orderText(order)}: ${tries}` : []))
  return [log.length === 0 ? { 'saga log': 'empty' } : Object.fromEntries(log), { 'unanswered tries': list(silent) }]
}
