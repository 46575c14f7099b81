import { formatDuration, type ProcessId, who } from '../../../../kit/index.ts'
import { beliefOf, holdsBeliefs, isLive } from '../../view-model/beliefs.ts'
import { drawSuspicion, drawVerdict, firstVerdict, lastVerdict } from './accusation.ts'
import { drawApart } from './apart.ts'
import { drawOldNews, drawRaise } from './violation.ts'
import { drawDeath } from './death.ts'
import { drawStop } from './faults.ts'
import { drawMissedHeartbeat } from './heartbeat.ts'
import { drawJoin, drawLeave } from './join.ts'
import {
  type Asked,
  beliefsAbout,
  drawHops,
  isCutEitherWay,
  lastStart,
  lastTurn,
  liveIn,
  type Turn,
  turnsAbout,
  wayOfWord,
} from './parts.ts'
import { drawFailedProbe, drawOpenProbe, ownPings, probeOf } from './probe.ts'
import { drawReadmission } from './readmission.ts'
import { drawRefutation, drawReturn, lastRefutation } from './refutation.ts'

/** Why one server believes what it does about another. */
export function drawBelief(asked: Asked, holder: ProcessId, node: ProcessId): void {
  const { trace, world, until } = asked
  if (holder === node || !world.has(node) || !holdsBeliefs(world.state(holder))) return
  const belief = beliefOf(world, holder, node)
  const last = lastTurn(trace, holder, node, until)
  const turn = last && last.seq > (lastStart(trace, holder, until)?.seq ?? 0) ? last : undefined
  if (world.config.detector !== 'swim') return belief === 'alive' ? undefined : drawMissedHeartbeat(asked, node, holder)
  if (belief === 'alive' && world.status(node) !== 'up') return drawUnnoticed(asked, node, holder)
  if (turn !== undefined) return drawTurn(asked, turn)
  if (belief === 'alive') return drawAnswered(asked, node, holder)
  if (belief !== 'unknown' || drawApart(asked, holder, node)) return
  const startOf = (id: ProcessId) => lastStart(trace, id, until)?.seq ?? 0
  if (startOf(node) > startOf(holder)) drawJoin(asked, node, holder)
  else if (isLive(world, node)) drawJoin(asked, holder)
}

/** Why a server came to a belief, and why it still holds it. */
export function drawTurn(asked: Asked, turn: Turn): void {
  const { trace, sketch, until } = asked
  const holder = turn.process
  const { node, standing, incarnation, before } = turn.note
  if (standing === 'left') return drawLeave(asked, node, turn)
  if (standing === 'dead') return drawDeath(asked, turn)
  if (standing === 'suspect') {
    sketch.ask(`Why does ${who(holder)} suspect ${who(node)}?`)
    return drawSuspicion(asked, turn)
  }
  if (drawOldNews(asked, turn, holder, node) || drawRaise(asked, turn, holder, node)) return
  const isRestarted = (lastStart(trace, node, until)?.at ?? 0) > 0
  if (!isRestarted && drawReadmission(asked, turn)) return
  const refuted = lastRefutation(trace, node, turn)
  if (before !== 'unknown' && refuted?.note.incarnation === incarnation) return drawRefutation(asked, refuted, turn)
  if (isRestarted && before === 'unknown') return drawJoin(asked, node, holder)
  sketch.ask(`Why does ${who(holder)} believe ${who(node)} alive?`)
  sketch.bars(beliefsAbout(node))
  const path = wayOfWord(trace, turn, turn)
  drawHops(asked, path, path, ({ message }) => `${message.type === 'PushPull' ? 'list: ' : ''}${who(node)} is alive`)
  drawReturn(asked, turn)
}

/** Why a server was declared dead: the first verdict of the latest accusation. False if there is none. */
export function drawDeclared(asked: Asked, node: ProcessId): boolean {
  const last = lastVerdict(asked.trace, node, asked.until)
  if (last === undefined) return false
  asked.sketch.ask(`Why is ${who(node)} declared dead?`)
  asked.sketch.bars((_, id) => (id === node ? { label: 'running' } : null))
  drawVerdict(asked, asked.event === last ? last : firstVerdict(asked.trace, last), 'brief')
  return true
}

/** The suspicion of `holder`, or else the oldest that stands. */
export function drawSuspected(asked: Asked, node: ProcessId, holder?: ProcessId): void {
  const { trace, sketch, world, until } = asked
  const open = turnsAbout(trace, node, until).filter(
    ({ process, note }) => note.standing === 'suspect' && world.state(process)?.suspicions.has(node),
  )
  const latest = open.filter((turn) => open.findLast(({ process }) => process === turn.process) === turn)
  const turn = latest.find(({ process }) => process === holder) ?? latest[0]
  if (turn === undefined) return
  sketch.ask(asked.event ? `Why does ${who(turn.process)} suspect ${who(node)}?` : `Why is ${who(node)} suspected?`)
  drawSuspicion(asked, turn)
}

