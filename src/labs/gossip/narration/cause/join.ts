import { type Event, isLostTrip, plural, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { beliefOf } from '../../view-model/beliefs.ts'
import { drawLoss, drawStop } from './faults.ts'
import {
  type Asked,
  BLUE,
  drawHops,
  lastStart,
  liveIn,
  othersAbout,
  rowIn,
  type Turn,
  turnsAbout,
  wayOfWord,
} from './parts.ts'
import { drawRefutation, lastRefutation } from './refutation.ts'

/** How a server that has started gets its member list, and becomes known to `holder` or to all. */
export function drawJoin(asked: Asked, id: ProcessId, holder?: ProcessId): void {
  const { trace, sketch, world, until } = asked
  const started = lastStart(trace, id, until)
  if (started === undefined || world.status(id) === 'down') return
  const refuted = lastRefutation(trace, id, until)
  if (refuted && refuted.seq > started.seq && started.restarted && !holder && !asked.event)
    return drawRefutation(asked, refuted)
  const joined = trace.firstNote('joined', { process: id, after: started, until })
  sketch.show(id)
  const label = 'knows only its seeds'
  const tell = 'It knows only the addresses of its seeds.'
  if (sketch.fault(started, { on: id, tell })) sketch.mark(started, label)
  else sketch.mark(started, label, { tell: `${who(id)} starts. ${tell}` })
  if (joined === undefined) return drawUnanswered(asked, id, started.seq)
  const list = trace.broughtBy(joined)
  sketch.arrow(list && trace.broughtBy(list.sent), 'may I join?')
  sketch.arrow(list, 'my member list', { hue: BLUE })
  sketch.mark(joined, `knows ${plural(joined.note.known, 'server')}`, {
    tell: `${who(joined.note.via)} answers with its member list. Both gossip “${who(id)} is alive”.`,
  })
  const strangers = liveIn(world).filter((one) => one !== id && beliefOf(world, one, id) === 'unknown')
  const stranger =
    strangers.find((one) => (holder ? one === holder : world.isCut(id, one))) ?? (holder ? null : strangers[0])
  if (stranger && asked.event === null) return drawStranger(asked, id, stranger)
  const turn = turnsAbout(trace, id, until).findLast(
    ({ process, note, seq }) => seq > started.seq && note.before === 'unknown' && process === (holder ?? process),
  )
  sketch.ask(holder ? `Why does ${who(holder)} know ${who(id)}?` : `Why is ${who(id)} a member?`)
  if (turn === undefined || (!holder && turn.seq < joined.seq)) return
  const path = wayOfWord(trace, turn, started)
  sketch.bars(othersAbout(id))
  drawHops(asked, path, path.slice(-2), () => `${who(id)} is alive`)
  const last = holder ? '' : ', as the last server'
  sketch.mark(turn, `adds ${who(id)}`, { verdict: 'fine', tell: `${who(turn.process)} hears of ${who(id)}${last}.` })
}

function drawStranger({ trace, sketch, world, until }: Asked, id: ProcessId, stranger: ProcessId): void {
  const isCut = sketch.fault(trace.event(world.cutOf(id, stranger)), { on: stranger })
  sketch.ask(`Why does ${who(stranger)} not know ${who(id)}?`)
  sketch.bars(othersAbout(id))
  sketch.mark(until, isCut ? 'beyond the cut' : 'has not heard yet', {
    on: stranger,
    tell: `No message about ${who(id)} has reached ${who(stranger)}${world.isCut(id, stranger) ? ' across the cut' : ' yet'}.`,
  })
}

/** A server whose calls to its seeds have had no answer. */
function drawUnanswered(asked: Asked, id: ProcessId, since: number): void {
  const { trace, sketch, world, until } = asked
  const lists = trace.trips('PushPull', { sentAfter: since })
  const calls = lists.filter(({ from, message }) => from === id && message.join)
  const replies = lists.filter(({ to, message }) => to === id && message.reply)
  const latest = [...new Map(calls.map((call) => [call.to, call])).values()].slice(0, 3)
  const obstacle = sketch.obstacle([...latest, ...replies.slice(-1)])
  const isStuck = latest.every(({ to, fate }) => fate !== 'flying' || world.status(to) !== 'up')
  if (!drawLoss(asked, [...latest, ...replies], id) && latest[0]) drawStop(asked, latest[0].to, until)
  sketch.ask(`Why has ${who(id)} no member list${isStuck && !replies.some((one) => !isLostTrip(one)) ? '' : ' yet'}?`)
  sketch.arrow(latest, 'may I join?')
  sketch.arrow(replies.at(-1), 'my member list')
  if (calls.length === 0)
    return sketch.say(`${who(id)} is the only seed, so it has nobody to call. It waits until another server calls it.`)
  sketch.mark(until, 'no seed has answered', {
    on: id,
    tell: `No seed has answered${obstacle ? `: ${obstacle}` : ' yet'}. ${who(id)} knows no other address.`,
    shows: [valueRow('seeds called', new Set(calls.map(({ to }) => to)).size), valueRow('answers', 0, 'decides')],
  })
}

/** How word of a leave reaches a server: by `turn`, or else the last to hear it. */
export function drawLeave(asked: Asked, id: ProcessId, given?: Turn): void {
  const { trace, sketch, until } = asked
  const leaves = trace.lastNote('leaves', { process: id, until })
  if (leaves === undefined) return
  const turn =
    given ?? turnsAbout(trace, id, until).findLast((one) => one.seq > leaves.seq && one.note.standing === 'left')
  sketch.ask(
    turn ? `Why does ${who(turn.process)} know that ${who(id)} has left?` : `Why does ${who(id)} not stop at once?`,
  )
  sketch.mark(leaves, '“I am leaving”', { tell: `${who(id)} gossips that it leaves, and runs on until that is sent.` })
  if (turn === undefined) return
  const gone = trace.firstNote('gone', { process: id, after: leaves, until })
  sketch.mark(gone, 'shuts down')
  const path = wayOfWord(trace, turn, leaves)
  drawHops(asked, path, path.slice(-3), () => `${who(id)} has left`)
  sketch.mark(turn, 'no suspicion needed', {
    verdict: 'fine',
    tell: `The word comes from ${who(id)} itself, so ${who(turn.process)} believes it without pings or a suspicion.`,
  })
}

/** Why a server that leaves stops when it does. */
export function drawShutdown({ trace, sketch, world }: Asked, gone: Event<Gossip> & { process: ProcessId }): void {
  const id = gone.process
  const leaves = trace.lastNote('leaves', { process: id, before: gone })
  if (leaves === undefined) return
  const sent = trace.trips([], { from: id, sentAfter: leaves, sentBefore: gone })
  const words = sent.filter(({ message }) => rowIn(message, id)?.standing === 'left')
  const time = sketch.between(leaves, gone)
  const isLate = gone.at - leaves.at >= world.configOf(id).leaveTimeout
  sketch.ask(`Why does ${who(id)} shut down?`)
  sketch.mark(leaves, '“I am leaving”', { tell: `${who(id)} is asked to leave, and gossips that.` })
  sketch.arrow(words.slice(0, 3), `${who(id)} has left`, { hue: BLUE })
  sketch.wait(id, leaves, gone, `runs on for ${time}`)
  sketch.mark(gone, 'shuts down', {
    tell: `After ${time}, ${who(id)} ${isLate ? 'waits no longer' : 'has no news left to send'}, and shuts down.`,
  })
}
