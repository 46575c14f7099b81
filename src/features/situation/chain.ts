import type { Cause, SuggestionContext, ToldEvent } from './suggestion.ts'
import { namesBySite } from '../sites/sites.ts'
import { listOf } from '../narration/list-of.ts'

const MOST = 3
/** An important event without a brief stands in the chain if its sentence has at most this many characters. */
const SHORT = 44

export const asCause = ({ brief, text, at, seq }: ToldEvent): Required<Cause> => ({ text: brief ?? text, at, seq })

/** The event line that a cause stands for. */
export const eventOf = ({ events }: SuggestionContext, cause: Cause): ToldEvent | undefined =>
  events.findLast(({ seq }) => seq === cause.seq)

/**
 * The user's last action, and what it led to. A request during a fault follows that fault. Empty until the user acts.
 * @param asked The user's latest request in the lab's own words: `Ada wrote x = 5`.
 */
export function chainOf(context: SuggestionContext, asked?: string): Cause[] {
  const { events, request, requests, world } = context
  const action = events.findLast(({ tone }) => tone === 'user')
  const isFaulty = world.cuts.length > 0 || world.processes.some(({ status }) => status !== 'up')
  const isAsking = request !== undefined && request.cause.seq > (action?.seq ?? -1)
  const roots = [
    ...(action !== undefined && (!isAsking || isFaulty) ? [withEarlierCrashes(asCause(action), context)] : []),
    ...(isAsking ? [{ ...request.cause, text: asked ?? request.cause.text }] : []),
  ]
  const [first] = roots
  if (first === undefined) return []
  const others = requests.filter((one) => one !== request).map(({ client }) => client)
  // What happened to earlier requests is no cause of this one.
  const concerns = ({ seq, isTurn, about }: ToldEvent) =>
    !isAsking || ((isTurn === true || seq > request.cause.seq) && !about.some((id) => others.includes(id)))
  const after = events.filter((event) => event.seq > first.seq && isLink(event) && concerns(event))
  return [...roots, ...weightiest(after, MOST - roots.length).map(asCause)].toSorted((a, b) => a.seq - b.seq)
}

/** One crash seldom does harm, so the cause names all that are in force: `You crashed n3 and n4`. */
function withEarlierCrashes(cause: Required<Cause>, { done, world }: SuggestionContext): Required<Cause> {
  if (done.findLast(({ type }) => type !== 'invoke')?.type !== 'crash') return cause
  const ids = world.processes
    .filter(({ id, status }) => status === 'down' && done.some((one) => one.type === 'crash' && one.process === id))
    .map(({ id }) => id)
  const down = namesBySite(world, ids)
  if (down.length < 2) return cause
  const names = down.length > 3 ? `${ids.length} servers` : listOf(down)
  return { ...cause, text: `You crashed ${names}` }
}

const isLink = ({ brief, text, tone }: ToldEvent): boolean =>
  brief !== undefined || ((tone === 'good' || tone === 'bad') && text.length <= SHORT)

/** Turning points come first. Of too many, the first tells how it began and the latest how it ended. */
function weightiest(events: readonly ToldEvent[], most: number): ToldEvent[] {
  const distinct = [...new Map(events.map((event) => [event.brief ?? event.text, event])).values()]
  const inOrder = distinct.toSorted((a, b) => a.seq - b.seq)
  const turns = inOrder.filter(({ isTurn }) => isTurn)
  if (turns.length > most) return [...turns.slice(0, most > 1 ? 1 : 0), ...turns.slice(-Math.max(1, most - 1))]
  const others = inOrder.filter(({ isTurn }) => !isTurn)
  return [...turns, ...others.slice(Math.max(0, others.length - (most - turns.length)))]
}