/** What the others make of a server. False if nobody doubts it, and it runs. */
export function drawStanding(asked: Asked, node: ProcessId): boolean {
  const { world } = asked
  const others = world.ids('server').flatMap((id) => (id === node ? [] : (world.state(id) ?? [])))
  if (world.config.detector !== 'swim') drawMissedHeartbeat(asked, node)
  else if (world.durable(node)?.hasLeft || world.state(node)?.phase === 'leaving') drawLeave(asked, node)
  else if (others.some(({ lost }) => lost.has(node))) drawDeclared(asked, node)
  else if (others.some(({ suspicions }) => suspicions.has(node))) drawSuspected(asked, node)
  else if (world.status(node) !== 'up') drawUnnoticed(asked, node)
  else return false
  return true
}

/** Why a server that has stopped is still believed alive, by `holder` or by all. */
export function drawUnnoticed(asked: Asked, node: ProcessId, holder?: ProcessId): void {
  const { trace, sketch, world, until } = asked
  const stop = trace.event(world.stopOf(node))
  const observer = holder ?? liveIn(world)[0]
  if (world.status(node) === 'up') return drawUntried(asked, node)
  if (stop === null || observer === undefined) return
  const state = world.status(node)
  sketch.ask(`Why does ${holder ? `${who(holder)} not know` : 'nobody know yet'} that ${who(node)} is ${state}?`)
  const failed = trace.firstNote('probeFailed', { note: { node }, after: stop })
  const isOpen = (id: ProcessId) => id === (holder ?? id) && world.state(id)?.probe?.target === node
  const open = ownPings(trace, { to: node }).find(
    ({ from, message }) => isOpen(from) && world.state(from)?.probe?.seq === message.seq,
  )
  if (open !== undefined) return drawOpenProbe(asked, probeOf(trace, open))
  drawStop(asked, node, until)
  if (failed && failed.process !== observer) drawFailedProbe(asked, failed, 'ping')
  const others = ownPings(trace, { from: observer, sentAfter: stop }).filter(({ to }) => to !== node)
  sketch.arrow(others.slice(-2), 'ping')
  const { probeInterval } = world.configOf(observer)
  const told = failed ? `The suspicion has not reached ${who(observer)}.` : `No probe of ${who(node)} has failed yet.`
  sketch.mark(until, `${failed ? 'has not heard, and ' : ''}has not pinged ${who(node)}`, {
    on: observer,
    tell: `${told} Each server pings only one other every ${formatDuration(probeInterval)}, in a shuffled order.`,
  })
}

/** A link to a running server is cut, and the server at its other end has not pinged across it yet. */
function drawUntried({ sketch, world, until }: Asked, node: ProcessId): void {
  const other = liveIn(world).find((id) => id !== node && isCutEitherWay(world, id, node))
  if (other === undefined) return
  sketch.ask(`Why is ${who(node)} not suspected?`)
  sketch.show(node)
  sketch.faultBetween(other, node)
  sketch.mark(until, `no failed probe of ${who(node)}`, {
    on: other,
    tell: `Only a probe that fails starts a suspicion. ${who(other)} pings one server at a time, and asks helpers before it gives up.`,
  })
}

/** Why a server that runs is believed alive: the latest probe that it has answered. */
export function drawAnswered(asked: Asked, node: ProcessId, holder?: ProcessId): void {
  const { trace, sketch } = asked
  const pings = ownPings(trace, { to: node, fate: 'arrived' }).filter(({ from }) => from === (holder ?? from))
  const probe = pings
    .slice(-2)
    .map((ping) => probeOf(trace, ping))
    .findLast(({ ack }) => ack?.fate === 'arrived')
  sketch.ask(holder ? `Why does ${who(holder)} believe ${who(node)} alive?` : `Why is ${who(node)} believed alive?`)
  const rule = 'A member counts as alive until a probe of it fails.'
  if (!probe?.ack?.end) return sketch.say(rule)
  sketch.arrow(probe.ping, 'ping')
  sketch.arrow(probe.ack, 'ack')
  sketch.mark(probe.ack.end, `“${who(node)} is alive”`, {
    verdict: 'fine',
    tell: `${who(node)} answers the ping of ${who(probe.ping.from)}. ${rule}`,
  })
}
