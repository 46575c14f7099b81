import {
  type Headline,
  headlines,
  isUnderWay,
  MS,
  names,
  obstacle,
  phasesInOrder,
  repairs,
  type Suggestion,
  type SuggestionContext,
  type Suggestions,
  who,
} from '../../../../kit/index.ts'
import { type ClocksConfig, isLastWrite } from '../../protocol/config.ts'
import type { Operation, Request } from '../../protocol/operations.ts'
import { friendAsks, nextPlan } from '../../view-model/controls.ts'
import { eventsOf, idOf, orderBy } from '../../view-model/order.ts'
import type { ClocksView, EventView } from '../../view-model/view-types.ts'
import { friendOf, isNote, keyOf, obstacles } from '../../view-model/words.ts'
import { FACT } from '../facts.ts'
import { asks } from '../subjects.ts'
import { cureOf, outcome, planOf } from './outcome.ts'
import { planPhases } from './phases.ts'

/** The friends and their plans: a request or a letter that is under way or blocked, or else the latest outcome. */
export function ofPlans(view: ClocksView, context: SuggestionContext): Headline {
  const { world, last } = context
  const events = eventsOf(view).filter(({ key }) => key === keyOf(view))
  const latest = events.findLast(({ kind }) => kind === 'decided')
  const unaware = view.friends.filter((friend) => latest && !knows(friend.events, latest)).map(({ id }) => id)
  const isFaultNews = latest === undefined || ['crash', 'pause', 'cut'].includes(last?.type ?? '')
  const told =
    openRequest(view, context) ??
    openLetter(view, events, context) ??
    unreached(view, latest, unaware, context) ??
    (isFaultNews ? fault(view, context) : null) ??
    outcome(view, events, unaware, context)
  const mends = repairs(world, told.about)
  const next = nextSteps(view, events, unaware, context)

  const phases = phasesInOrder(planPhases(view, events, context, isUnderWay(told)), ['travel'])
  return { ...told, phases, suggestions: told.state === 'stuck' ? [...mends, ...next] : [...next, ...mends] }
}

const knows = (own: readonly EventView[], event: EventView): boolean =>
  own.slice(-1).some((last) => idOf(last) === idOf(event) || orderBy('vector', event, last) === 'before')

const DEEDS = { ask: 'show the plan', tell: 'send a letter' }

function openRequest({ friends }: ClocksView, { request, world }: SuggestionContext): Headline | null {
  const held = friends.find(({ waitsUntil, status }) => waitsUntil !== null && status === 'up')
  if (held?.waitsUntil)
    return headlines.waiting(
      `${who(held.id)} holds back the OK until the plan’s stamp is surely past.`,
      asks('commit-wait', [], held.id),
      { waitsUntil: held.waitsUntil },
    )
  if (request?.verdict !== 'waiting') return null
  const what = request.operation as Operation
  const id = what.via ?? friendOf(world, request.client)
  const friend = friends.find((one) => one.id === id)
  const deed = what.type === 'decide' ? `propose ${what.value.slice(0, 20)}` : DEEDS[what.type]
  const isDone = friend?.events.some(({ kind, trueAt }) => kind !== 'heard' && trueAt >= request.cause.at)
  if (friend === undefined || isDone) return null
  if (friend.status !== 'up') {
    const fate = friend.status === 'down' ? 'is lost unless a restart comes first' : 'waits until the pause ends'
    const why = `${who(id)} stopped before your request arrived, so it ${fate}. Earlier plans are safe on disk.`
    return headlines.stuck(`${who(id)} is ${friend.status}, and cannot ${deed}.`, why, { about: [id] })
  }
  const why = `Your request is a message too, and has not reached ${who(id)} yet.`
  const isWriting = world.processes.some((one) => one.id === request.client && one.unsynced > 0)
  const isComing = isWriting || world.flights.some(({ from }) => from === request.client)
  const text = what.type === 'tell' ? sending(world, id, what.to) : `${who(id)} is about to ${deed}.`
  return isComing ? headlines.busy(text, why) : null
}

function sending(world: SuggestionContext['world'], from: string, to: string | undefined): string {
  const blocked = to && obstacles(world, from, to)
  return `${who(from)} sends a letter${blocked ? `, but ${blocked}` : ''}.`
}

