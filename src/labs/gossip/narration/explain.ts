import {
  type AskedHeadline,
  type Event,
  type Explainer,
  type Inquiry,
  type ProcessId,
  who,
} from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { beliefOf } from '../view-model/beliefs.ts'
import { newestRumour } from '../view-model/spread.ts'
import type { Write } from '../view-model/view-types.ts'
import type { Question } from './subjects.ts'
import { drawLost } from './cause/absence.ts'
import { drawApart, drawReunion, isGone } from './cause/apart.ts'
import {
  drawAnswered,
  drawBelief,
  drawDeclared,
  drawStanding,
  drawSuspected,
  drawTurn,
  drawUnnoticed,
} from './cause/belief.ts'
import { drawViolation } from './cause/violation.ts'
import { drawReconnect } from './cause/death.ts'
import { drawMissedHeartbeat } from './cause/heartbeat.ts'
import { drawJoin, drawLeave, drawShutdown } from './cause/join.ts'
import { drawNews, drawRead } from './cause/news.ts'
import { type Asked, lastStart, liveIn } from './cause/parts.ts'
import { drawAccuser, drawOpenProbe, drawRescue, ownPings, probeOf } from './cause/probe.ts'
import { drawRefutation, lastRefutation } from './cause/refutation.ts'
import { drawRivals } from './cause/rivals.ts'
import { knows, spreadOf } from './cause/spread.ts'

export const explainer: Explainer<Gossip> = {
  draw,
  // The servers that it doubts, or should.
  items: (world, holder) =>
    world.ids('server').filter((id) => beliefOf(world, holder, id) !== 'alive' || world.status(id) !== 'up'),
}

/** The theme's violet, as on the stage. */
const SERVERS = 7
const MOST_TRIED = 20

/** Draws the subject of a question: a broken property, a headline, a belief, a server or an event. */
function draw(inquiry: Inquiry<Gossip>): void {
  const { trace, sketch, event, request, process, item, headline, violation, lost } = inquiry
  const asked = { ...inquiry, until: trace.end, world: trace.world }
  sketch.colour(SERVERS)
  if (headline !== null) drawHeadline({ ...asked, event: null }, headline)
  else if (violation !== null && event !== null) drawViolation(endingAt(asked, event), event, violation)
  else if (lost !== null && event !== null) drawNews(endingAt(asked, event), (lost.data as Write).rumour)
  else if (request !== null) drawNews(asked, request.what.rumour)
  else if (event?.type === 'noted') drawNote(endingAt(asked, event), event)
  else if (event?.type === 'delivered') drawExchange(endingAt(asked, event), event)
  else if (process !== null && trace.world.has(process)) drawProcess(asked, process, item)
  // A scenario may end long after its heal, when the headline has nothing to say.
  else if (event === null && process === null && !drawApart(asked) && trace.events('mended')[0]) drawReunion(asked)
}

const drawProcess = (asked: Asked, id: ProcessId, item: string | null) =>
  item === null ? drawServer(asked, id) : drawBelief(asked, id, item)

/** The same question, as it stood at the end of an event's step. */
function endingAt(asked: Asked, event: Event<Gossip>): Asked {
  const { trace } = asked
  let until = event
  for (let next = event; trace.isSameStep(next, event); next = trace.event(next.seq + 1) as Event<Gossip>) until = next
  return { ...asked, event, until, world: trace.worldAfter(event) }
}

function drawHeadline(asked: Asked, { id, key = '', about: [server, prober] = [] }: AskedHeadline): unknown {
  const { trace, until } = asked
  switch (id as Question) {
    case 'news':
      return drawNews(asked, key || (newestRumour(asked.world) ?? ''), server)
    case 'overwritten':
      return drawRivals(asked, key, server)
    case 'lost': {
      const spread = spreadOf(asked, key)
      return spread && drawLost(asked, spread)
    }
    case 'read': {
      const acts = trace.events('acted', { process: server })
      const read = acts.findLast(({ action }) => action.type === 'read' && (action.client ?? '') === key)
      const answer = read && trace.firstNote('answers', { after: read })
      return answer && drawRead(endingAt(asked, answer), answer)
    }
    case 'rescue':
      return drawSaved(asked, server, prober)
    case 'apart':
      return drawApart(asked, server)
    case 'reunion':
      return drawReunion(asked)
    default:
  }
  if (server === undefined) return undefined
  switch (id as Question) {
    case 'probe':
      return drawProbe(asked, server, prober)
    case 'suspicion':
      return drawSuspected(asked, server, prober)
    case 'verdict':
      return drawDeclared(asked, server)
    case 'refutation': {
      const refuted = lastRefutation(trace, server, until)
      return refuted ? drawRefutation(asked, refuted) : drawJoin(asked, server)
    }
    case 'join':
      return drawJoin(asked, server)
    case 'leave':
      return drawLeave(asked, server)
    default:
      return drawStanding(asked, server)
  }
}

