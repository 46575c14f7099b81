import { withNames } from '../../../base/names.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { happened } from '../../../features/situation/happened.ts'
import { viewWorld } from '../../../engine/worker/world-view.ts'
import { type Command, defaultSetup, type Headline, type World } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { situate } from '../narration/situation/situation.ts'
import type { Kafka } from '../types.ts'

const NOTHING = {
  run: { setup: defaultSetup(lab, 1), commands: [] },
  stories: [],
  operations: [],
  violations: [],
  answers: [],
}

/** The situation of a bare simulation, after the user's `last` command. No message in flight counts as a copy. */
export function headlineOf(world: World<Kafka>, last?: Command<Kafka>): Headline {
  const now = {
    world: { ...viewWorld(lab, world, []), flights: [] },
    at: world.now,
    playing: true,
    selected: null,
    inputs: {},
    mayBegin: true,
  }
  return withNames(namerOf(lab, world), () =>
    situate(lab.observe(world, {}), { ...happened(lab, now, 0, NOTHING), last }),
  )
}
