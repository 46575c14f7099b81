import { type Event, type ProcessId, who, type World } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import { hintsOf } from '../stand-ins.ts'
import { versionOf, type Write } from './exchange.ts'
import type { Asked } from './looks.ts'
import { includes } from './spread.ts'

/** Marks the hint of a write that a server has kept for an owner, and the fault that has lost it or holds it up. */
export function drawHintFate({ trace, sketch }: Asked, write: Write, owner: ProcessId, until: Event<Ring>): void {
  const { key, wrote } = write
  const kept = trace.firstNote('keepsHint', { note: { key, server: owner }, after: wrote, before: until })
  if (kept === undefined) return
  const keeper = kept.process
  const hasHint = (world: World<Ring>) =>
    hintsOf(world, key).some(
      (one) => one.keeper === keeper && one.owner === owner && includes(one.versions, versionOf(write)),
    )
  if (!hasHint(trace.worldAfter(kept))) return
  sketch.mark(kept, `keeps a hint for ${who(owner)}`)
  const loss = trace
    .events(['wiped', 'crashed'], { process: keeper, after: kept, until })
    .find((one) => hasHint(trace.worldBefore(one)) && !hasHint(trace.worldAfter(one)))
  const world = trace.worldAfter(until)
  const event = loss ?? (hasHint(world) ? trace.event(world.stopOf(keeper)) : null)
  if (!event) return
  const tell = loss
    ? `Its hint for ${who(owner)} ${loss.type === 'crashed' ? 'was not on disk yet, and ' : ''}is gone.`
    : `It has the hint for ${who(owner)}, and hands nothing over while it is ${world.status(keeper)}.`
  if (!sketch.fault(event, { on: keeper, tell })) sketch.mark(event, '', { on: keeper, tell })
  sketch.mark(event, loss ? 'the hint is lost' : 'the hint is stuck', { on: keeper })
}
