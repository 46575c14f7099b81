import { type Event, formatDuration, type ProcessId, who } from '../../../../kit/index.ts'
import type { Update } from '../../protocol/messages.ts'
import type { Gossip } from '../../types.ts'
import { beliefOf, isLive, MAX_MATRIX } from '../../view-model/beliefs.ts'
import { isStillSpreading } from '../reachability.ts'
import { drawVerdict, firstVerdict, lastVerdict } from './accusation.ts'
import { drawPushPullKill } from './violation.ts'
import { type Asked, beliefsAbout, isCutEitherWay, lastTurn, PINK, rowOf, type Turn } from './parts.ts'

/** Why a server has come to believe another dead, and why it still does. */
export function drawDeath(asked: Asked, turn: Turn): void {
  const { trace, sketch, world, until } = asked
  const holder = turn.process
  const { node } = turn.note
  const last = lastVerdict(trace, node, turn)
  if (last === undefined || drawPushPullKill(asked, turn)) return
  const then = trace.worldAfter(turn)
  const declared = firstVerdict(trace, last, (judge) => judge === holder || !then.isCut(judge, holder))
  const isForgotten = beliefOf(world, holder, node) === 'unknown'
  const isOver = isLive(world, node) && !trace.isSameStep(turn, until) && !isCutEitherWay(world, holder, node)
  sketch.ask(
    isForgotten
      ? `Why has ${who(holder)} forgotten ${who(node)}?`
      : `Why does ${who(holder)} believe ${who(node)} dead?`,
  )
  sketch.bars(beliefsAbout(node))
  drawVerdict(asked, declared, isOver || isForgotten ? 'ping' : 'brief')
  const heard = trace.broughtBy(turn)
  if (declared.process !== holder) {
    const suspected = heard ? undefined : lastTurn(trace, holder, node, trace.trigger(turn))
    if (suspected) sketch.wait(holder, suspected, turn, 'suspects it too')
    sketch.arrow(heard, `${who(node)} is dead`, { hue: PINK })
    sketch.mark(turn, heard ? 'believes it' : 'times out too', {
      tell: heard
        ? `${who(holder)} hears it from ${who(heard.from)}, and believes it.`
        : `${who(holder)} has suspected it too, and its own timer runs out.`,
    })
  }
  const forgets = trace.notes('forgets', { process: holder, after: turn }).find((one) => one.note.nodes.includes(node))
  if (isForgotten && forgets) {
    sketch.mark(forgets, `forgets ${who(node)}`, {
      tell: `${sketch.between(turn, forgets)} later, ${who(holder)} drops it from its list.`,
    })
  } else if (isOver) drawLastingDeath(asked, holder, node)
}

/** Why a server that runs and can be reached is still believed dead. */
export function drawLastingDeath({ sketch, world, until }: Asked, holder: ProcessId, node: ProcessId): void {
  const row = world.state(holder)?.members.get(node)
  const incarnation = world.state(node)?.incarnation ?? 0
  if (row === undefined) return
  const hasRefuted = incarnation > row.incarnation
  const isWord = (update: Update) =>
    'node' in update && update.node === node && (update.type === 'alive') === hasRefuted
  const isOver =
    world.ids('server').length <= MAX_MATRIX && !isStillSpreading(world, hasRefuted ? holder : node, isWord)
  const state = hasRefuted
    ? `${who(node)} has refuted it, in incarnation ${incarnation}, and ${who(holder)} has not heard that.`
    : `${who(node)} has not refuted its death with a higher incarnation.`
  sketch.mark(until, hasRefuted ? 'has not heard the refutation' : 'no refutation yet', {
    on: holder,
    verdict: 'allowed',
    tell: `${state}${isOver ? ` No gossip is left that takes the word to ${who(hasRefuted ? holder : node)}.` : ''}`,
    shows: [rowOf(`${who(holder)} has`, row), rowOf(`${who(node)} is`, { standing: 'alive', incarnation }, 'lacks')],
  })
}

/** Why a server calls a member that it does not ping. */
export function drawReconnect(asked: Asked, call: Event<Gossip> & { process: ProcessId }, node: ProcessId): void {
  const { trace, sketch, world } = asked
  const caller = call.process
  const declared = lastVerdict(trace, node, call)
  sketch.ask(`Why does ${who(caller)} call ${who(node)}?`)
  sketch.bars(beliefsAbout(node))
  sketch.show(caller, node)
  if (declared) drawVerdict(asked, firstVerdict(trace, declared), 'ping')
  sketch.mark(call, 'calls a lost member', {
    tell: `${who(caller)} counts ${who(node)} as lost. Every ${formatDuration(world.configOf(caller).reconnectInterval)}, a server may call one such member, picked at random.`,
  })
}
