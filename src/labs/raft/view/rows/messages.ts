import { type Flying, type WorldView, who } from '../../../../kit/index.ts'
import { bent, type Box, hueColor, type Look, type Route } from '../../../../ui/index.ts'
import { factsOf, isReply, type MessageFacts } from '../../view-model/message-facts.ts'
import { isCut } from '../../view-model/reach.ts'
import { isSpentRefusal } from '../../view-model/repeats.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { HEART, TICK } from '../stage/icons.ts'
import { type Columns, xOf } from './columns.ts'
import type { RowsLayout } from './layout.ts'

type Append = Extract<MessageFacts, { type: 'append' }>

/** Whether an AppendEntries is more than a heartbeat to this server. */
export const isNews = ({ entries, prevLogIndex, prevLogTerm, term }: Append, to: ServerView): boolean =>
  entries > 0 || prevLogIndex !== to.lastIndex || prevLogTerm !== to.lastTerm || term < to.term

/** The next such message, commit or snapshot on its way to a server, unless it repeats the one that was just refused. */
export function incomingOf(server: ServerView, world: WorldView) {
  const { id, decided, status } = server
  const flights = world.flights.filter(
    ({ from, to, held }) => to === id && !held && status !== 'down' && !isCut(world, from, to),
  )
  for (const flight of flights.toSorted((a, b) => a.arrivesAt - b.arrivesAt)) {
    const facts = factsOf(flight)
    if (facts?.type === 'snapshot' && flight.payload) return { ...facts, leader: flight.from }
    if (facts?.type !== 'append' || !(isNews(facts, server) || facts.leaderCommit > server.commitIndex)) continue
    if (decided?.type !== 'mismatch' || decided.prevLogIndex !== facts.prevLogIndex)
      return { ...facts, leader: flight.from }
  }
  return null
}

/** An AppendEntries flies along the column that it checks or fills, and so does its reply. Other messages pass the robots. */
export function lookOf(flight: Flying, view: RaftView, world: WorldView, layout: RowsLayout, columns: Columns): Look {
  const [sender, receiver] = [flight.from, flight.to].map((name) => view.servers.find(({ id }) => id === name))
  const facts = factsOf(flight)
  const hollow = isReply(flight)
  const color = sender && receiver ? hueColor(sender.hue) : 'var(--ink)'
  const a = layout.rows.get(flight.from)?.cells
  const b = layout.rows.get(flight.to)?.cells
  if (!facts || !sender || !receiver || !a || !b) {
    const hasRoom = sender && receiver && (layout.spots.get(sender.id)?.x ?? 0) > 80
    return { color, hollow, text: hasRoom ? (flight.payload ?? undefined) : undefined }
  }
  const along = (index: number): Route => {
    const outward = toFollower(hollow ? b : a, hollow ? a : b, layout, xOf(columns, index))
    return hollow ? (share) => outward(1 - share) : outward
  }
  if (isCut(world, sender.id, receiver.id) || receiver.status === 'down') return { color, icon: hollow ? TICK : HEART }
  const way = `${who(sender.id)} → ${who(receiver.id)}`
  switch (facts.type) {
    case 'append': {
      if (!isNews(facts, receiver)) return { color, icon: HEART }
      const { prevLogIndex: index, prevLogTerm } = facts
      const isShort = facts.entries === 1 && !facts.isNoop && (flight.payload?.length ?? 0) <= 10
      const { hue } = sender.recent.find(({ term }) => term === prevLogTerm) ?? sender
      const text =
        index === 0 ? 'from 1' : isShort ? `${way}: ${flight.payload}` : `term ${prevLogTerm} at index ${index}?`
      return { text, color: hueColor(hue), route: along(index + Number(isShort)) }
    }
    case 'refused':
      if (facts.index !== null && isSpentRefusal(flight, view, world)) return { color, hollow }
      return { text: 'no', hollow, color: 'var(--bad)', route: facts.index === null ? undefined : along(facts.index) }
    case 'stored': {
      const known = receiver.followers.find(({ id }) => id === sender.id)?.matchIndex ?? Infinity
      if (facts.index <= known) return { color, icon: TICK }
      return { text: `${way}: yes, up to ${facts.index}`, hollow, color: 'var(--ok)', route: along(facts.index) }
    }
    case 'snapshot':
      return flight.payload
        ? { text: 'snapshot', color: 'var(--grey)', route: along(facts.index) }
        : { color, icon: HEART }
  }
}

const DASH = 0.25

/** A message hurries past other logs, and spends most of its time beside the follower's, where it covers no entry. */
function toFollower(leader: Box, follower: Box, { pitch }: RowsLayout, x: number): Route {
  const down = Number(follower.y > leader.y)
  const from = leader.y + down * leader.height
  const to = follower.y + (1 - down) * follower.height
  const passed = Math.max(0, 1 - (pitch - follower.height) / Math.abs(to - from))
  const route = bent({ x, y: from }, { x, y: to }, 0.15 * passed)
  return (share) => route(passed * Math.min(1, share / DASH) + (1 - passed) * share)
}
