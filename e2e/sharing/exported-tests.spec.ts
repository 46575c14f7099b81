import { expect, test } from '@playwright/test'
import { must } from '../../src/base/assert.ts'
import { Random, stream } from '../../src/base/random.ts'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { IS_EXHAUSTIVE } from '../../src/kit/testing/exhaustive.testing.ts'
import type { SituationCheck } from '../../src/kit/testing/situation-check.ts'
import { exportedTest, playAtRandom } from '../../src/tests/labs/free-play/hand-played.testing.ts'
import { Player } from '../../src/tests/labs/free-play/player.testing.ts'
import { runExported, wrongVersions } from '../support/exported-tests.ts'

/** Each batch is a project of its own. */
const [BATCHES, RUNS] = IS_EXHAUSTIVE ? [3, 8] : [1, 2]

for (const id of ['raft', 'gossip', 'ring'])
  for (let first = 1; first <= BATCHES * RUNS; first += RUNS)
    test(`random runs of ${id} from seed ${first} export to tests that pass, and fail at a changed expectation`, async () => {
      const lab = await must(labsOnDisk()[id], 'a lab')()
      const { check } = (await import(`../../src/labs/${id}/checks/situation.testing.ts`)) as { check: SituationCheck }
      const files: Record<string, { source: string; verdict: string }> = {}
      for (let seed = first; seed < first + RUNS; seed++) {
        // Every other run also uses the menus and settings.
        const source = await exportedTest(
          await playAtRandom(lab, seed, seed % 2 === 0 ? check : undefined),
          `seed ${seed}`,
        )
        files[`right-${seed}`] = { source, verdict: 'passed' }
        files[`wrong-${seed}`] = new Random(stream(seed, id)).pick(wrongVersions(source))
      }
      const column = (field: 'source' | 'verdict') =>
        Object.fromEntries(Object.entries(files).map(([name, file]) => [name, file[field]]))
      expect(await runExported(column('source'))).toEqual(column('verdict'))
    })

test('a refusal is expected, and a loss between two events of one instant is given exactly', async () => {
  const lab = await must(labsOnDisk()['ring'], 'a lab')()
  const player = await Player.open(lab, must(lab.topics?.[1], 'the topic with three copies'))
  const { timeline } = player
  player.press({ commands: [{ type: 'restart', process: 'n1' }] })
  const refused = await exportedTest(player, 'refused')
  expect(refused).toContain("expect(lab.restart('n1')).rejects")

  player.wait(1_000)
  player.press({
    commands: [{ type: 'invoke', client: 'c1', operation: { type: 'put', key: 'x', value: '1', via: 'n1' } }],
  })
  // Each hop takes 15 ms, so both other copies arrive at one instant.
  player.wait(29_999)
  timeline.stepForward()
  const flights = [...timeline.world.flights()]
  player.press({ commands: flights.map(({ id }) => ({ type: 'message', id, do: 'drop' })) })
  const exact = await exportedTest(player, 'exact')
  expect(exact).toContain('within: 1')
  expect(await runExported({ refused, exact })).toEqual({ refused: 'passed', exact: 'passed' })
})
