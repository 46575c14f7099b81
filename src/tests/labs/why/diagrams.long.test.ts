import { describe, expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { Random, stream } from '../../../base/random.ts'
import { SECOND } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import {
  type CauseDiagram,
  MOST_ARROWS,
  MOST_CELLS,
  MOST_LANES,
  MOST_ROWS,
  MOST_STEPS,
} from '../../../features/cause/diagram.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { traceOf } from '../../../engine/explain/trace.ts'
import { RunPast } from '../../../engine/timeline/past.ts'
import { pageRecorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import type { Scenario } from '../../../files/scenario/scenario.ts'
import { IS_EXHAUSTIVE } from '../../../kit/testing/exhaustive.testing.ts'
import { Player, sandboxesOf } from '../free-play/player.testing.ts'
import { scenariosOf } from '../support/scenarios.testing.ts'
import { ask, askHeadline, moveAndWait } from './asked.testing.ts'
import { expectLegible } from './legible.testing.ts'

const all = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))
/** The reasons of a user's program are unknown, so its labs answer only in sentences. */
const labs = all.filter(({ id }) => id !== 'workbench' && id !== 'maelstrom')

const SEEDS = IS_EXHAUSTIVE ? [1, 2, 3, 4, 5, 6] : [1]
const MOVES = 6
const OTHER_SEEDS = [101, 102, 103, 104, 105, 106]
const LEAST_DRAWN = 3

function expectTrueArrows(timeline: Timeline, { lanes, arrows }: CauseDiagram): void {
  const events = traceOf(timeline, Math.min(...arrows.map(({ sent }) => sent.at)) - 5 * SECOND, timeline.moment.at)
  for (const { from, to, sent, ended, fate, messages } of arrows) {
    const sends = messages.map((seq) => events.filter((event) => event.type === 'sent').find((one) => one.seq === seq))
    for (const send of sends) {
      expect(lanes[from]?.ids).toContain(send?.process)
      const behind = lanes.filter((_, lane) => (fate === 'cut' ? lane > from === to > from : lane === to))
      expect(behind.flatMap(({ ids }) => ids)).toContain(send?.to)
    }
    const first = must(sends[0], 'a message')
    const ends = events.filter(
      (one) => (one.type === 'delivered' || one.type === 'lost') && one.id.split('+')[0] === first.id,
    )
    expect(first.at).toBe(sent.at)
    expect(sent.seq).toBeLessThanOrEqual(ended.seq)
    if (fate === 'flying') continue
    expect(ends).toContainEqual(
      expect.objectContaining({ type: fate === 'arrived' ? 'delivered' : 'lost', at: ended.at }),
    )
  }
  const instants = arrows.flatMap(({ sent, ended }) => [sent, ended]).toSorted((a, b) => a.seq - b.seq)
  expect(instants.map(({ at }) => at)).toEqual(instants.map(({ at }) => at).toSorted((a, b) => a - b))
}

/** Compares each bar with the state at every step of the diagram that lies within it. */
function expectTrueBars(timeline: Timeline, { lanes, bars, marks }: CauseDiagram): void {
  const past = timeline.past(RunPast)
  for (const { seq } of [...marks.map(({ when }) => when), ...bars.flatMap(({ from }) => from ?? [])]) {
    const world = must(past.worldAfter(seq), 'a state')
    for (const { lane, from, to, kind, label } of bars) {
      if ((from?.seq ?? 0) > seq || seq >= (to?.seq ?? Infinity)) continue
      const id = lanes[lane]?.ids[0] ?? ''
      expect(world.status(id)).toBe(kind === 'stopped' ? label.replace(/crashed|shut down/, 'down') : 'up')
      const term = /^leads term (\d+)/.exec(label)?.[1]
      if (term !== undefined) expect(timeline.lab.lane(world, id).label).toBe(`leader in term ${term}`)
    }
  }
}

function expectGood(timeline: Timeline, diagram: CauseDiagram): void {
  expect(diagram.question).toMatch(/^Why .*\?$/)
  expect(diagram.lanes.length).toBeLessThanOrEqual(MOST_LANES)
  expect(diagram.arrows.length).toBeLessThanOrEqual(MOST_ARROWS)
  expect(diagram.steps.length).toBeLessThanOrEqual(MOST_STEPS)
  for (const { shows } of diagram.marks) {
    expect(shows.length).toBeLessThanOrEqual(MOST_ROWS)
    for (const { cells } of shows) expect(cells.length).toBeLessThanOrEqual(MOST_CELLS)
  }
  expect(JSON.stringify(diagram)).not.toMatch(/undefined|NaN/)
  if (diagram.arrows.length > 0) expectTrueArrows(timeline, diagram)
  expectTrueBars(timeline, diagram)
  expectLegible(diagram)
}

/** The diagram of a scenario's answer, also if another seed gives the run another course. */
async function askAtAnswer(lab: AnyLab, { cause, run, script, until }: Scenario, seed = run.setup.seed) {
  const at = cause?.at ?? until
  const timeline = new Timeline(lab, { ...run, setup: { ...run.setup, seed } }, { script, recorders: pageRecorders })
  timeline.seek(at)
  const { diagram } = await ask(timeline, { type: 'moment', at, of: cause?.of })
  if (diagram !== null) expectGood(timeline, diagram)
  return diagram
}

const withDiagram = async ({ id }: AnyLab) =>
  [...(await scenariosOf(id))].filter(
    ([, { cause }]) => cause?.diagram !== false && (cause?.shown ?? cause?.of ?? cause?.at) !== undefined,
  )

describe.each(labs)('the diagrams of $id', (lab) => {
  it('are true and legible in random runs', async () => {
    let drawn = 0
    for (const { topic } of sandboxesOf(lab))
      for (const seed of SEEDS) {
        const player = await Player.open(lab, topic, { seed })
        const random = new Random(stream(seed, `why${topic.id}`))
        for (let move = 0; move < MOVES; move++) {
          moveAndWait(player, random)
          const diagram = (await askHeadline(player))?.diagram
          if (!diagram) continue
          drawn++
          expectGood(player.timeline, diagram)
        }
      }
    // A lab may draw only what random moves seldom bring about. Its scenarios then play with other seeds.
    for (const seed of OTHER_SEEDS)
      for (const [, scenario] of await withDiagram(lab))
        if (drawn < LEAST_DRAWN && (await askAtAnswer(lab, scenario, seed)) !== null) drawn++
    expect(drawn).toBeGreaterThanOrEqual(LEAST_DRAWN)
  })

  it('are true and legible in each scenario that names a cause', async () => {
    for (const [name, scenario] of await withDiagram(lab))
      expect(await askAtAnswer(lab, scenario), `a diagram of ${name}`).not.toBeNull()
  })
})

it('draws the reply that lets the winner of a tie take the lock', async () => {
  const lab = must(
    labs.find(({ id }) => id === 'election'),
    'the lab',
  )
  const scenario = must((await scenariosOf(lab.id)).get('both-ask-at-once'), 'the scenario')
  const { lanes, arrows } = must(await askAtAnswer(lab, scenario), 'a diagram')
  const drawn = arrows.map(({ from, to, label }) => [lanes[from]?.name, lanes[to]?.name, label])
  expect(drawn).toContainEqual(['n3', 'n1', 'yes'])
})
