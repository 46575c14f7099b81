import { expect, test } from 'vitest'
import { must } from '../../../base/assert.ts'
import { Random, stream } from '../../../base/random.ts'
import { SECOND } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { loadOutcomeParts, outcomeOf } from '../../../engine/outcome/outcome.ts'
import { lookForOutcomes } from '../../../engine/pace/outcomes.ts'
import { pressablesOf } from '../../../features/controls/find-control.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { badNews } from '../../../features/outcome/result.ts'
import { withoutCounts } from '../../../features/pace/stretch.ts'
import { IS_EXHAUSTIVE } from '../../../kit/testing/exhaustive.testing.ts'
import { lab as gossip } from '../../../labs/gossip/lab.ts'
import { exportedTest, replayOf } from './hand-played.testing.ts'
import { Player, sandboxesOf } from './player.testing.ts'
import { randomMove } from './random-move.testing.ts'
import { failingStep } from './run-exported.testing.ts'

/** The HTML file, the slides, the video and the test all end at the last of these. */
const outcomesOf = async (player: Player) =>
  must((await lookForOutcomes(player.timeline, replayOf(player)))(Infinity), 'outcomes').outcomes

async function newsOf(player: Player) {
  const { timeline } = player
  const { text, tone } = player.look().headline
  const results = badNews(outcomeOf(timeline, await loadOutcomeParts(timeline.lab)))
  return {
    headline: tone === 'bad' || tone === 'allowed' ? text : undefined,
    results: results.filter(({ id }) => id !== 'headline'),
  }
}

test('the exports of a long cut in gossip go on until both sides are declared dead', async () => {
  const lab: AnyLab = gossip
  const player = await Player.open(lab, must(lab.topics?.[0], 'a topic'), { servers: 15 })
  const ids = player.timeline.world.ids('server')
  const links = ids.slice(0, 7).flatMap((a) =>
    ids.slice(7).flatMap((b) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
  )
  player.wait(SECOND)
  player.press({ commands: [{ type: 'cut', links }] })
  player.wait(SECOND)
  player.press(
    must(
      pressablesOf(player.look().controls).find(({ id }) => id === 'write'),
      'a button',
    ),
  )
  player.timeline.seek(44 * SECOND)
  const seen = await newsOf(player)
  expect(seen.results.map(({ says }) => says).join()).toContain('15 live servers are wrongly declared dead')
  const last = must((await outcomesOf(player)).at(-1), 'an outcome')
  const source = await exportedTest(player, 'A long cut')
  expect(source).toContain("accusation: { state: 'declared', value: 15 }")
  expect(await failingStep(lab, source)).toBeNull()
  expect(last.headline).toContain(player.look().headline.text)
  expect(last.headline).toContain('15 live servers are wrongly declared dead')
  expect(last.at).toBeLessThan(40 * SECOND)
})

const labs = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))
const SEEDS = IS_EXHAUSTIVE ? 10 : 2

test.each(labs.flatMap(sandboxesOf))('in $id, the last step has the bad news on screen', async ({ id, lab, topic }) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = new Random(stream(seed, id))
    const player = await Player.open(lab, topic, { seed })
    for (const seconds of [5, 5, random.pick([1, 20, 300])]) {
      player.wait(1)
      player.press(randomMove(player, random))
      player.wait(seconds * player.speed * SECOND)
    }
    const seen = await newsOf(player)
    const sharedAt = player.timeline.moment.at
    const last = (await outcomesOf(player)).at(-1)
    if (last === undefined) continue
    player.timeline.seek(last.at)
    const shown = await newsOf(player)
    const where = `seed ${seed}: the page at ${sharedAt}, the step at ${last.at}`
    if (seen.headline) expect(withoutCounts(last.headline), where).toContain(withoutCounts(seen.headline))
    expect(
      shown.results.map((one) => one.id),
      where,
    ).toEqual(expect.arrayContaining(seen.results.map((one) => one.id)))
  }
})
