import { must } from '../../../base/assert.ts'
import { withNames } from '../../../base/names.ts'
import type { Micros } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { LaneReplay } from '../../../engine/diagram/lane-replay.ts'
import { Mover } from '../../../engine/move/mover.ts'
import { loadOutcomeParts } from '../../../engine/outcome/outcome.ts'
import type { Work } from '../../../engine/pace/work.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import { actionHandles, arrivalHandle, type Handle, type Movable } from '../../../features/move/handle.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { played } from '../what-if/twins.testing.ts'

/** A command, or a wait of so many milliseconds. */
export type Step = Command<LabTypes> | number

export const invoke = (client: string, operation: object): Step => ({ type: 'invoke', client, operation })

export const play = async (lab: string, topic: string, steps: readonly Step[]) =>
  await played(await must(labsOnDisk()[lab], 'a lab')(), topic, steps)

export function handleOf(timeline: Timeline, name: string): Handle {
  const { lab, world } = timeline
  const handles = withNames(namerOf(lab, world), () => actionHandles(lab, timeline.run()))
  return must(
    handles.find((handle) => handle.name.includes(name)),
    `a handle called ${name}`,
  )
}

/** The first message of this type on a link. Without a sender, it is the last one from anybody. */
export function arrivalOf(timeline: Timeline, type: string, from: string | null, to: string): Handle {
  const { messages } = must(new LaneReplay(timeline, 0, timeline.reached).goOn(Infinity), 'the lanes')
  const found = messages.filter((one) => one.type === type && one.from === (from ?? one.from) && one.to === to)
  return arrivalHandle(must(found.at(from === null ? -1 : 0), `a message ${type}`))
}

export function finish<T>(work: Work<T>): T {
  for (;;) {
    const step = work.next()
    if (step.done === true) return step.value
  }
}

/** Chooses a handle in a diagram from `from` to `to`, and plays its whole strip. */
export async function choose(shown: Timeline, movable: Movable, from: Micros, to: Micros, count = 24): Promise<Mover> {
  const { lab } = shown
  const [model, parts] = await Promise.all([lab.whatIf?.(), loadOutcomeParts(lab)])
  const positions = Array.from({ length: count + 1 }, (_, i) => Math.round(from + ((to - from) * i) / count))
  const mover = new Mover(shown, { lab, model, parts }, { movable, from, to, positions })
  finish(mover.playPositions())
  return mover
}
