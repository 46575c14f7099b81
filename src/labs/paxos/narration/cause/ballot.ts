import {
  type Holding,
  type Inquiry,
  names,
  type Noted,
  type ProcessId,
  type Trace,
  type Trip,
  who,
  type World,
} from '../../../../kit/index.ts'
import { type Ballot, ballotText, NO_BALLOT } from '../../protocol/ballot.ts'
import type { Slot } from '../../protocol/messages.ts'
import { acceptQuorum, prepareQuorum } from '../../protocol/quorum.ts'
import { atSlot } from '../../protocol/state.ts'
import { hueOf, valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { serverState, syncedBy } from '../../view-model/servers.ts'

type Phase = 'Prepare' | 'Promise' | 'Accept' | 'Accepted'

const tripsOf = <K extends Phase>(trace: Trace<Paxos>, type: K, ballot: Ballot): Trip<Paxos, K>[] =>
  trace.trips(type).filter(({ message }) => 'ballot' in message && message.ballot === ballot)

const votesIn =
  (slot: Slot) =>
  (world: World<Paxos>, id: ProcessId): Holding | null => {
    const state = serverState(world, id)
    const synced = state && syncedBy(world, id)
    const vote = synced && atSlot(synced.votes, slot)
    const where = state?.kind === 'log' ? `slot ${slot}: ` : 'voted '
    if (vote) return { label: `${where}${valueText(vote.value)}`, hue: hueOf(vote.value.id), kind: 'holds' }
    return state?.kind === 'log' ? { label: `${where}empty`, hue: null, kind: 'lacks' } : null
  }

/** A ballot that had to take another value, was beaten, found no quorum, or got its value chosen. */
export function drawBallot(inquiry: Inquiry<Paxos>, began: Noted<Paxos, 'began'>): void {
  const { trace, sketch } = inquiry
  const { process: proposer, note } = began
  const own = <K extends 'asks' | 'beaten' | 'learned' | 'began'>(type: K) =>
    trace.notes(type).find((one) => one.process === proposer && one.seq > began.seq)
  const next = own('began')?.seq ?? Infinity
  const asks = own('asks')
  const beaten = own('beaten')
  const learned = own('learned')
  if (beaten !== undefined && beaten.seq < next) return drawBeaten(inquiry, began, beaten)
  const isAsking = asks?.note.ballot === note.ballot
  if (isAsking && asks.note.bound !== null && asks.note.value.id !== note.value)
    return drawForcedValue(inquiry, asks, note.value)
  const isChosen = isAsking && learned !== undefined && learned.note.votes !== null && learned.seq < next
  const prepares = tripsOf(trace, 'Prepare', note.ballot)
  const promises = tripsOf(trace, 'Promise', note.ballot)
  const accepts = tripsOf(trace, 'Accept', note.ballot)
  const votes = tripsOf(trace, 'Accepted', note.ballot).filter(({ to }) => to === proposer)
  const servers = trace.world.ids('server').length
  const needed = (isAsking ? acceptQuorum : prepareQuorum)(trace.world, servers)
  const attempt = serverState(trace.world, proposer)?.attempt
  const has = (isAsking ? attempt?.open.get(1)?.accepted : attempt?.promises)?.length ?? 0
  const lost = (isAsking ? [...accepts, ...votes] : [...prepares, ...promises]).filter(
    (trip) => sketch.obstacle(trip) !== '',
  )
  const unreached = new Set(lost.map(({ from, to }) => (from === proposer ? to : from)))
  if (!isChosen && (attempt?.ballot !== note.ballot || servers - unreached.size >= needed)) return
  const name = who(proposer)
  const value = isAsking ? asks.note.value.id : (note.value ?? '')
  const look = { hue: hueOf(value) }
  sketch.bars(votesIn(1))
  sketch.mark(began, `wants ${note.value}`, { tell: `${name} begins ballot ${ballotText(note.ballot)}.` })
  const until = isChosen ? learned.seq : Infinity
  const isNeeded = (answers: readonly Trip<Paxos>[], end: number) => (trip: Trip<Paxos>) =>
    end === Infinity || answers.some(({ from, arrival }) => [trip.from, trip.to].includes(from) && arrival < end)
  const forPromise = isNeeded(promises, isAsking ? asks.seq : Infinity)
  sketch.arrow(prepares.filter(forPromise), `prepare ${ballotText(note.ballot)}`)
  sketch.arrow(promises.filter(forPromise), 'promise')
  sketch.arrow(accepts.filter(isNeeded(votes, until)), `accept ${value}`, look)
  sketch.arrow(votes.filter(isNeeded(votes, until)), 'vote', look)
  if (isAsking) {
    const count = `${prepareQuorum(trace.world, servers)} of ${servers} promises`
    sketch.mark(asks, count, { tell: `With ${count}, ${name} may ask for votes for ${value}.` })
  }
  if (isChosen) {
    sketch.ask(`Why is ${value} chosen?`)
    const count = `${learned.note.votes} of ${servers}`
    const tell = `${count} have voted for ${value} in one ballot, so it is chosen.`
    return sketch.mark(learned, `${count} votes: chosen`, { verdict: 'fine', tell })
  }
  const count = `${has} of the ${needed} ${isAsking ? 'votes' : 'promises'} that it needs`
  sketch.ask(`Why is ${name}’s ballot stuck?`)
  sketch.mark(trace.end, `has ${count}`, {
    on: proposer,
    tell: `${name} has ${count}, because ${sketch.obstacle(lost)}.`,
  })
}

/** The earlier proposal, and the promises that report it. Without a reported vote, a leader fills the slot with a no-op. */
export function drawForcedValue(
  { trace, sketch }: Inquiry<Paxos>,
  asks: Noted<Paxos, 'asks'>,
  wanted: string | null,
): void {
  const { process: proposer, note } = asks
  const { ballot, slot, bound } = note
  const name = who(proposer)
  const value = valueText(note.value)
  const earlier = trace
    .notes('asks')
    .findLast((one) => one.seq < asks.seq && one.note.slot === slot && (bound ?? one.note.ballot) === one.note.ballot)
  const began = trace.notes('began').findLast((one) => one.seq < asks.seq && one.note.ballot === ballot)
  const promises = tripsOf(trace, 'Promise', ballot).filter(({ arrival }) => arrival < asks.seq)
  const promisers = promises.map(({ from }) => from)
  sketch.ask(`Why does ${name} propose ${value} ${wanted === null ? `in slot ${slot}` : `instead of ${wanted}`}?`)
  sketch.bars(votesIn(slot))
  sketch.show(proposer, ...promisers)
  if (earlier !== undefined) {
    const old = valueText(earlier.note.value)
    const accepts = tripsOf(trace, 'Accept', earlier.note.ballot).filter(
      ({ message, sent }) => 'slot' in message && message.slot === slot && sent.seq < (began ?? asks).seq,
    )
    const obstacle = sketch.obstacle(accepts)
    sketch.arrow(accepts, `accept ${old}`, { hue: hueOf(earlier.note.value.id) })
    const tell = `${who(earlier.process)} asks for votes for ${old}${obstacle && `, but ${obstacle}`}.`
    sketch.mark(earlier, `proposes ${old}`, { tell })
    const chosen = trace.notes('learned').find((one) => one.note.slot === slot && one.seq < asks.seq)
    if (chosen?.process === earlier.process)
      sketch.mark(chosen, `${valueText(chosen.note.value)} is chosen`, { verdict: 'fine' })
  }
  if (began !== undefined) {
    const tell = `${name} begins the higher ballot ${ballotText(ballot)}, and must first ask a quorum how it has voted.`
    sketch.mark(began, wanted === null ? 'wants to lead' : `wants ${wanted}`, { tell })
  }
  const reporters: ProcessId[] = []
  for (const promise of promises) {
    const { from, message, sent } = promise
    const vote = 'votes' in message ? message.votes.find((one) => one.slot === slot)?.vote : undefined
    const prepare = tripsOf(trace, 'Prepare', ballot).findLast(({ to, arrival }) => to === from && arrival < sent.seq)
    sketch.arrow(prepare, `prepare ${ballotText(ballot)}`)
    const report = vote ? `I voted ${valueText(vote.value)}` : `no vote${wanted === null ? ` in slot ${slot}` : ''}`
    sketch.arrow(promise, report, { hue: vote ? hueOf(vote.value.id) : null })
    if (vote?.ballot === bound) reporters.push(from)
  }
  const source = reporters.length > 0 ? `reported by ${names(reporters)}` : 'its own'
  sketch.mark(asks, bound === null ? `fills the gap: ${value}` : `must propose ${value}`, {
    tell:
      bound === null
        ? `Its quorum reports no vote in slot ${slot}, so nothing was chosen there. ${name} proposes a ${value}.`
        : `The latest vote, ${source}, is for ${value}. It may be chosen already, so ${name} must propose it.`,
  })
}

function drawBeaten(
  { trace, sketch }: Inquiry<Paxos>,
  began: Noted<Paxos, 'began'>,
  beaten: Noted<Paxos, 'beaten'>,
): void {
  const { process: proposer, note } = beaten
  const news = trace.broughtBy(beaten)
  const rival = trace.notes('began').find((one) => one.note.ballot === note.by)
  if (news === null || rival === undefined) return
  const low = ballotText(note.ballot)
  const high = ballotText(note.by)
  const isBefore = ({ to, arrival }: Trip<Paxos>) => to === news.from && arrival < news.sent.seq
  sketch.ask(`Why does ${who(proposer)}’s ballot ${low} fail?`)
  sketch.bars((world, id) => {
    const promised = (serverState(world, id) && syncedBy(world, id))?.promised ?? NO_BALLOT
    const hue = promised === note.by ? hueOf(rival.note.value ?? '') : null
    return promised === NO_BALLOT ? null : { label: `promised ${ballotText(promised)}`, hue, kind: 'holds' }
  })
  sketch.mark(began, `wants ${began.note.value}`, { tell: `${who(proposer)} begins ballot ${low}.` })
  sketch.mark(rival, `wants ${rival.note.value}`, { tell: `${who(rival.process)} begins the higher ballot ${high}.` })
  const accept = tripsOf(trace, 'Accept', note.ballot).findLast(isBefore)
  sketch.arrow(tripsOf(trace, 'Prepare', note.ballot).findLast(isBefore), `prepare ${low}`)
  sketch.arrow(tripsOf(trace, 'Prepare', note.by).findLast(isBefore), `prepare ${high}`)
  sketch.arrow(accept, `accept ${low}`)
  const kind = news.message.type
  sketch.arrow(news, kind === 'Reject' ? `no, I promised ${high}` : `${kind.toLowerCase()} ${high}`)
  sketch.mark(beaten, `gives up ${low}`, {
    tell: `A server that has promised ${high} refuses lower ballots, so ${who(proposer)} gives up ${low}.`,
  })
}
