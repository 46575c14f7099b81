import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../base/units.ts'
import type { ButtonControl } from '../../../features/controls/control.ts'
import { Random, stream } from '../../../kit/index.ts'
import { oneIn } from '../../../kit/testing/exhaustive.testing.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import { check as gossipCheck } from '../../../labs/gossip/checks/situation.testing.ts'
import { lab as gossip } from '../../../labs/gossip/lab.ts'
import { check as raftCheck } from '../../../labs/raft/checks/situation.testing.ts'
import { lab as raft } from '../../../labs/raft/lab.ts'
import { check as ringCheck } from '../../../labs/ring/checks/situation.testing.ts'
import { lab as ring } from '../../../labs/ring/lab.ts'
import { Player, sandboxesOf } from './player.testing.ts'
import { randomMove } from './random-move.testing.ts'

const SEEDS = Number(process.env['SUGGESTION_SEEDS'] ?? 4)
const MOVES = 10

const topics = [
  ...sandboxesOf(raft).map((one) => ({ ...one, check: raftCheck as SituationCheck })),
  ...sandboxesOf(gossip).map((one) => ({ ...one, check: gossipCheck as SituationCheck })),
  ...sandboxesOf(ring).map((one) => ({ ...one, check: ringCheck as SituationCheck })),
]

/** Presses a suggestion and takes it back. Returns why it should not be offered, or null. */
function flawOf(player: Player, { commands, begin, scenario, inputs }: ButtonControl): string | null {
  if (begin !== undefined || scenario !== undefined) return 'begins a new run'
  // Raft's forced recovery asks first.
  if (commands === undefined) return inputs?.['force'] === undefined ? 'does nothing to the run' : null
  if (commands.every(({ type }) => type === 'configure')) return 'only changes a setting'
  const [refusal] = player.press({ commands })
  const { processes } = player.look().context.world
  player.timeline.undo()
  if (refusal !== undefined) return `is refused: ${refusal}`
  const asked = commands.flatMap((one) => (one.type === 'invoke' ? [one.client, (one.operation as Asked).via] : []))
  const stopped = processes.find(({ id, status }) => asked.includes(id) && status !== 'up')
  return stopped === undefined ? null : `needs ${stopped.id}, which is ${stopped.status}`
}

interface Asked {
  via?: string
}

describe.each(topics)('the suggestions of $id', ({ lab, topic, check }) => {
  const seeds = Array.from({ length: SEEDS }, (_, i) => i + 1)
  it.each(oneIn(4, seeds))('are actions in this run that can work, seed %i', async (seed) => {
    const player = await Player.open(lab, topic)
    const random = new Random(stream(seed, 'suggestions'))
    const moves: string[] = []
    for (let i = 0; i < MOVES; i++) {
      const screen = player.look()
      const flaws = screen.offers.flatMap((offer) => {
        const flaw = flawOf(player, offer)
        return flaw === null ? [] : `“${offer.label}” ${flaw}`
      })
      expect(flaws, moves.join('; ')).toEqual([])
      const move = randomMove(player, random, check, screen)
      moves.push(move.label)
      player.press(move)
      player.wait(random.unit() * random.unit() * 8 * player.speed * SECOND)
    }
  })
})
