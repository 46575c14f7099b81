import { who } from '../../base/names.ts'
import { formatDuration, MS } from '../../base/units.ts'
import { causeOf, type Line } from '../../features/narration/explain.ts'
import { receivedText } from '../../features/narration/why-words.ts'
import type { Sited } from '../../features/sites/sites.ts'
import { splitSentences } from '../../features/sites/split-sentences.ts'
import type { AnyEvent } from '../messages.ts'
import type { RunPast } from '../timeline/past.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { faultsText } from './faults-text.ts'

const MOST_SENTENCES = 3

/** Sums up a chain of causes: its faults, its first and its last decision, and the event that they led to. */
export function summaryOf(timeline: Timeline, lines: readonly Line[], past: RunPast): string[] {
  const { lab, world } = timeline
  const all = lines
    .toSorted((a, b) => a.event.seq - b.event.seq)
    .flatMap(({ text, event: { seq } }) => {
      const event = past.event(seq)
      return event === null ? [] : { text, event }
    })
  const places = all.flatMap(({ event }) => placeOfFault(past, event) ?? [])
  const faults = faultsText(lab, timeline.run(), places, world)
  const events = all.filter(({ event }) => event.type !== 'commanded')
  const causes = events.slice(0, -1)
  const decisions = causes.filter(({ event }) => isDecision(past, event))
  const chosen = decisions.length > 0 ? decisions : causes.slice(-1)
  const picked = [chosen[0], faults === null ? chosen.at(-1) : undefined, events.at(-1)].flatMap((one) => one ?? [])
  const texts = picked.map(({ text, event }) => firstSentence(inShort(timeline, past, event) ?? text, world))
  return [...new Set([faults ?? [], texts].flat())].slice(0, MOST_SENTENCES)
}

/** The place in the run of the command behind an event. A request is no fault. */
function placeOfFault(past: RunPast, own: AnyEvent): number | undefined {
  const event = own.type === 'commanded' ? own : past.event(causeOf(own, 'command') ?? 0)
  return event?.type === 'commanded' && event.command.type !== 'invoke' ? event.index : undefined
}

/** An event that the lab tells, a timeout or a loss, as opposed to a message that was merely passed on. */
function isDecision(past: RunPast, event: AnyEvent): boolean {
  if (event.type === 'started') return false
  return event.type === 'lost' || (event.type === 'expired' && event.awaits !== null) || past.told(event.seq) !== null
}

/** An arrival or a timeout without its latency and the name of its timer. Undefined for any other event. */
function inShort(timeline: Timeline, past: RunPast, event: AnyEvent): string | undefined {
  if (past.told(event.seq) !== null) return undefined
  if (event.type === 'delivered') return receivedText(timeline.lab, event)
  const set = past.event(causeOf(event, 'timer') ?? 0)
  if (event.type !== 'expired' || event.awaits === null || set === null || causeOf(event, 'command') !== null)
    return undefined
  const wait = formatDuration(Math.round((event.at - set.at) / MS) * MS)
  const { from } = event.awaits
  const sender = from === undefined ? '' : ` from ${who(from)}`
  return `${who(event.process)} waited ${wait} for a message${sender}, but ${whyNoneCame(past, event)}`
}

/** What kept the messages away that a timer awaited. */
function whyNoneCame(past: RunPast, expired: AnyEvent): string {
  const blamed = past.event(causeOf(expired, 'omission') ?? 0)
  if (blamed?.type === 'cut') return 'the link was cut'
  if (blamed?.type === 'lost') return 'it was lost'
  if (blamed?.type === 'crashed') return `${who(blamed.process)} was down`
  if (blamed?.type === 'paused' || blamed?.type === 'stalled') return `${who(blamed.process)} was ${blamed.type}`
  return 'it did not come in time'
}

function firstSentence(text: string, run: Sited): string {
  const [first = ''] = splitSentences(text, run)
  return /[.!?]”?$/.test(first) ? first : `${first}.`
}
