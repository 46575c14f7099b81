import {
  bySeq,
  causeOf,
  type Holding,
  type Inquiry,
  type Noted,
  type ProcessId,
  type Requested,
  who,
  type World,
} from '../../../../kit/index.ts'
import { idOf } from '../../protocol/ids.ts'
import type { Election } from '../../types.ts'
import { hueOf } from '../../view-model/hue.ts'
import { leaderOf, leadersIn, storeOf } from '../../view-model/states.ts'

const leading = (world: World<Election>, id: ProcessId): Holding | null =>
  leaderOf(world, id) === id ? { label: 'leads', hue: hueOf(idOf(id)), kind: 'leads' } : null

/** What began an election, the higher servers that did not answer, and, for `rivals`, who leads beside the winner. */
export function drawWin(inquiry: Inquiry<Election>, won: Noted<Election, 'won'>, what: 'alone' | 'rivals'): void {
  const { trace, sketch } = inquiry
  const startOf = (id: ProcessId, before: number) => trace.lastNote('started', { process: id, before })
  const start = startOf(won.process, won.seq)
  if (start === undefined) return
  const winner = won.process
  const name = who(winner)
  const own = trace.trips(['Election', 'Coordinator'], { from: winner, sentAfter: start })
  const asks = own.filter(({ sent }) => sent.seq < won.seq)
  const news = own.filter(({ sent }) => sent.seq > won.seq).slice(0, idOf(winner) - 1)
  const oks = trace.trips('Ok', { to: winner, sentAfter: start, sentBefore: won })
  const isUntold = (id: ProcessId) => id !== winner && sketch.obstacle(news.find(({ to }) => to === id)) !== ''
  const rival = leadersIn(trace.worldAfter(won)).findLast((id) => idOf(id) > idOf(winner) || isUntold(id))
  const isBoth = what === 'rivals' && rival !== undefined
  if (what === 'rivals' && !isBoth) return
  sketch.ask(isBoth ? `Why do both ${name} and ${who(rival)} lead?` : `Why does ${name} become the leader?`)
  sketch.bars(leading)
  sketch.show(winner)
  const asking = start.note.trigger === 'asked' ? trace.broughtBy(start) : null
  drawStart(inquiry, (asking && startOf(asking.from, asking.sent.seq)) ?? start)
  sketch.arrow([asking, ...asks], 'election')
  sketch.arrow(oks, 'ok, too late')
  sketch.wait(winner, start, won, `waits ${sketch.between(start, won)} for an ok`)
  const { network, config } = trace.worldAfter(won)
  const isSlow = network.latency.type === 'constant' && 2 * network.latency.value >= config.answerTimeout
  const obstacle = sketch.obstacle([...asks, ...oks]) || (isSlow ? 'the timeout is too short for this network' : '')
  const silence = `No higher server answers in time${obstacle && `, because ${obstacle}`}. So ${name} leads.`
  sketch.mark(won, asks.length > 0 ? 'no ok: wins' : 'highest id: wins', {
    tell: asks.length > 0 ? silence : `${name} has the highest id, so it leads at once.`,
  })
  sketch.arrow(news, 'I lead', { hue: hueOf(idOf(winner)) })
  if (!isBoth) return
  const later = { process: [winner, rival], after: won }
  const ends = [...trace.notes(['follows', 'started'], later), ...trace.events(['crashed', 'paused'], later)]
  const [end = trace.end] = ends.toSorted(bySeq)
  sketch.shade([winner, rival], won, end, 'two leaders', 'allowed')
  sketch.mark(end, '', { on: rival, tell: `${who(rival)} leads too, because a winner needs no majority.` })
}

function drawStart({ trace, sketch }: Inquiry<Election>, start: Noted<Election, 'started'>): void {
  const { process: server, note } = start
  const expired = trace.trigger(start)
  const set = expired.type === 'expired' ? trace.event(causeOf(expired, 'timer')) : null
  if (expired.type !== 'expired' || set === null) {
    const how = note.trigger === 'restart' ? 'restarts, and starts' : 'starts'
    return sketch.mark(start, 'starts an election', { tell: `${who(server)} ${how} an election.` })
  }
  const heard = trace.broughtBy(set)
  const awaited = expired.awaits?.from ?? heard?.from
  const isSilence = note.trigger === 'silence'
  const missed = trace.trips(['Heartbeat', 'Coordinator'], {
    from: awaited,
    to: server,
    sentAfter: set,
    sentBefore: start,
  })
  sketch.arrow(heard, isSilence ? 'heartbeat' : 'ok')
  sketch.arrow(missed, isSilence ? 'heartbeat' : 'I lead')
  sketch.wait(server, set, start, `waits ${sketch.between(set, start)} for ${isSilence ? 'a heartbeat' : 'a winner'}`)
  if (awaited !== undefined) sketch.faultBetween(server, awaited, trace.worldAfter(start))
  const obstacle = sketch.obstacle(missed)
  const reason = `${isSilence ? 'hears no heartbeat' : 'got an ok, but hears of no winner'}${obstacle && `, because ${obstacle}`}`
  sketch.mark(start, 'times out', { tell: `${who(server)} ${reason}. It starts an election.` })
}

/** A saved write that another leader's data has replaced. */
export function drawLostWrite({ trace, sketch }: Inquiry<Election>, request: Requested<Election>): void {
  const { id, what, completed, wrong, verdict } = request
  const saved = trace.firstNote('saved', { note: { operation: id } })
  if (wrong?.verdict !== 'lost' || what.type !== 'write' || !completed || !saved) return
  const has = (world: World<Election>, server: ProcessId) => storeOf(world, server).some((one) => one.operation === id)
  const copies = trace.notes('copied', { after: saved, until: wrong })
  const dropped = copies.findLast(({ process }) => process === saved.process) ?? copies.at(-1)
  if (dropped === undefined || has(trace.worldAfter(dropped), dropped.process)) return
  const text = `${what.key} = ${what.value}`
  const other = dropped.note.from
  sketch.ask(`Why is the saved ${text} lost?`)
  sketch.bars((world, server) => {
    if (server === request.client) return null
    const label = `${leading(world, server) ? 'leads, ' : ''}${has(world, server) ? 'has' : 'lacks'} ${text}`
    return { kind: has(world, server) ? 'holds' : 'lacks', ...leading(world, server), label }
  })
  const calls = trace.trips('Call', { message: { operation: id } })
  const unheard = trace.lastTrip('Heartbeat', { from: other, to: saved.process, sentBefore: saved })
  if (sketch.obstacle(unheard) !== '') sketch.arrow(unheard, 'heartbeat')
  sketch.arrow(calls, text)
  sketch.arrow(trace.broughtBy(completed), 'saved', { verdict: 'fine' })
  sketch.mark(saved, 'saves it', {
    tell: `${who(saved.process)} leads and saves ${text}. ${who(other)} never gets it.`,
  })
  sketch.arrow(trace.broughtBy(dropped), 'I lead: take my data', { hue: hueOf(idOf(other)) })
  sketch.mark(dropped, `drops ${text}`, {
    verdict,
    tell: `${who(dropped.process)} follows ${who(other)}, whose data replaces its own.`,
  })
  const lost = trace.event(wrong.seq)
  if (lost && lost.at > dropped.at) sketch.mark(lost, 'no copy left', { tell: `The last copy of ${text} is gone.` })
}
