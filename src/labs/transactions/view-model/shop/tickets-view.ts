import type { Micros, World } from '../../../../kit/index.ts'
import { SERVICES, type Service } from '../../protocol/shop/config.ts'
import { lookUp } from '../../protocol/shop/ledger.ts'
import type { Stamp, Ticket } from '../../protocol/shop/state.ts'
import { keyOf, SERVICE_OF, silenceOf, STEP_OF, stepsOf } from '../../protocol/shop/steps.ts'
import type { Shop } from '../../types.ts'
import { booksOf, customerOf, deskOf, openTickets, preparedAt, serviceOf } from './states.ts'
import type { CellView, TicketView } from './view-types.ts'

/** Ended orders, then open ones. After a crash of the coordinator, some are known only to the participants. */
export function ticketsOf(world: World<Shop>): readonly TicketView[] {
  const open = openTickets(world)
  const past = deskOf(world)?.past ?? []
  // A saga is open until the log has its end.
  const isLogged = ({ order }: Ticket) => world.config.commit !== 'saga' || !open.some((one) => one.order === order)
  const known = [...past.filter((ticket) => isLogged(ticket)), ...open]
  if (world.config.commit === 'saga') return known.map((ticket) => viewSaga(world, ticket))
  const atServices = SERVICES.flatMap((id) => [
    ...(booksOf(world, id)?.ended.recent ?? []).map(([order]) => order),
    ...preparedAt(world, id),
    ...(serviceOf(world, id)?.tasks ?? []).map(({ order }) => order),
  ])
  const forgotten = [...new Set(atServices)].filter((order) => !known.some((ticket) => ticket.order === order))
  return [
    ...forgotten.map((order) => viewTwoPhase(world, order, undefined)),
    ...known.map((ticket) => viewTwoPhase(world, ticket.order, ticket)),
  ]
}

const servicesOf = (world: World<Shop>): Service[] => stepsOf(world.config).map((step) => SERVICE_OF[step])

export const answerAt = (world: World<Shop>, id: Service, order: string) => {
  const books = booksOf(world, id)
  return books === null ? undefined : lookUp(books.answers, keyOf(order, STEP_OF[id]))
}

const isWrittenOff = (world: World<Shop>, order: string): boolean => answerAt(world, 'shelf', order)?.why != null

function failuresAt(world: World<Shop>, id: Service, order: string, hasFailed: boolean): number {
  if (id !== 'bar') return 0
  return hasFailed ? world.config.remakes + 1 : (serviceOf(world, id)?.cups[order]?.failed.length ?? 0)
}

function recordOf(world: World<Shop>, ticket: Ticket | undefined): TicketView['desk'] {
  if (ticket === undefined || ticket.course === 'ended') return null
  const { course, steps, heard, silent } = ticket
  const having = (...stamps: Stamp[]) => servicesOf(world).filter((id) => stamps.includes(steps[STEP_OF[id]]))
  const unheard = servicesOf(world).filter((id) => !heard.includes(id))
  const next = having('open', 'asked').slice(0, 1)
  const toUndo = having('asked', 'done').slice(-1)
  return { course, silent, awaits: course === 'on' ? next : course === 'back' ? toUndo : unheard }
}

function viewSaga(world: World<Shop>, ticket: Ticket): TicketView {
  const { order, customer, drink, course, steps, why } = ticket
  const services = servicesOf(world)
  const stamps = services.map((id) => steps[STEP_OF[id]])
  const pivot = services.findIndex((id, i) => stamps[i] === 'refused' || why === silenceOf(id))
  const current = stamps.findIndex((stamp) => stamp !== 'done')
  const due = course === 'back' ? stamps.findLastIndex((stamp) => stamp === 'asked' || stamp === 'done') : -1
  const cells = services.map((service, i): CellView => {
    const answer = answerAt(world, service, order)?.answer
    // A service that forgets an undo may carry out the step after all.
    const isLate = answer === 'done' && stamps[i] === 'undone'
    const isUndone = !isLate && (answer === 'undone' || answer === 'poured' || stamps[i] === 'undone')
    const isWorking = i === current || serviceOf(world, service)?.cups[order] !== undefined
    const first = firstOfSaga({ isFailed: answer === 'refused', isDone: answer === 'done', isWorking, pivot, i })
    return {
      service,
      first: isLate ? 'done' : first === 'works' && isHeldUp(world, service) ? 'waits' : first,
      second: isUndone ? 'undone' : i === due ? 'due' : 'none',
      failures: failuresAt(world, service, order, first === 'failed'),
      isWasted: ticket.wasted || answer === 'poured',
      isSaving: false,
    }
  })
  const ending = why === null ? (isWrittenOff(world, order) ? 'writtenOff' : 'done') : 'failed'
  const state = course === 'ended' ? ending : course === 'back' ? 'undoing' : 'open'
  const log = {
    open: `step ${current + 1} of 4`,
    undoing: services[due] === 'till' ? 'refund pending' : 'compensating',
    failed: 'cancelled',
    done: 'finished',
    writtenOff: 'finished',
  }[state]
  return { order, customer, drink, state, cells, desk: recordOf(world, ticket), log, blockedSince: null, why }
}

