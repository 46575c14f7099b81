import { Random, stream } from '../../../base/random.ts'
import { SECOND } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { IS_EXHAUSTIVE } from '../../../kit/testing/exhaustive.testing.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import { Player, sandboxesOf } from '../free-play/player.testing.ts'
import { randomMove } from '../free-play/random-move.testing.ts'

const MOVES = 7
/** In seconds of playback: a move that overlaps the one before, an ordinary pause, and a long idle gap. */
const GAPS = [0.1, 0.1, 3, 3, 3, 40]

/** `LAW_SEEDS=40` tries more. */
export const LAW_SEEDS = Array.from(
  { length: Number(process.env['LAW_SEEDS'] ?? (IS_EXHAUSTIVE ? 6 : 1)) },
  (_, i) => i + 1,
)

const labs = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))

/** Free play in every topic, with the moves of its lab's menus. */
export const SANDBOXES = (
  await Promise.all(
    labs.map(async (lab) => {
      const file = new URL(`../../../labs/${lab.id}/checks/situation.testing.ts`, import.meta.url)
      const { check } = (lab.situation ? await import(file.href) : {}) as { check?: SituationCheck }
      return sandboxesOf(lab).map((one) => ({ ...one, check }))
    }),
  )
).flat()

type Sandbox = (typeof SANDBOXES)[number]

/** Makes moves of every kind that the product offers, and yields the run after each gap, with the moves so far. */
export async function* roughRun({ id, lab, topic, check }: Sandbox, seed: number) {
  const player = await Player.open(lab, topic)
  const random = new Random(stream(seed, `laws ${id}`))
  let log = `seed ${seed}`
  yield { player, log }
  for (let i = 0; i < MOVES; i++) {
    const move = randomMove(player, random, check)
    log += `; ${move.label} at ${player.timeline.moment.at} µs`
    player.press(move)
    player.wait(random.pick(GAPS) * SECOND * player.speed)
    yield { player, log }
  }
}
