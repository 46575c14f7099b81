import { expect } from 'vitest'
import { must } from '../../../base/assert.ts'
import { SECOND } from '../../../base/units.ts'
import { traceOf } from '../../../engine/explain/trace.ts'
import { RunPast } from '../../../engine/timeline/past.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import {
  type CauseDiagram,
  MOST_ARROWS,
  MOST_CELLS,
  MOST_LANES,
  MOST_ROWS,
  MOST_STEPS,
} from '../../../features/cause/diagram.ts'
import { expectLegible } from './legible.testing.ts'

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

/** A diagram keeps to its limits, and its arrows and bars are those of the run. */
export function expectTrue(timeline: Timeline, diagram: CauseDiagram): void {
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
}

/** It is true, and its labels can be read. */
export function expectGood(timeline: Timeline, diagram: CauseDiagram): void {
  expectTrue(timeline, diagram)
  expectLegible(diagram)
}
