// The laws of derived answers, for the questions that *Why?* lists. `LAW_SEEDS=40` gives them more seeds.
import { describe, expect, it, vi } from 'vitest'
import { must } from '../../../base/assert.ts'
import { groupsOf } from '../../../base/collections.ts'
import { Random, stream } from '../../../base/random.ts'
import { ms } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { RunRecord } from '../../../engine/explain/derive/record.ts'
import { questionsAbout } from '../../../engine/explain/explain.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import type { Question } from '../../../features/cause/question.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { sample } from '../../../kit/testing/sample.testing.ts'
import { Player, sandboxesOf } from '../free-play/player.testing.ts'
import { ask, moveAndWait } from './asked.testing.ts'
import { expectGood } from './diagram-laws.testing.ts'
import { wrongOrder } from './laws.testing.ts'
import { played } from './played.testing.ts'

const DERIVED = ['raft', 'gossip', 'ring', 'ping']
const labs = await Promise.all(DERIVED.map((id) => must(labsOnDisk()[id], 'a lab')()))

const SEEDS = Array.from({ length: Number(process.env['LAW_SEEDS'] ?? 1) }, (_, i) => i + 1)
const MOVES = 5

const listed = async (timeline: Timeline): Promise<Question[]> => {
  const all = await questionsAbout(timeline, null, namerOf(timeline.lab, timeline.world))
  return groupsOf(all, ({ series }) => series).map(([newest]) => newest)
}

async function expectAnswered(timeline: Timeline, { text, subject, at }: Question): Promise<void> {
  const answer = await ask(timeline, subject)
  const last = must(answer.steps.at(-1), `a step of “${text}”`)
  expect(answer.question).toBe(text)
  if (subject.type === 'event') expect(last.when.at, text).toBe(at)
  expect(wrongOrder(timeline, answer)).toEqual([])
  expect(JSON.stringify(answer.steps)).not.toMatch(/undefined|NaN|"text":""/)
  if (answer.diagram) expectGood(timeline, answer.diagram)
  for (const step of answer.steps)
    if (step.subject)
      expect((await ask(timeline, step.subject)).steps.at(-1)?.when.at, step.text).toBeGreaterThanOrEqual(step.when.at)
}

describe.each(sample(labs.flatMap(sandboxesOf), 4))('the questions of $id', ({ lab, topic }) => {
  it.each(SEEDS)('have true answers that end on their subject, with seed %i', async (seed) => {
    const player = await Player.open(lab, topic, { seed })
    const random = new Random(stream(seed, `questions of ${topic.id}`))
    for (let move = 0; move < MOVES; move++) moveAndWait(player, random)
    for (const question of sample(await listed(player.timeline), 6)) await expectAnswered(player.timeline, question)
  })

  it('find the same changes of a state as a replay of every step does', async () => {
    const player = await Player.open(lab, topic, { seed: 1 })
    const random = new Random(stream(1, `changes in ${topic.id}`))
    for (let move = 0; move < MOVES; move++) moveAndWait(player, random)
    const timeline = new Timeline(lab, player.timeline.run(), { spacing: 50 })
    timeline.goTo(player.timeline.moment)
    const record = new RunRecord(timeline, timeline.seq)
    const sim = new Simulation(lab, timeline.run())
    for (let steps = 0; steps < timeline.moment.steps; steps += 1 + random.int(200)) {
      while (sim.steps < steps) sim.step()
      for (const id of sim.ids('server').slice(0, 3))
        if (sim.status(id) !== 'down') expect(record.stateOf(id, sim.seq)).toEqual(sim.state(id))
    }
  })
})

it('executes only the stretches of a long run that its answer needs', async () => {
  const player = await played('raft', 'consensus', 1, [{ type: 'crash', process: 'n5' }, 500])
  const { timeline } = player
  timeline.seek(ms(300_000))
  timeline.act({ type: 'restart', process: 'n5' })
  timeline.act({ type: 'crash', process: must(timeline.lab.aliases['leader']?.(timeline.world), 'a leader') })
  player.wait(ms(1_000))
  const won = (await listed(timeline)).find(({ text }) => text.includes(' win term '))
  const step = vi.spyOn(Simulation.prototype, 'step')
  const { steps } = await ask(timeline, must(won, 'an election').subject)
  expect(steps[0]?.text).toMatch(/^You crashed/)
  expect(step.mock.calls.length).toBeLessThan(timeline.moment.steps / 3)
  step.mockRestore()
})