/** The latest probe that an ack has saved: one of these two servers, or else any whose ping was lost. */
function drawSaved(asked: Asked, node?: ProcessId, prober?: ProcessId): void {
  const { trace } = asked
  const pings = ownPings(trace, node ? { from: prober, to: node } : { isLost: true })
  for (const ping of pings.slice(-MOST_TRIED).toReversed()) if (drawRescue(asked, probeOf(trace, ping))) return
}

/** The probe of a server for which `prober` is waiting. */
function drawProbe(asked: Asked, node: ProcessId, prober: ProcessId | undefined): void {
  const { trace, sketch } = asked
  const ping = ownPings(trace, { from: prober, to: node }).at(-1)
  if (ping === undefined) return drawUnnoticed(asked, node)
  sketch.ask(`Why has ${who(ping.from)} no ack from ${who(node)}?`)
  drawOpenProbe(asked, probeOf(trace, ping))
}

function drawNote(asked: Asked, event: Event<Gossip> & { type: 'noted' }): unknown {
  const { note, process } = event
  const isSwim = asked.world.config.detector === 'swim'
  switch (note.type) {
    case 'answers':
      return drawRead(asked, event)
    case 'hears':
      return drawNews(asked, note.rumour, process)
    case 'misses':
      return drawMissedHeartbeat(asked, note.node, process)
    case 'refutes':
      return drawRefutation(asked, { ...event, note })
    case 'believes':
      return isSwim ? drawTurn(asked, { ...event, note }) : drawBelief(asked, process, note.node)
    case 'probeFailed':
      return drawAccuser(asked, { ...event, note })
    case 'suspects':
      return drawSuspected(asked, note.node, process)
    case 'declares':
      return drawDeclared(asked, note.node)
    case 'forgets':
      return note.nodes[0] && isSwim && drawBelief(asked, process, note.nodes[0])
    case 'gone':
      return drawShutdown(asked, event)
    case 'reconnects':
      return drawReconnect(asked, event, note.to)
    case 'joined':
      return drawJoin(asked, process)
    default:
      return undefined
  }
}

/** An exchange of member lists, by the belief that *Events* names. */
function drawExchange(asked: Asked, delivered: Event<Gossip>): void {
  const { trace } = asked
  const about = trace.told(delivered)?.about[1]
  const turn = trace.firstNote('believes', { note: { node: about }, sameStepAs: delivered })
  if (turn) drawTurn(asked, turn)
}

/** A server's own state: that others doubt it, that it lacks the news, or else the latest thing that happened to it. */
function drawServer(asked: Asked, id: ProcessId): unknown {
  const { trace, world, until } = asked
  const rumour = newestRumour(world)
  const isRunning = world.status(id) === 'up'
  const lacksNews = isRunning && rumour !== null && !knows(world, id, rumour)
  const hadNews = trace.firstNote(['tells', 'hears'], { process: id, note: { rumour } }) !== undefined
  if (world.state(id)?.phase === 'joining' && isRunning && !hadNews) return drawJoin(asked, id)
  if (lacksNews) return drawNews(asked, rumour, id)
  const other = liveIn(world).find((one) => one !== id && isGone(world, id, one) && isGone(world, one, id))
  if (world.config.detector === 'swim' && isRunning && other && drawApart(asked, id, other)) return undefined
  if (drawStanding(asked, id)) return undefined
  const refuted = lastRefutation(trace, id, until)
  const started = lastStart(trace, id, until)
  const heard = trace.lastNote(['tells', 'hears'], { process: id })
  const latest = Math.max(refuted?.seq ?? 0, heard?.seq ?? 0, started?.at ? started.seq : 0)
  if (refuted?.seq === latest) return drawRefutation(asked, refuted)
  if (started?.seq === latest) return drawJoin(asked, id)
  const own = trace.lastNote('tells', { process: id })?.note.rumour
  const isLastWrite = own !== undefined && own === trace.lastNote('tells')?.note.rumour
  return rumour === null ? drawAnswered(asked, id) : drawNews(asked, isLastWrite ? own : rumour, id)
}
