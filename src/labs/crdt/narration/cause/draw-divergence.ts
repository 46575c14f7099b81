import { castName, castOf, type Inquiry, who } from '../../../../kit/index.ts'
import { sameValue } from '../../checks/monitors.ts'
import { sendsState } from '../../protocol/config.ts'
import type { Crdt } from '../../types.ts'
import { deedOf, ruleLabel, shownOn } from './draw-merge.ts'
import { mergeRule } from '../rules.ts'
import { payload } from '../words.ts'

/** The diagram has room for this many updates and merges. */
const MOST_CHANGES = 8

/**
 * Two devices whose states differ after the same updates, with the latest changes of each. No update need be
 * concurrent for that. Returns whether this is the question.
 */
export function drawDivergence({ trace, sketch, event, violation }: Inquiry<Crdt>): boolean {
  const { config } = trace.world
  if (event === null || violation?.monitor !== sameValue.name || !sendsState(config)) return false
  const [last, other] = violation.nodes
  if (last === undefined || other === undefined) return false
  const changes = trace
    .notes(['updated', 'merged'], { until: event })
    .filter(({ process }) => process === last || process === other)
    .slice(-MOST_CHANGES)
  sketch.bars((world, id) => ({ label: shownOn(world, id) }))
  sketch.people(last, other)
  for (const update of trace.notes('updated').filter((one) => changes.includes(one))) {
    const deed = deedOf([update], config.tickets > 0)
    sketch.mark(update, deed, { tell: `${castName(update.process)} ${deed}.` })
  }
  for (const trip of changes.flatMap((one) => (one.note.type === 'merged' && trace.broughtBy(one)) || [])) {
    sketch.people(trip.from)
    sketch.arrow(trip, payload(trip.message) ?? 'empty', { hue: castOf(trip.from).hue })
  }
  sketch.ask(`Why do ${who(last)} and ${who(other)} differ?`)
  sketch.mark(event, ruleLabel(trace.worldAfter(event), last), { tell: mergeRule(config) })
  return true
}
