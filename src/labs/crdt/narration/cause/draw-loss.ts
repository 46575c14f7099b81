import { castName, type Inquiry, who } from '../../../../kit/index.ts'
import type { Crdt } from '../../types.ts'
import { deedOf, shownOn } from './draw-merge.ts'

/** An update that was lost with its author's disk. Returns whether this is the question. */
export function drawLoss({ trace, sketch, event, lost }: Inquiry<Crdt>): boolean {
  if (lost === null || event?.type !== 'wiped') return false
  const update = trace.notes('updated').find(({ seq, process }) => seq >= lost.begun && process === event.process)
  if (update === undefined || !trace.isSameStep(update, trace.event(lost.begun))) return false
  const name = castName(update.process)
  const deed = deedOf([update], trace.world.config.tickets > 0)
  const devices = trace.world.ids('server')
  sketch.people(...devices)
  sketch.show(...devices)
  sketch.bars((world, id) => ({ label: shownOn(world, id) }))
  sketch.mark(update, deed, { tell: `${name} ${deed}, and the laptop saves that without asking anyone.` })
  const tell = `${who(update.process)} loses its disk, and no other laptop has the update.`
  sketch.mark(event, 'disk lost', { verdict: 'allowed', tell })
  sketch.ask(`Why is ${name}’s update lost?`)
  return true
}