/** The service stands still, or cannot hear the one that gives it work. */
const isHeldUp = (world: World<Shop>, id: Service): boolean =>
  world.status(id) !== 'up' ||
  world.cuts().some(({ from, to }) => to === id && from === (id === 'bar' ? 'stock' : 'desk'))

/** `pivot` is the step at which the saga turned back, or −1. */
function firstOfSaga(
  step: Record<'isFailed' | 'isDone' | 'isWorking', boolean> & { pivot: number; i: number },
): CellView['first'] {
  if (step.isFailed) return 'failed'
  if (step.i === step.pivot) return 'silent'
  if (step.isDone || step.i < step.pivot) return 'done'
  return step.isWorking && step.pivot === -1 ? 'works' : 'open'
}

function viewTwoPhase(world: World<Shop>, order: string, ticket: Ticket | undefined): TicketView {
  const customer = order.slice(0, 2)
  const cells = servicesOf(world).map((service) => twoPhaseCell(world, service, order, ticket))
  const isCommitted = ticket?.course === 'committed' || cells.some(({ second }) => second === 'committed')
  const isHeld =
    cells.some(({ second, isSaving }) => second === 'due' || isSaving) ||
    SERVICES.some((id) => taskAt(world, id, order) !== undefined)
  const ending = isCommitted ? (isWrittenOff(world, order) ? 'writtenOff' : 'done') : 'failed'
  const state =
    ticket === undefined ? (isHeld ? 'lost' : ending) : ticket.course === 'ended' && !isHeld ? ending : 'open'
  const current = customerOf(world, customer)?.current
  return {
    order,
    customer,
    drink: ticket?.drink ?? (current?.order === order ? current.drink : null),
    state,
    cells,
    desk: recordOf(world, ticket),
    // Presumed abort: an abort is never logged.
    hasCommit: isCommitted,
    log: isCommitted ? 'commit' : state === 'failed' || ticket?.course === 'ended' ? 'no commit' : 'no decision',
    blockedSince: blockedSince(world, order),
    why: ticket?.why ?? null,
  }
}

const taskAt = (world: World<Shop>, id: Service, order: string) =>
  serviceOf(world, id)?.tasks.find((task) => task.order === order)

const isVotingNo = (world: World<Shop>, id: Service, order: string): boolean =>
  world
    .flights()
    .some(({ from, message }) => from === id && message.type === 'Vote' && message.order === order && !message.yes)

function twoPhaseCell(world: World<Shop>, service: Service, order: string, ticket: Ticket | undefined): CellView {
  const books = booksOf(world, service)
  const end = books === null ? undefined : lookUp(books.ended, order)
  const isPrepared = preparedAt(world, service).includes(order)
  const self = serviceOf(world, service)
  const wasPrepared = end === 'committed' || (end === 'aborted' && self?.votes.some((vote) => vote.order === order))
  const isSaving =
    self !== null &&
    (lookUp(self.books.ended, order) !== end || (self.books.prepared[order] !== undefined) !== isPrepared)
  const isRefused = ticket?.steps[STEP_OF[service]] === 'refused'
  const work = taskAt(world, service, order)?.state ?? 'open'
  const votesNo = ticket?.why === `${service} votes no` || (end === 'aborted' && isVotingNo(world, service, order))
  return {
    service,
    first: isPrepared || wasPrepared ? 'done' : isRefused || votesNo ? 'failed' : work === 'prepared' ? 'ready' : work,
    second: end === undefined ? (isPrepared ? 'due' : 'none') : end === 'committed' ? 'committed' : 'undone',
    failures: failuresAt(world, service, order, isRefused),
    isWasted: false,
    isSaving,
  }
}

function blockedSince(world: World<Shop>, order: string): Micros | null {
  const waiting = SERVICES.filter(
    (id) => taskAt(world, id, order)?.state === 'prepared' && preparedAt(world, id).includes(order),
  )
  const isOverdue = world.status('desk') === 'down' || waiting.some((id) => (taskAt(world, id, order)?.asks ?? 0) > 0)
  const times = waiting.flatMap((id) => serviceOf(world, id)?.votes.find((vote) => vote.order === order)?.at ?? [])
  return isOverdue && times.length > 0 ? Math.max(...times) : null
}