/** The latest letter, if nobody has read it and no newer plan has followed. */
function openLetter(
  { friends }: ClocksView,
  events: readonly EventView[],
  context: SuggestionContext,
): Headline | null {
  const { world, events: lines } = context
  const isRead = (sent: EventView) =>
    events.some(({ other, kind }) => kind === 'heard' && other && idOf(other) === idOf(sent))
  const sent = events.findLast(({ kind }) => kind !== 'heard')
  if (sent?.kind !== 'told' || sent.other === null || isRead(sent)) return null
  const from = sent.friend
  const to = sent.other.friend
  const letter = `${who(from)}’s letter${sent.values.length === 1 ? ` with ${sent.values.join().slice(0, 20)}` : ''}`
  const about = [to, from]
  const blocked = obstacles(world, from, to)
  const isWriting = world.processes.some(({ id, unsynced, status }) => id === from && status === 'up' && unsynced > 0)
  if (isWriting || world.flights.some((one) => isNote(one) && one.from === from && one.to === to)) {
    const why = 'A letter carries the sender’s plans and logical clocks. The reader’s logical clocks jump above them.'
    return headlines.busy(sending(world, from, to), why, { about })
  }
  const subject = asks('letter', [idOf(sent)])
  if (lines.some(({ fact, at }) => fact === FACT.refused && at >= sent.trueAt))
    return headlines.warning(`${who(to)} has refused ${letter}: its stamp is too far ahead.`, subject)
  const plans = events.filter((one) => one.kind === 'decided' && orderBy('vector', one, sent) === 'before')
  const reader = friends.find(({ id }) => id === to)
  if (plans.length > 0 && plans.every((plan) => knows(reader?.events ?? [], plan))) {
    const text = `${who(to)} already knows what ${who(from)} plans. Only a further letter has not arrived.`
    const why = `That letter holds no plan that is new to ${who(to)}, so it need not be sent again.`
    return friends.some(({ status }) => status === 'up') ? headlines.calm(text, why) : null
  }
  // A fault that came after the sending may not be what stopped the letter.
  const link = context.actedAt > sent.trueAt + 1 ? '. Now' : ':'
  return blocked === null
    ? headlines.warning(`${letter} has not reached ${who(to)}. Nobody sends it again.`, subject)
    : headlines.stuck(`${letter} has not reached ${who(to)}${link} ${blocked}.`, subject, { about })
}

/** The latest plan can get no further. */
function unreached(
  { friends }: ClocksView,
  latest: EventView | undefined,
  unaware: readonly string[],
  { world }: SuggestionContext,
): Headline | null {
  if (friends.every(({ status }) => status !== 'up'))
    return headlines.allStopped('Their plans and logical clocks are safe on disk.', 'friend')
  const aware = friends.filter(({ id }) => !unaware.includes(id))
  const blocks = unaware.flatMap((to) => aware.map(({ id }) => obstacles(world, id, to)))
  if (latest === undefined || world.flights.some(isNote) || blocks.length === 0 || blocks.includes(null)) return null
  const text = `${names(unaware, { max: 2 })} cannot hear of ${planOf(latest)}: ${blocks[0]}.`
  return headlines.stuck(text, asks('unreached', [idOf(latest)], ...unaware), { about: [...unaware, latest.friend] })
}

function fault({ friends }: ClocksView, { world }: SuggestionContext): Headline | null {
  const stopped = friends.find(({ status }) => status !== 'up')
  const why =
    'A friend decides alone, and saves its plan and its logical clocks on disk. It needs the others only to tell them.'
  if (stopped) return headlines.calm(`${who(stopped.id)} is ${stopped.status}. Whoever runs can still propose.`, why)
  if (world.cuts.length === 0) return null
  return headlines.calm('No letter crosses the cut, but every friend can still propose.', why)
}

/** Propose, tell, answer with another plan; and do it again with a wrong clock. */
function nextSteps(
  view: ClocksView,
  events: readonly EventView[],
  unaware: readonly string[],
  { world, inputs }: SuggestionContext,
): Suggestions {
  const config = world.config as ClocksConfig
  const running = view.friends.filter(({ status }) => status === 'up').map(({ id }) => id)
  const decisions = events.filter(({ kind }) => kind === 'decided')
  const writer = decisions.at(-1)?.friend ?? running[isLastWrite(config) ? 0 : 1]
  const reader = unaware.find((id) => writer !== undefined && obstacle(world, writer, id) === null)
  const rival = running.find((id) => id !== writer) ?? running[0]
  const value = nextPlan(view)
  const isSent = world.flights.some((one) => isNote(one) || (one.facts as Request | undefined)?.type === 'tell')
  const isEven = view.friends.every(({ ahead }) => Math.abs(ahead) < 50 * MS)
  const skew: Suggestion | false = isEven &&
    (!isLastWrite(config) || config.stamp === 'wall') && {
      control: `skew=${view.dial.isSlow ? 30 : 400}`,
      label: 'Make a clock fast',
    }
  const hasRound = decisions.length > 1 && unaware.length === 0
  const hasSpread = unaware.length < running.length - 1
  const tell = writer &&
    reader &&
    !isSent && {
      label: `${who(writer)} tells ${who(reader)}`,
      ...friendAsks(view, world, writer, { type: 'tell', to: reader }),
    }
  return [
    isLastWrite(config) && cureOf(view, events),
    hasRound && skew,
    (!hasSpread && tell) || false,
    rival !== undefined && {
      label: `${who(rival)} proposes ${value}`,
      ...friendAsks(view, world, rival, { type: 'decide', value }),
    },
    tell || false,
    skew,
    decisions.length > 1 &&
      inputs['clock'] !== 'vector' && { control: 'clock=vector', label: 'Show vector clocks', more: true },
  ]
}
