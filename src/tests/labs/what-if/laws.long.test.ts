// The laws of an outcome, over random runs of every topic. No monitor is left out.
import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { badNews, isBad, type RunOutcome } from '../../../features/outcome/result.ts'
import { toneOf } from '../../../features/situation/situation.ts'
import { contrastsOf } from '../../../features/what-if/verdict.ts'
import { loadOutcomeParts, outcomeOf } from '../../../engine/outcome/outcome.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import { paired } from '../../../engine/what-if/paired.ts'
import { labs } from '../../../index.ts'
import { IS_EXHAUSTIVE } from '../../../kit/testing/exhaustive.testing.ts'
import type { Player } from '../free-play/player.testing.ts'
import { randomRun } from './random-run.testing.ts'
import { played } from './twins.testing.ts'

const SEEDS = IS_EXHAUSTIVE ? [1, 2, 3, 4, 5, 6] : [1]

const all = (await Promise.all(Object.values(labs).map((load) => load()))) as AnyLab[]
const topics = all.flatMap((lab) => (lab.topics ?? []).map(({ id }) => [lab.id, id, lab] as const))

const outcomeNow = async (timeline: Timeline) => outcomeOf(timeline, await loadOutcomeParts(timeline.lab))

function expectWellFormed(outcome: RunOutcome): void {
  expect(new Set(outcome.map(({ id }) => id)).size, 'each id once').toBe(outcome.length)
  for (const { says, topic } of outcome) expect(`${says} ${topic}`).not.toMatch(/undefined|NaN|null|Infinity|\[object/)
  if (outcome.some(isBad)) expect(badNews(outcome), 'bad news that is told').not.toEqual([])
}

/** Law 1. */
function expectAllWarnings(player: Player, outcome: RunOutcome): void {
  const { timeline } = player
  const bad = outcome.filter(isBad)
  const { situation } = player.look()
  if (['bad', 'allowed'].includes(toneOf(situation))) expect(bad, `the headline “${situation.text}”`).not.toEqual([])
  const own = new Set(timeline.ledger.ownRequests().map(({ id }) => id))
  for (const { operation, verdict, promise, text } of player.look().context.answers) {
    if (verdict === 'right') continue
    const isIt = own.has(operation)
      ? ({ subject }: RunOutcome[number]) => same(subject, { type: 'operation', id: operation })
      : ({ id }: RunOutcome[number]) => id.startsWith('other ')
    const grades = bad.filter(isIt).map(({ grade }) => grade)
    expect(grades, `the bubble “${text}”`).not.toEqual([])
    if (promise === 'broken') expect(grades, `the red bubble “${text}”`).toContain('broken')
  }
  const failed = timeline.witness.watched().filter(({ upshot }) => upshot?.held === false)
  for (const { monitor } of [...timeline.witness.violations, ...failed])
    expect(bad.map(({ which }) => which).join(), 'the properties that Checks shows as broken').toContain(monitor)
}

/** Law 3. */
function expectNothingForgotten(before: RunOutcome, after: RunOutcome): void {
  const lasting = before.filter(
    (one) => isBad(one) && ['rules', 'lost writes', 'other answers', 'other failures'].includes(one.id),
  )
  const answers = before.filter((one) => one.request !== undefined && isBad(one) && one.at !== undefined)
  for (const { id, says } of [...lasting, ...answers])
    expect(after.find((one) => one.id === id)?.grade, says).toMatch(/allowed|broken/)
}

describe.each(topics)('%s, %s', (_, topic, lab) => {
  it('has all warnings in its outcome, and forgets none in a long run', async () => {
    for (const seed of SEEDS) {
      const player = await randomRun(lab, topic, seed)
      const outcome = await outcomeNow(player.timeline)
      expectWellFormed(outcome)
      expectAllWarnings(player, outcome)
      player.wait(120 * SECOND * player.speed)
      expectNothingForgotten(outcome, await outcomeNow(player.timeline))
    }
  })

  it('tells a healthy cluster from one whose servers have all crashed', async () => {
    const [healthy, crashed] = await Promise.all([played(lab, topic, []), played(lab, topic, [])])
    for (const { id, role } of crashed.timeline.world.processes)
      if (role !== 'client') crashed.timeline.act({ type: 'crash', process: id })
    for (const player of [healthy, crashed]) player.wait(3 * SECOND * player.speed)
    const outcomes = paired(await outcomeNow(healthy.timeline), await outcomeNow(crashed.timeline))
    expect(contrastsOf(outcomes).filter(({ gain, sides }) => gain < 0 && isBad(sides[1]))).not.toEqual([])
  })
})
