import { type Explainer, type Inquiry, plural, type ProcessId, who } from '../../../kit/index.ts'
import { hasSameUpdates, isOversold, replicaState, savedBy } from '../checks/values.ts'
import { covers } from '../protocol/ids.ts'
import { digest } from '../protocol/messages.ts'
import type { Saved } from '../protocol/state.ts'
import type { Crdt } from '../types.ts'
import { drawDivergence } from './cause/draw-divergence.ts'
import { drawLoss } from './cause/draw-loss.ts'
import { drawMerge } from './cause/draw-merge.ts'
import { mergeRule, OVERSOLD } from './rules.ts'
import { idText, opsText } from './words.ts'

export const explainer: Explainer<Crdt> = { draw }

function draw(inquiry: Inquiry<Crdt>): void {
  const { trace, sketch, headline, event, violation, process } = inquiry
  const { world } = trace
  if (drawLoss(inquiry)) return
  if (headline?.id === 'merge' || violation !== null) {
    const [first = ''] = world.ids('server')
    if (!sayReusedId(inquiry, first) && !drawDivergence(inquiry)) drawMerge(inquiry, { key: headline?.key })
  } else if (headline?.id === 'apart') drawMerge(inquiry, { devices: headline.about })
  else if (event?.type === 'noted' && event.note.type === 'merged')
    sketch.answer(
      'Why does the merge give this result?',
      [isOversold(world) ? OVERSOLD : mergeRule(world.config)],
      event,
    )
  else if (process !== null && world.ids('server').includes(process)) drawDevice(inquiry, process)
  if (violation !== null && event !== null && sketch.question !== null)
    sketch.mark(event, '', { tell: `That breaks the property “${violation.monitor}”.` })
}

function drawDevice(inquiry: Inquiry<Crdt>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const waiting = trace.world.config.mistakes.applyOnArrival ? [] : (replicaState(trace.world, id)?.waiting ?? [])
  if (waiting.length > 0)
    return sketch.answer(`Why does ${who(id)} hold back ${plural(waiting.length, 'update')}?`, [
      `The author of ${opsText(waiting, false)} had seen an update that has not reached ${who(id)}. Causes are applied first.`,
    ])
  if (!sayReusedId(inquiry, id) && !sayLack(inquiry, id)) drawMerge(inquiry, { devices: [id] })
}

function whyReused(own: Saved, theirs: Saved): string | null {
  const opsOf = ({ logs }: Saved) => Object.values(logs).flatMap((log) => log.slice())
  const known = new Map(opsOf(theirs).map((op) => [idText(op.id), digest({ type: 'Operations', ops: [op] })]))
  const twin = opsOf(own).find(
    (op) => known.has(idText(op.id)) && known.get(idText(op.id)) !== digest({ type: 'Operations', ops: [op] }),
  )
  return twin === undefined
    ? null
    : `Two different operations have the id ${idText(twin.id)}, because their author forgot in a crash that it was used. A replica ignores an id that it knows.`
}

function sayReusedId({ trace: { world }, sketch }: Inquiry<Crdt>, id: ProcessId): boolean {
  for (const peer of world.ids('server')) {
    const reason = whyReused(savedBy(world, id), savedBy(world, peer))
    if (reason === null) continue
    sketch.answer(`Why do ${who(id)} and ${who(peer)} differ?`, [reason])
    return true
  }
  return false
}

/** A device that lacks updates, or else has some that another lacks. Returns whether it is one. */
function sayLack({ trace: { world }, sketch }: Inquiry<Crdt>, id: ProcessId): boolean {
  const own = savedBy(world, id)
  const peers = world.ids('server').filter((peer) => !hasSameUpdates(own, savedBy(world, peer)))
  const ahead = peers.find((peer) => !covers(own.seen, savedBy(world, peer).seen))
  const other = ahead ?? peers[0]
  if (other === undefined) return false
  const offline = [id, other].find((device) => savedBy(world, device).offline)
  const isApart = sketch.faultBetween(id, other)
  sketch.answer(`Why do ${who(id)} and ${who(other)} differ?`, [
    `${who(ahead ? id : other)} lacks updates that ${who(ahead ?? id)} has.`,
    offline
      ? `${who(offline)} is offline.`
      : !isApart && 'They are under way, or will go with the next synchronisation.',
  ])
  return true
}
