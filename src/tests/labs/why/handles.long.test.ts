import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { xOf } from '../../../base/space-time/time-scale.ts'
import { showsAction } from '../../../features/move/drawn.ts'
import { actionHandles } from '../../../features/move/handle.ts'
import { fit } from '../../../ui/cause/fit.ts'
import { clearOf } from '../../../ui/cause/grips.ts'
import type { Layout } from '../../../ui/cause/layout.ts'
import { GRIP } from '../../../ui/cause/to-scale.ts'
import { boxAround, overlaps } from '../../../ui/stage/geometry.ts'
import { askHeadline } from './asked.testing.ts'
import { type Move, played, SEEDS } from './played.testing.ts'

const measure = (text: string, size: number): number => 0.58 * size * text.length

const ROOMS = [
  { width: 985, height: 330 },
  { width: 372, height: 590, freeHeight: 400 },
]

const labelsIn = ({ arrows, bars, marks }: Layout) =>
  [...[...arrows, ...bars].map(({ label }) => label), ...marks].flatMap((one) => one ?? [])

const crash = (process: string): Move => ({ type: 'crash', process })
const CASES: [lab: string, topic: string, moves: Move[]][] = [
  ['raft', 'consensus', ['write', 30, crash('n1'), 900]],
  ['gossip', 'detection', [500, crash('g3'), 9000]],
  ['ring', 'hashing', [crash('n5'), 50, crash('n2'), 50, { type: 'wipe', process: 'n2' }, 50, 'read', 400]],
]

it('keeps labels out from under the handles, and loses none', async () => {
  let coveredAtFirst = 0
  for (const [id, topic, moves] of CASES)
    for (const seed of SEEDS) {
      const player = await played(id, topic, seed, moves)
      const diagram = must((await askHeadline(player))?.diagram, 'a diagram')
      const handles = actionHandles(player.timeline.lab, player.timeline.run()).filter((one) =>
        showsAction(diagram, one),
      )
      for (const room of ROOMS) {
        const { layout } = fit(diagram, room, measure)
        const { sheet, timeScale } = layout
        const grips = handles.flatMap(({ on, at }) => {
          const lane = diagram.lanes.findIndex(({ ids }) => ids[0] === on[0])
          return lane < 0 ? [] : boxAround(sheet.point(xOf(timeScale, at), sheet.across(lane)), GRIP, 12)
        })
        const covered = (one: Layout) => labelsIn(one).filter(({ box }) => grips.some((grip) => overlaps(grip, box)))
        const clear = clearOf(layout, handles, measure)
        coveredAtFirst += covered(layout).length
        expect
          .soft(
            covered(clear).map(({ lines }) => lines.join(' ')),
            `${id}, seed ${seed}, ${room.width} px`,
          )
          .toEqual([])
        expect(labelsIn(clear).length).toBe(labelsIn(layout).length)
      }
    }
  expect(coveredAtFirst).toBeGreaterThan(0)
})
