import { memo } from 'react'
import { type Flying, type ProcessId, type WorldView, who } from '../../../../kit/index.ts'
import { hueColor, type Look, Wire } from '../../../../ui/index.ts'
import { entryText } from '../../narration/labels.ts'
import { factsOf, isReply } from '../../view-model/message-facts.ts'
import { isCut } from '../../view-model/reach.ts'
import { isSpentRefusal, probeKind } from '../../view-model/repeats.ts'
import { termHue } from '../../view-model/term-hue.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { endOf } from '../describe.ts'
import { HEART, TICK } from './icons.ts'
import type { RaftLayout } from './layout.ts'
import type { Moment } from '../part-props.ts'

/** A link from each leader to the members on its side of any cut. It is dashed to one that does not follow it. */
export function Followings({ view: { servers }, world }: Moment) {
  const leaders = servers.filter(({ role, status }) => role === 'leader' && status !== 'down')
  return leaders.flatMap(({ id: from, hue, followers }) =>
    servers.map(({ id, leaderId, role }) => {
      if (id === from || !followers.some((one) => one.id === id) || isCut(world, from, id)) return null
      const dashed = role !== 'follower' || leaderId !== from
      return <Following key={from + id} to={id} color={hueColor(hue)} {...{ from, dashed }} />
    }),
  )
}

const Following = memo(Wire)

/** A message carries its term's usual hue, which the stage may have given to another term. */
export function lookOf(flight: Flying, view: RaftView, world: WorldView, layout: RaftLayout): Look | null {
  const look = plainLookOf(flight, view, world, layout)
  const sender = view.servers.find(({ id }) => id === flight.from)
  return look && sender && termHue(sender.term) === flight.hue ? { color: hueColor(sender.hue), ...look } : look
}

const REFUSALS = { notUpToDate: 'log behind', oldTerm: 'old term', leaderCurrent: 'has a leader' }

/** A refused vote with its reason, which the message itself does not carry. */
function refusalOf({ from, to }: Flying, { servers }: RaftView, namesVote: boolean): string {
  const { decided, votedFor = null } = servers.find(({ id }) => id === from) ?? {}
  const why = decided?.type === 'vote' && decided.message.candidateId === to ? decided.why : null
  if (why !== null && why !== 'alreadyVoted') return `no: ${REFUSALS[why]}`
  return !namesVote || votedFor === null || votedFor === to ? 'no' : `no: voted ${who(votedFor)}`
}

const LONGEST_PILL = 14

/** Entries and votes are pills. Heartbeats are hearts, and their replies ticks. Other replies are hollow. */
function plainLookOf(flight: Flying, view: RaftView, world: WorldView, layout: RaftLayout): Look | null {
  const { from, to } = flight
  const payload = flight.payload ? entryText(flight.payload) : null
  const facts = factsOf(flight)
  const text = payload !== null && payload.length > LONGEST_PILL ? `${payload.slice(0, LONGEST_PILL - 1)}…` : payload
  if (facts?.type === 'append') {
    // Every heartbeat to an unreachable server repeats its backlog.
    if (layout.isRow && isCut(world, from, to) && !isNearest(from, to, view, world)) return null
    const isAway = isCut(world, from, to) || view.servers.some(({ id, status }) => id === to && status === 'down')
    const probe = isAway ? null : probeKind(flight, view, world)
    if (probe === 'probe')
      return { text: `${layout.sizes.font < 14 ? 't' : 'term '}${facts.prevLogTerm} at ${facts.prevLogIndex}?` }
    if (text === null || probe === 'repeat' || (isAway && (!layout.isRow || facts.isNoop || facts.entries > 1)))
      return { icon: HEART }
    return { text: facts.isNoop ? 'I lead' : text }
  }
  const hollow = isReply(flight)
  if (!layout.spots.has(from) || !layout.spots.has(to)) {
    const isRequest = layout.spots.has(to)
    const [client, server]: ProcessId[] = isRequest ? [from, to] : [to, from]
    const route = layout.clientRoute(endOf(client ?? '', view, world), server ?? '', isRequest)
    // Below a phone's banners a pill has no room, and the client's bubble has the words.
    const [{ hand, y }] = layout.sizes.stands
    return {
      text: hand.y > y ? undefined : (text ?? undefined),
      color: 'var(--ink)',
      ink: hollow ? undefined : 'var(--stage)',
      hollow,
      route,
    }
  }
  // On a phone, a pill at the cut would cover the cut's name.
  if (
    layout.isRow &&
    !hollow &&
    isCut(world, from, to) &&
    (layout.sizes.font < 14 || !isNearest(from, to, view, world))
  )
    return null
  if (flight.type.endsWith('VoteReply') && text === 'no')
    return { text: refusalOf(flight, view, layout.isRow), hollow, color: 'var(--dim)' }
  if (flight.type.endsWith('VoteReply') && !layout.isRow) return { text: `✓ ${text}` }
  if (isSpentRefusal(flight, view, world)) return { hollow }
  if (facts?.type === 'refused')
    return facts.index === null
      ? { text: `no: term ${facts.term}`, hollow }
      : { text: `not at ${facts.index}`, hollow, color: 'var(--bad)' }
  if (facts?.type !== 'stored')
    return { text: flight.type === 'RequestVote' ? `vote ${who(from)}?` : (text ?? undefined), hollow }
  const leader = view.servers.find(({ id }) => id === to)
  const progress = leader?.followers.find(({ id }) => id === from)
  if (progress === undefined || facts.index <= progress.matchIndex || layout.sizes.below === 0) return { icon: TICK }
  const endsRepair = progress.mode === 'probe' && facts.index > progress.nextIndex
  return endsRepair ? { text: `yes, up to ${facts.index}`, hollow, color: 'var(--ok)' } : { text: 'stored', hollow }
}

/** Of the servers beyond a cut, only the nearest is drawn a message, so that lost ones do not pile up at the cut. */
function isNearest(from: ProcessId, to: ProcessId, { servers }: RaftView, world: WorldView): boolean {
  const [start, end] = [from, to].map((name) => servers.findIndex(({ id }) => id === name)) as [number, number]
  return !servers.slice(Math.min(start, end) + 1, Math.max(start, end)).some(({ id }) => isCut(world, from, id))
}
