import { expect, it } from 'vitest'
import { must } from '../../base/assert.ts'
import { SECOND } from '../../base/units.ts'
import { originalOf } from '../../kernel/due.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Lanes } from '../../features/narration/lanes.ts'
import { freshRun, defaultSetup } from '../../features/definition/setup.ts'
import { lab } from '../../labs/gossip/lab.ts'
import { LaneReplay } from './lane-replay.ts'
import { Timeline } from '../timeline/timeline.ts'

function lanesOf(timeline: Timeline, only?: string): Lanes {
  return must(new LaneReplay(timeline, SECOND, 8 * SECOND, only).goOn(Number.POSITIVE_INFINITY), 'the lanes')
}

it('records one process as it does among all', () => {
  const run = freshRun<LabTypes>(lab, defaultSetup<LabTypes>(lab, 1, 20))
  const timeline = new Timeline(lab, run)
  timeline.seek(4 * SECOND)
  timeline.act({ type: 'crash', process: 'g3' })
  timeline.seek(9 * SECOND)
  const all = lanesOf(timeline)
  const one = lanesOf(timeline, 'g3')
  const about = ({ from, to }: { from: string; to: string }): boolean => from === 'g3' || to === 'g3'
  expect(one.messages).toEqual(all.messages.filter(about))
  expect(one.messages.length).toBeGreaterThan(10)
  expect(one.pieces).toEqual(all.pieces.filter(({ process }) => process === 'g3'))
  expect(one.marks).toEqual(all.marks.filter(({ process }) => process === 'g3'))
})

it('has an arrow for each delivery of a duplicated message', () => {
  const timeline = new Timeline(lab, freshRun<LabTypes>(lab, defaultSetup<LabTypes>(lab, 1, 5)))
  timeline.act({ type: 'network', settings: { duplication: 0.5 } })
  timeline.seek(9 * SECOND)
  const delivered: string[] = []
  const replay = timeline.replayFrom(SECOND)
  replay.observer = {
    wants: -1,
    observe: (event) => event.type === 'delivered' && event.at >= SECOND && delivered.push(event.id),
  }
  while (replay.step(8 * SECOND));
  const arrived = lanesOf(timeline).messages.filter(({ fate }) => fate === 'arrived')
  expect(delivered.filter((id) => id !== originalOf(id)).length).toBeGreaterThan(10)
  expect(arrived.map(({ id }) => id).toSorted()).toEqual(delivered.toSorted())
})

it('draws a duplicate made in flight from where its original was sent', () => {
  const timeline = new Timeline(lab, freshRun<LabTypes>(lab, defaultSetup<LabTypes>(lab, 1, 5)))
  timeline.seek(9 * SECOND)
  const { id, sentAt } = must(lanesOf(timeline).messages.at(5), 'a message')
  timeline.seek(sentAt + 1)
  timeline.act({ type: 'message', id, do: 'duplicate' })
  timeline.seek(9 * SECOND)
  const arrows = lanesOf(timeline).messages.filter((one) => originalOf(one.id) === id)
  expect(arrows).toMatchObject([0, 1].map(() => ({ sentAt, fate: 'arrived' })))
})
