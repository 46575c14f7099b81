import { type Event, type Inquiry, type Noted, type Requested, type Trip, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { values, valueWords } from '../bars.ts'
import { DECIDES, valuesCard } from '../cards.ts'
import { obstacleOf, opening } from '../faults.ts'
import { commitOf, type Logged } from '../logs/copies.ts'
import { commandWords, keyOf } from '../lookups.ts'
import { lastTryAt, repliesTo, requestsOf } from './asking.ts'

/** A request that its client sent again, although the first one counted. False if it went otherwise. */
export function drawRetry(inquiry: Inquiry<Raft>, request: Requested<Raft>, logged: readonly Logged[]): boolean {
  const { trace, sketch } = inquiry
  const { client, completed } = request
  if (trace.world.config.mistakes.noDeduplication && drawTwice(inquiry, request, logged)) return true
  const last =
    completed?.outcome.type === 'ok' && request.what.command.type !== 'get' ? trace.broughtBy(completed) : null
  const first = repliesTo(trace, request).find(({ message }) => message.type === 'ClientReply')
  if (!completed || !last || first?.end?.type !== 'lost' || first.sent.seq >= last.sent.seq) return false
  const askedOf = ({ from, sent }: Trip<Raft>) =>
    requestsOf(trace, request).filter(({ to, arrival }) => to === from && arrival < sent.seq)
  const asked = askedOf(first)[0]
  const retry = askedOf(last).at(-1)
  if (asked === undefined || retry === undefined || asked === retry) return false
  const text = commandWords(request.what.command)
  const serial = `${who(client)} #${retry.message.serial}`
  sketch.ask(`Why is ${text} applied only once?`)
  sketch.bars(values(keyOf(request)))
  sketch.arrow(asked, text)
  sketch.arrow(first, 'saved')
  sketch.arrow(retry, `${text} again`)
  sketch.arrow(last, 'saved', { verdict: 'fine' })
  sketch.mark(first.sent, 'applies it', {
    tell: `${who(first.from)} applies ${text}. Its answer is lost, because ${sketch.obstacle(first)}.`,
  })
  if (retry.from === client)
    sketch.mark(retry.sent, 'no answer: tries again', { tell: `${who(client)} cannot know that, and sends it again.` })
  sketch.mark(last.sent, 'same number: only answers', {
    tell: `${who(last.from)} knows the request by its serial number, and repeats the answer.`,
    shows: valuesCard(['applied', serial], ['retry', serial, DECIDES]),
  })
  sketch.mark(completed, 'saved', { verdict: 'fine', tell: 'This time the answer arrives.' })
  return true
}

/** The retry that a server answers with an entry that was logged before the retry arrived. */
export function drawRepeat(
  { trace, sketch }: Inquiry<Raft>,
  request: Requested<Raft>,
  logged: Logged,
  reply: Trip<Raft>,
) {
  const { from: server, sent } = reply
  const asked = requestsOf(trace, request).filter(({ from }) => from === request.client)
  const retry = asked.findLast(({ to, arrival }) => to === server && arrival < sent.seq)
  if (!retry?.end || retry === asked[0] || retry.arrival <= logged.event.seq) return
  const client = who(request.client)
  const serial = `${client} #${retry.message.serial}`
  sketch.arrow(retry, `${commandWords(request.what.command)} again`)
  if (trace.worldAfter(retry.end).config.mistakes.noDeduplication) return
  sketch.mark(sent, 'same number: counts once', {
    tell: `${client} has sent it again. ${who(server)} knows the request by its serial number, and answers with the result of entry ${logged.entry.index}.`,
    shows: valuesCard([`entry ${logged.entry.index}`, serial], ['retry', serial, DECIDES]),
  })
}

/** Why a client turns to another server: the last one has not answered in time, or does not lead. */
export function drawNextTry(inquiry: Inquiry<Raft>, event: Noted<Raft, 'askedAgain' | 'redirected'>): void {
  const { trace, sketch } = inquiry
  const { process: client, note } = event
  const request = trace.requests().find(({ id }) => id === note.operation)
  const asked = request && requestsOf(trace, request)
  const last = asked?.findLast(({ from, to, sent }) => from === client && to === note.from && sent.seq < event.seq)
  if (!request || !last) return
  const text = commandWords(request.what.command)
  const server = who(note.from)
  sketch.arrow(last, text)
  const redirect = note.type === 'redirected' ? trace.broughtBy(event) : null
  if (redirect) {
    const known = note.to === null ? 'knows no leader' : `takes ${who(note.to)} for the leader`
    sketch.ask(`Why does ${server} send ${who(client)} away?`)
    sketch.arrow(redirect, note.to === null ? 'no leader known' : `ask ${who(note.to)}`)
    sketch.mark(redirect.sent, known, { tell: `${server} does not take “${text}”, and ${known}.` })
    return sketch.mark(event, 'no result', { tell: `${who(client)} gets that answer instead of a result.` })
  }
  const replies = repliesTo(trace, request).filter(({ sent }) => sent.seq > last.arrival && sent.seq < event.seq)
  const reply = replies.find(({ from }) => from === note.from)
  const { causes, clause } = obstacleOf(inquiry, [last, reply], trace.worldAfter(event))
  const crash = trace.firstEvent('crashed', { process: note.from, after: last.arrival, before: reply?.sent ?? event })
  const time = sketch.between(last.sent, event)
  sketch.ask(`Why does ${who(client)} send “${text}” again?`)
  sketch.arrow(reply, reply?.message.type === 'NotLeader' ? 'not the leader' : 'answer')
  sketch.fault([...causes, crash])
  sketch.mark(last.sent, '', { tell: `${who(client)} sends “${text}” to ${server}.` })
  sketch.wait(client, last.sent, event, `waits ${time}`)
  sketch.mark(event, `tries ${who(note.to ?? note.from)}`, {
    tell: `${opening(clause)}${who(client)} has no result after ${time}, and sends the same request to ${who(note.to ?? note.from)}.`,
  })
}

/** Two entries of one request that are both applied, the second one at `at` or with its commit. */
export function drawTwice(
  inquiry: Inquiry<Raft>,
  request: Requested<Raft>,
  logged: readonly Logged[],
  at?: Event<Raft>,
): boolean {
  const { trace, sketch } = inquiry
  const [first, second] = logged.filter(({ entry }) => commitOf(trace, entry))
  const commit = second && commitOf(trace, second.entry)
  if (!first || !second || !commit) return false
  const { client, completed } = request
  const text = commandWords(request.what.command)
  const key = keyOf(request)
  const askedOf = ({ leader, event }: Logged) => lastTryAt(trace, request, leader, event)
  const lost = repliesTo(trace, request).find(
    ({ message, sent }) => message.type === 'ClientReply' && sent.seq < second.event.seq,
  )
  const retry = askedOf(second)
  sketch.ask(`Why is “${text}” applied twice?`)
  sketch.bars(values(key))
  sketch.arrow(askedOf(first), text)
  sketch.arrow(lost, 'saved')
  sketch.arrow(retry, `${text} again`)
  sketch.mark(first.event, `logs it as entry ${first.entry.index}`, {
    tell: `${who(first.leader)} logs “${text}” as entry ${first.entry.index}.`,
  })
  if (retry?.from === client)
    sketch.mark(retry.sent, 'no answer: tries again', {
      tell: `${who(client)} gets no answer in time, and sends the same request again.`,
    })
  const cell = ({ entry }: Logged) =>
    [`entry ${entry.index}`, `${who(client)} #${entry.serial}`, { hue: termHue(entry.term) }] as const
  const end = at && at.seq > commit.seq ? at : commit
  const server = 'process' in end ? end.process : commit.process
  sketch.mark(second.event, `logs it again`)
  sketch.mark(end, key ? `applies it again: ${valueWords(trace.worldAfter(end), server, key)}` : 'applies it again', {
    tell: `${who(server)} should know the retry by its serial number, but that rule is off. It applies entry ${second.entry.index} too.`,
    shows: valuesCard(cell(first), cell(second)),
    mistake: 'noDeduplication',
  })
  if (completed && !at && completed.seq > end.seq && completed.outcome.type === 'ok') {
    sketch.arrow(trace.broughtBy(completed), 'saved')
    sketch.mark(completed, 'saved', { tell: `${who(client)} hears one answer.` })
  }
  return true
}
