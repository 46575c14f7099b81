// The rules of PBFT that a mistake can break without a two-faced primary.
import { type Event, type Inquiry, names, type Noted, who } from '../../../../kit/index.ts'
import { isTraitor } from '../../checks/guarantee.ts'
import type { Generals } from '../../types.ts'
import { requestHue, short } from '../labels.ts'

/** A replica that votes for a second request at one number of one view. */
export function drawSecondVote({ trace, sketch }: Inquiry<Generals>, event: Event<Generals>): void {
  const votes = trace.trips('PrePrepare', 'Prepare')
  const second = votes.find(({ sent }) => sent.seq === event.seq)
  if (second === undefined) return
  const { from } = second
  const { view, number, digest } = second.message
  const own = votes.filter((one) => one.from === from && one.message.view === view && one.message.number === number)
  const first = own.find(({ message }) => message.digest !== digest)
  if (first === undefined) return
  sketch.ask(`Why does ${who(from)} vote twice for number ${number}?`)
  for (const trip of own.filter(({ to }) => to === second.to)) {
    sketch.arrow(trip, `number ${number} is ${short(trip.message.digest)}`, { hue: requestHue(trip.message.digest) })
  }
  const earlier = short(first.message.digest)
  sketch.mark(first.sent, `votes for ${earlier}`, { tell: `${who(from)} votes for ${earlier} at number ${number}.` })
  const tell = `${who(from)} has no record of that vote, and gives the same number to ${short(digest)}.`
  sketch.mark(second.sent, `votes for ${short(digest)}`, { verdict: 'broken', tell })
}

/** A number that one replica executed in one view, and another fills differently in a later view. */
export function drawLostNumber({ trace, sketch }: Inquiry<Generals>, later: Noted<Generals, 'executed'>): void {
  const { number, digest, view } = later.note
  const earlier = trace
    .notes('executed', { note: { number } })
    .find(({ note, process }) => note.digest !== digest && note.view < view && !isTraitor(trace.world, process))
  const begun = trace.firstNote('entered', { note: { view, leads: true } })
  if (earlier === undefined || begun === undefined) return
  const request = short(earlier.note.digest)
  const primary = begun.process
  sketch.ask(`Why do ${names([earlier.process, later.process])} execute different requests?`)
  sketch.cast(primary, { role: 'new primary' })
  sketch.mark(earlier, `executes ${request}`, {
    tell: `In view ${earlier.note.view}, ${who(earlier.process)} executes ${request} at number ${number}.`,
  })
  const reports = trace.trips('ViewChange', { to: primary, message: { view }, arrivedBefore: begun })
  const hasIt = ({ message }: (typeof reports)[number]) =>
    message.prepared.some((one) => one.number === number && one.digest === earlier.note.digest)
  for (const report of reports.filter((one) => one === reports.findLast(({ from }) => from === one.from))) {
    if (hasIt(report)) sketch.arrow(report, `${request} is prepared`, { hue: requestHue(earlier.note.digest) })
    else sketch.arrow(report, `no certificate for ${request}`)
  }
  const reason = reports.some(hasIt) ? `does not take over ${request}` : `has no report of ${request}`
  sketch.mark(begun, `begins view ${view}`, { tell: `The new primary ${who(primary)} ${reason}.` })
  const instead = digest === 'nothing' ? 'the null request' : short(digest)
  const tell = `In view ${view}, ${who(later.process)} executes ${instead} at the same number.`
  sketch.mark(later, `executes ${instead}`, { verdict: 'broken', tell })
}

/** A client that has accepted a traitor's reply. */
export function drawBelievedLie({ trace, sketch }: Inquiry<Generals>, event: Event<Generals>): void {
  const request = trace.requests().find(({ completed }) => completed?.seq === event.seq)
  const reply = trace.broughtBy(event)
  if (request === undefined || reply?.message.type !== 'Reply' || !isTraitor(trace.world, reply.from)) return
  const client = who(request.client)
  const result = `“${reply.message.result}”`
  sketch.ask(`Why does ${client} accept a wrong result?`)
  sketch.cast(reply.from, { role: 'traitor' })
  sketch.mark(request.invoked, `asks: ${request.text}`, { tell: `${client} sends a request.` })
  sketch.arrow(reply, result)
  sketch.mark(reply.sent, 'lies', { tell: `The traitor ${who(reply.from)} replies ${result}.` })
  const tell = `${client} accepts that, although no honest replica has given this result.`
  sketch.mark(event, 'believes it', { verdict: 'broken', tell })
}
