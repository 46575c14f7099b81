import { type Headline, headlines, listOf, obstacle, type ProcessId, type Reason, who } from '../../../../kit/index.ts'
import type { CellView, TicketView } from '../../view-model/shop/view-types.ts'
import { atService, claim, isArriving, isTalking, type Now, stuck, underWay } from './waits.ts'

const where = ({ cells }: TicketView, test: (cell: CellView) => boolean): ProcessId[] =>
  cells.filter(test).map(({ service }) => service)

const named = (ids: readonly ProcessId[]): string =>
  ids.length > 2 ? `${ids.length > 3 ? 'all four' : 'three'} services` : listOf(ids)

/** The services that have aborted alone, while the desk still hands out the work. */
export const timedOut = (ticket: TicketView): ProcessId[] =>
  where(
    ticket,
    ({ service, second }) =>
      ticket.desk?.course === 'on' && second === 'undone' && !ticket.desk.awaits.includes(service),
  )

/** Where an order of two-phase commit stands, or null if no process works on it. */
export function twoPhaseOrder(now: Now, ticket: TicketView): Headline | null {
  const { order, customer, desk } = ticket
  const name = who(customer)
  const prepared = where(ticket, ({ second }) => second === 'due')
  const saving = where(ticket, ({ isSaving }) => isSaving).filter((id) => obstacle(now.world, id, id) === null)
  const parted = prepared.filter(
    (id) =>
      obstacle(now.world, 'desk', id) !== null && !isArriving(now, 'Decision', 'desk', id) && !saving.includes(id),
  )
  const isDeskUp = now.shop.services.some(({ id, status }) => id === 'desk' && status === 'up')
  if (isDeskUp && desk?.course === 'voting') return voting(now, ticket, desk.awaits)
  if (parted.length > 0) return inDoubt(now, ticket, parted, isDeskUp)
  if (isDeskUp && desk?.course === 'on') return working(now, ticket, desk.awaits[0] ?? 'till')
  const [asker] = prepared
  if (asker !== undefined) {
    const told = ticket.hasCommit ? underWay(now, customer) : aborting(ticket)
    if (prepared.some((id) => isTalking(now, 'desk', id))) return told
    const text = `${named(prepared)} voted yes to ${name}’s order, and will ask desk for the decision.`
    return headlines.waitingFor(now, [asker, `doubt ${order}`], text, claim('blocked', order, asker)) ?? told
  }
  if (saving.length > 0) return ticket.why === null ? underWay(now, customer) : aborting(ticket)
  if (where(ticket, ({ first }) => first === 'ready').some((id) => isArriving(now, 'Prepare', 'desk', id)))
    return underWay(now, customer)
  const isTold = ticket.cells.some(({ service }) => isTalking(now, 'desk', service))
  if (ticket.why !== null && ticket.state === 'open' && isTold) return aborting(ticket)
  const stopped = obstacle(now.world, 'desk', 'desk') ?? 'desk has dropped it'
  const text =
    ticket.why !== null
      ? `${name}’s order is aborted. The services that have not heard that will abort alone.`
      : `${name}’s order stops before the vote: ${stopped}. The services will abort alone.`
  const why =
    'A service that has not voted has promised nothing. Without a request to vote, it drops its work and frees its lock.'
  if (desk?.course === 'committed') return null
  return (
    where(ticket, () => true).flatMap((id) => headlines.waitingFor(now, [id, `idle ${order}`], text, why) ?? [])[0] ??
    null
  )
}

export const aborting = ({ order, customer }: TicketView): Headline =>
  headlines.busy(`desk aborts ${who(customer)}’s order.`, claim('decided', order))

function working(now: Now, ticket: TicketView, id: ProcessId): Headline {
  const name = who(ticket.customer)
  const fault = obstacle(now.world, 'desk', id)
  const gone = timedOut(ticket)
  const doomed = gone.length > 0 ? `${name}’s order cannot commit: ${named(gone)} timed out` : null
  const lead = doomed ? `${doomed}, and` : `${name}’s order waits:`
  if (fault !== null) return stuck(now, `${lead} ${fault}.`, claim('waits', ticket.order, 'desk', id), [id])
  if (doomed)
    return {
      ...atService(now, ticket, id),
      text: `${doomed}, and will vote no.`,
      subject: claim('decided', ticket.order),
    }
  const holder = now.shop.services.find((one) => one.id === id)?.lockedFor
  if (holder && where(ticket, ({ first }) => first === 'waits').includes(id)) {
    const text = `${name}’s order waits for the lock of ${id}, which ${who(holder)} holds.`
    return headlines.busy(text, claim('queued', ticket.order))
  }
  return atService(now, ticket, id)
}

function voting(now: Now, { order, customer, cells }: TicketView, silent: readonly ProcessId[]): Headline {
  const refuser = cells.find(({ second }) => second === 'undone')?.service
  const told = refuser
    ? headlines.busy(`${who(customer)}’s order cannot commit: ${refuser} has aborted.`, claim('decided', order))
    : underWay(now, customer)
  const missing = silent.filter((id) => !isArriving(now, 'Vote', id, 'desk'))
  const faults = missing.map(
    (id) => obstacle(now.world, 'desk', id) ?? (isTalking(now, 'desk', id) ? null : 'a message was lost'),
  )
  const fault = faults.find((one) => one !== null)
  const awaited = missing[faults.indexOf(fault ?? null)] ?? ''
  const text = `A vote for ${who(customer)}’s order is missing: ${fault}. The desk will abort.`
  const subject = claim('waits', order, 'desk', awaited)
  return (fault !== undefined && headlines.waitingFor(now, ['desk', `votes ${order}`], text, subject)) || told
}

/** Prepared participants that cannot hear the desk. */
function inDoubt(now: Now, ticket: TicketView, parted: readonly ProcessId[], isDeskUp: boolean): Headline {
  const { world, config } = now
  const [first = ''] = parted
  const name = who(ticket.customer)
  const fault = obstacle(world, 'desk', first)
  const others = where(ticket, ({ second, isSaving }) => second !== 'due' && !isSaving)
  const helperOf = (id: ProcessId) => others.find((other) => obstacle(world, id, other) === null)
  const asker = parted.find((id) => helperOf(id) !== undefined)

  const ending = isDeskUp ? (ticket.hasCommit ? 'committed' : 'aborted') : null
  const text =
    ending === null
      ? `${name}’s order is blocked: ${named(parted)} voted yes, and ${fault}.${config.askOthers && others.length === 0 ? ' None knows the decision.' : ''}`
      : `${name}’s order is ${ending}, but ${first} has not heard that: ${fault}.`
  const blocked = stuck(now, text, claim('blocked', ticket.order, first), ['desk', first])
  const doubt = (id: ProcessId, plan: string, reason: Reason) => {
    const hears = `${id} hears no decision on ${name}’s order, and will ${plan}.`
    return headlines.waitingFor(now, [id, `doubt ${ticket.order}`], hears, reason) ?? blocked
  }
  if (config.askOthers && asker !== undefined) {
    const why =
      'A service that knows the decision passes it on. One that has not voted aborts, which settles the order too.'
    return doubt(asker, `ask ${helperOf(asker)}`, why)
  }
  const hasty = config.mistakes.giveUpWaiting
    ? first
    : parted.find((id) => id === 'till' && config.mistakes.secondCoordinator)
  if (hasty !== undefined) return doubt(hasty, 'abort alone', claim('blocked', ticket.order, hasty))
  const ask = asker !== undefined && { control: 'ask-others', label: 'Let them ask each other' }
  return { ...blocked, suggestions: [...(blocked.suggestions ?? []), ask] }
}
