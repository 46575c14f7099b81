import { isLostTrip, type ProcessId, type Trip, who } from '../../../../kit/index.ts'
import { SERVICES } from '../../protocol/shop/config.ts'
import type { Shop } from '../../types.ts'
import { openTickets, preparedAt, serviceOf } from '../../view-model/shop/states.ts'
import { label } from '../shop/labels.ts'
import { capitalized, drawCrash, drawFaults, lossesOf, obstacleBetween, type Order, orderAt, the } from './order.ts'
import { drawCommands, drawSteps } from './saga.ts'
import { drawAbort, drawBlocked, drawCast } from './two-phase.ts'

/* Orders that stand still, and customers who hear nothing. */

function labelOf({ message }: Trip<Shop>): string {
  if (message.type === 'Command') return message.undo ? 'undo your step' : 'do your step'
  return message.type === 'Do' ? 'do your part' : label(message)
}

/** What the protocol does about a wait. */
function ruleOf({ world, id }: Order, waiter: ProcessId, awaited: ProcessId): string {
  const course = openTickets(world).find(({ order }) => order === id)?.course
  if (world.ids('client').includes(waiter)) return `Nobody else can answer in its place.`
  if (waiter === 'stock') return 'The message is in its outbox, so it repeats it until the bar confirms.'
  if (waiter === 'bar') return `After ${world.config.remakes + 1} failed tries, the order fails.`
  if (world.config.commit === 'twoPhase')
    return course === 'voting'
      ? 'It has not decided, so at its timeout it may safely abort.'
      : 'An order commits at all four services or at none, so it keeps asking.'
  if (world.stopOf('desk') !== 0) return 'Only the desk starts the next step. It goes on from its log when it is back.'
  if (course === 'back') return 'An undo must not fail, so the desk repeats it until it gets an answer.'
  if (awaited === 'shelf') return 'The drink is made, so the desk repeats the last step until it succeeds.'
  return 'Silence does not tell whether the step happened. The desk repeats it, and in the end undoes it.'
}

/** Why one process hears nothing from another about an order. Returns false if nothing is in the way. */
export function drawWait(order: Order, waiter: ProcessId, awaited: ProcessId): boolean {
  const { sketch, world, end, name, customer } = order
  const ends = [waiter, awaited]
  const talk = order.trips().filter(({ from, to }) => ends.includes(from) && ends.includes(to))
  const stuck = talk.findLast((trip) => isLostTrip(trip) || (trip.fate === 'flying' && world.stopOf(trip.to) !== 0))
  const obstacle = obstacleBetween(order, waiter, awaited)
  if (obstacle === '' && stuck === undefined) return false
  sketch.ask(waiter === customer ? `Why does ${who(customer)} get no answer?` : `Why does ${name} wait?`)
  sketch.show(waiter, awaited)
  if (world.config.commit === 'twoPhase') {
    const quitters = order.notes('finished').filter(({ note }) => note.alone && waiter === 'desk')
    const last = quitters.at(-1)
    const names = capitalized(...quitters.map(({ process }) => process))
    drawCast(order)
    sketch.mark(last, 'aborts alone', {
      tell: `${names} ${quitters.length > 1 ? 'abort' : 'aborts'} alone before the vote, so the order cannot commit.`,
    })
  } else {
    const paid = order.firstNote('stepDone', { note: { step: 'pay' } })
    drawSteps(order)
    if (paid) drawCommands(order, false, ['till'])
    sketch.mark(paid, '', { tell: `${who(customer)} pays. The till commits that at once, on its own.` })
  }
  if (obstacle === '') drawFaults(order, stuck ? [stuck] : [])
  else if (ends.some((id) => world.stopOf(id) !== 0))
    sketch.fault(ends.map((id) => order.trace.event(world.stopOf(id))))
  else sketch.faultBetween(waiter, awaited, world)
  const shown = stuck ?? talk.at(-1)
  if (shown) sketch.arrow(shown, labelOf(shown))
  const silence =
    world.stopOf(waiter) === 0 ? `${capitalized(waiter)} hears nothing from ${the(awaited)}` : 'The order cannot go on'
  const tell = `${silence}: ${obstacle || 'a message was lost'}. ${ruleOf(order, waiter, awaited)}`
  sketch.mark(end, 'waits', { on: waiter, verdict: 'allowed', tell })
  return true
}

/** An order waits for a lock that a blocked order holds. Returns whether it does. */
export function drawQueued(order: Order): boolean {
  const { sketch, world, end, id, name } = order
  const service = SERVICES.find((one) =>
    serviceOf(world, one)?.tasks.some((task) => task.order === id && task.state === 'waits'),
  )
  const [holder] = service === undefined ? [] : preparedAt(world, service)
  if (service === undefined || holder === undefined || !drawBlocked(orderAt(order, holder, end))) return false
  sketch.ask(`Why does ${name} wait?`)
  sketch.mark(end, 'its lock is taken', { on: service, tell: `${name} needs the lock of ${the(service)} too.` })
  return true
}

/** Why a customer is not answered: a message does not get through, or the desk has forgotten the order. */
export function drawUnanswered(order: Order): boolean {
  const { sketch, customer, end } = order
  const server = order.trips('Ready').length > 0 ? 'shelf' : 'desk'
  if (drawWait(order, customer, server)) return true
  const [received] = order.notes('received')
  const [crash] = received === undefined ? [] : lossesOf(order, 'desk', received)
  const hasCommit = order.firstNote('decided', { note: { commit: true } }) !== undefined
  if (crash === undefined || hasCommit || order.world.config.commit === 'saga') return false
  if (!drawAbort(order)) {
    drawCast(order)
    drawCrash(order, crash, 'forgets the order', { tell: 'It logs only commits, so it forgets the order.' })
    sketch.arrow(order.trips('Order')[0], 'order')
  }
  sketch.ask(`Why does ${who(customer)} get no answer?`)
  sketch.mark(end, 'waits', { on: customer, tell: `Nobody knows that ${who(customer)} still waits for an answer.` })
  return true
}

/** Why a drink stayed on the shelf. */
export function drawWrittenOff(order: Order): boolean {
  const { sketch, trace, customer, name } = order
  const [writtenOff] = order.notes('writtenOff')
  const calls = order.trips('Ready')
  const [first] = calls
  if (writtenOff === undefined || first === undefined) return false
  const asked = order.trips('Order')[0]?.sent.seq ?? 0
  const left = trace
    .events(['acted', 'expired', 'crashed'], { process: customer, after: asked, before: writtenOff })
    .find((one) => one.type !== 'expired' || one.timer === 'patience')
  sketch.ask(`Why is the drink of ${name} written off?`)
  sketch.show('shelf', customer)
  sketch.arrow(calls, 'ready')
  sketch.arrow(order.trips('Thanks'), 'thanks')
  if (left?.type === 'expired')
    sketch.mark(left, 'leaves', { tell: `${who(customer)} has waited too long, and leaves.` })
  else if (!sketch.fault(left)) drawFaults(order, order.trips('Ready', 'Thanks'))
  const tell = `The shelf calls, but does not hear that ${who(customer)} has come. A drink cannot be unmade, so there is no refund.`
  sketch.mark(writtenOff, 'writes it off', { verdict: 'allowed', tell })
  return true
}
