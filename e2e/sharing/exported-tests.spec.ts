import { readFileSync } from 'node:fs'
import { expect, test } from '@playwright/test'
import { must } from '../../src/base/assert.ts'
import { Random, stream } from '../../src/base/random.ts'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { IS_EXHAUSTIVE } from '../../src/kit/testing/exhaustive.testing.ts'
import type { SituationCheck } from '../../src/kit/testing/situation-check.ts'
import { exportedTest, playAtRandom } from '../../src/tests/labs/free-play/hand-played.testing.ts'
import { Player } from '../../src/tests/labs/free-play/player.testing.ts'
import { stepsOf } from '../../src/tests/labs/free-play/run-exported.testing.ts'
import { runExported, wrongVersions } from '../support/exported-tests.ts'

type Files = Record<string, { source: string; verdict: unknown }>

/** Each seed is a project of its own. Many more runs are checked without a browser, in `exported-tests.long.test.ts`. */
const [SEEDS, MOVES] = IS_EXHAUSTIVE ? [12, 5] : [1, 3]

for (let seed = 1; seed <= SEEDS; seed++)
  test(`exported tests pass, and fail without an action or at a changed expectation, with seed ${seed} @long`, async () => {
    const files: Files = seed === 1 ? await rareForms() : {}
    for (const id of ['raft', 'gossip', 'ring', 'kafka', 'crdt']) Object.assign(files, await versionsOf(id, seed))
    const all = Object.entries(files)
    const verdicts = await runExported(Object.fromEntries(all.map(([name, { source }]) => [name, source])))
    expect(verdicts).toEqual(Object.fromEntries(all.map(([name, { verdict }]) => [name, verdict])))
  })

async function versionsOf(id: string, seed: number): Promise<Files> {
  const lab = await must(labsOnDisk()[id], 'a lab')()
  const { check } = (await import(`../../src/labs/${id}/checks/situation.testing.ts`)) as { check: SituationCheck }
  // Every other run also uses the menus and settings.
  const source = await exportedTest(await playAtRandom(lab, seed, seed % 2 === 1 ? check : undefined, MOVES), id)
  const random = new Random(stream(seed, id))
  const files: Files = { [`${id}-right`]: { source, verdict: 'passed' } }
  const checked = stepsOf(source).filter(({ isMarked, without }) => !isMarked && without !== source)
  if (checked.length > 0)
    files[`${id}-without`] = { source: random.pick(checked).without, verdict: expect.stringMatching(/^failed at \d+$/) }
  if (IS_EXHAUSTIVE || id === 'raft') files[`${id}-wrong`] = random.pick(wrongVersions(source))
  return files
}

/** A refusal, a loss between two events of one instant, and a test that a release has saved. */
async function rareForms(): Promise<Files> {
  const lab = await must(labsOnDisk()['ring'], 'a lab')()
  const player = await Player.open(lab, must(lab.topics?.[1], 'the topic with three copies'))
  const { timeline } = player
  player.press({ commands: [{ type: 'restart', process: 'n1' }] })
  const refused = await exportedTest(player, 'refused')
  expect(refused).toContain("expect(lab.restart('n1')).rejects")

  player.wait(1_000)
  player.press({
    commands: [{ type: 'invoke', client: 'c1', operation: { type: 'put', key: 'x', value: 'say "hi"', via: 'n1' } }],
  })
  // Each hop takes 15 ms, so both other copies arrive at one instant.
  player.wait(29_999)
  timeline.stepForward()
  const flights = [...timeline.world.flights()]
  player.press({ commands: flights.map(({ id }) => ({ type: 'message', id, do: 'drop' })) })
  const exact = await exportedTest(player, 'exact')
  expect(exact).toContain('within: 1')
  // A hint makes up for the lost copy, so only the write changes the outcome.
  expect(stepsOf(exact).map(({ isMarked }) => isMarked)).toEqual([true, false, true])
  const released = readFileSync(new URL('exported-by-1.2.0.txt', import.meta.url), 'utf8')
  return Object.fromEntries(
    Object.entries({ refused, exact, released }).map(([name, source]) => [name, { source, verdict: 'passed' }]),
  )
}
