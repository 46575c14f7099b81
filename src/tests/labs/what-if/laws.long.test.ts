// The laws of an outcome, over random runs of every topic. No monitor is left out.
import { describe, expect, it } from 'vitest'
import { sidesOf } from '../../../base/sides.ts'
import { SECOND } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import type { AnyLab } from '../../../contract/definition/definition.ts'
import { badNews, isBad, type RunOutcome } from '../../../contract/outcome/result.ts'
import { isSetting } from '../../../contract/pace/played.ts'
import { toneOf } from '../../../contract/situation/situation.ts'
import { actionsIn } from '../../../contract/what-if/actions.ts'
import { sentenceOf } from '../../../contract/what-if/sentences.ts'
import type { Trial } from '../../../contract/what-if/trials.ts'
import { setupAt } from '../../../contract/what-if/variation.ts'
import { contrastsOf } from '../../../contract/what-if/verdict.ts'
import { loadOutcomeParts, outcomeOf, ownRequests } from '../../../engine/outcome/outcome.ts'
import { situationNow } from '../../../engine/pace/situation-now.ts'
import { judgeTimeline } from '../../../engine/timeline/judge-timeline.ts'
import { recorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { paired } from '../../../engine/what-if/paired.ts'
import { labs } from '../../../index.ts'
import type { Run } from '../../../kernel/run.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { IS_EXHAUSTIVE } from '../../../kit/testing/exhaustive.testing.ts'
import type { Player } from '../free-play/player.testing.ts'
import { randomRun } from './random-run.testing.ts'
import { played, trialsOf } from './twins.testing.ts'

const SEEDS = IS_EXHAUSTIVE ? [1, 2, 3, 4, 5, 6] : [1]

const all = (await Promise.all(Object.values(labs).map((load) => load()))) as AnyLab[]
const topics = all.flatMap((lab) => (lab.topics ?? []).map(({ id }, i) => [lab.id, id, lab, i === 0] as const))

const outcomeNow = async (timeline: Timeline) => outcomeOf(timeline, await loadOutcomeParts(timeline.lab))

function timelineAt(lab: AnyLab, run: Run<LabTypes>, at: number): Timeline {
  const timeline = new Timeline(lab, run, { recorders, spacing: 0 })
  timeline.seek(at)
  return timeline
}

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
  const own = new Set(ownRequests(timeline).map(({ id }) => id))
  for (const { operation, verdict, promise, text } of judgeTimeline(timeline, 24)) {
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
    expect(bad.map(({ which }) => which).join(), 'the rules that Checks shows as broken').toContain(monitor)
}

/** Law 2. */
function expectStuckToDiffer({ timeline, narrator }: Player, { runs, until, verdict, names }: Trial): void {
  // Under some faults the page does not trust the lab's headline, but the lab still knows that nothing moves.
  const [own, twin] = runs.map((run, side) => {
    const { view, context } = situationNow(timelineAt(timeline.lab, run, until), { ...narrator, inputs: {} })
    const isStuck = verdict.outcomes[side]?.some((one) => one.kind === 'stuck' && one.id !== 'headline' && isBad(one))
    return isStuck === true || narrator.situate(view, context).state === 'stuck'
  })
  const [hasNews, twinHasNews] = verdict.outcomes.map((outcome) => outcome.some(isBad))
  if (own !== twin || hasNews !== twinHasNews) expect(verdict.told, names[1]).not.toEqual([])
}

/** Law 3. */
function expectNothingForgotten(before: RunOutcome, after: RunOutcome): void {
  const lasting = before.filter((one) => isBad(one) && ['rules', 'lost writes'].includes(one.id))
  const answers = before.filter((one) => one.request !== undefined && isBad(one) && one.at !== undefined)
  const saysSo = after.some(({ id }) => id === 'left out')
  for (const { id, says } of [...lasting, ...(saysSo ? [] : answers)])
    expect(after.find((one) => one.id === id)?.grade, says).toMatch(/allowed|broken/)
}

/** Law 4, for the user's last change of settings that still holds. */
function expectSettingUndone(lab: AnyLab, run: Run<LabTypes>, trials: readonly Trial[]): void {
  const last = actionsIn(run).findLast(isSetting)
  if (last?.command.type !== 'network') return
  const before = setupAt(lab, { ...run, commands: run.commands.slice(0, run.commands.indexOf(last)) }).network
  if (same(before, setupAt(lab, run).network)) return
  expect(trials.map(({ runs }) => setupAt(lab, runs[1]).network)).toContainEqual(before)
}

/** Law 4, for a twin with other servers. */
function expectSameMajorities(lab: AnyLab, { runs, names }: Trial): void {
  for (const { at } of actionsIn(runs[0]).filter(({ command }) => command.type === 'cut')) {
    const [own = [], twin = []] = runs.map((run) => {
      const { world } = timelineAt(lab, run, at)
      const sides = sidesOf({ processes: world.processes, cuts: world.cuts() })
      return sides.map(({ length }) => Math.sign(2 * length - sides.flat().length)).toSorted((a, b) => a - b)
    })
    if (!own.includes(0)) expect(twin, names[1]).toEqual(own)
  }
}

describe.each(topics)('%s, %s', (_, topic, lab, isFirst) => {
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

  it.runIf(isFirst || IS_EXHAUSTIVE)('has fair twins, which differ if only one is stuck or has failed', async () => {
    for (const seed of SEEDS) {
      const player = await randomRun(lab, topic, seed)
      const trials = await trialsOf(player.timeline)
      expectSettingUndone(lab, player.timeline.run(), trials)
      for (const trial of trials) {
        const { group, names, verdict } = trial
        expect(sentenceOf(names[1], verdict, null)).not.toMatch(/undefined|NaN|null|Infinity|no problem with/)
        expectStuckToDiffer(player, trial)
        if (group === 'servers') expectSameMajorities(lab, trial)
        // Law 5.
        if (group.startsWith('without')) expect(verdict.caveats.join(), names[1]).not.toContain('cannot be done')
      }
    }
  })
})
