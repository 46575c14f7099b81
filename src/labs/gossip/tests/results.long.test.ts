import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { contrastOf } from '../../../features/what-if/verdict.ts'
import { unscripted } from '../../../engine/what-if/what-if.ts'
import { loadOutcomeParts, outcomeOf } from '../../../engine/outcome/outcome.ts'
import { cutOff } from '../../../kit/index.ts'
import type { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { newsOf, played, trialsOf } from '../../../tests/labs/what-if/twins.testing.ts'
import { lab as gossip } from '../lab.ts'

const lab = gossip as AnyLab
const write = { type: 'act', process: 'g1', action: { type: 'write', value: 'pizza', client: 'c1' } } as const
const crash = { type: 'crash', process: 'g4' } as const

async function resultOf({ timeline }: Player, id: string) {
  const outcome = outcomeOf(timeline, await loadOutcomeParts(lab))
  return outcome.find((one) => one.id.startsWith(id))
}

it('tells news that is still spreading from news that has stopped', async () => {
  const player = await played(lab, 'membership', [])
  player.press(cutOff(['g14', 'g15'], player.look().context.world))
  player.timeline.act(write)
  player.wait(300_000)
  expect(await resultOf(player, 'spread')).toMatchObject({ state: 'spreading', isSetback: true })
  player.wait(8_000_000)
  expect(await resultOf(player, 'spread')).toMatchObject({ state: 'stuck', grade: 'allowed' })
})

it('finds in other seeds that more loss slows the news down', async () => {
  const [little, much] = await Promise.all(
    [0.1, 0.5].map((loss) => played(lab, 'membership', [{ type: 'network', settings: { loss } }, write, 4000])),
  )
  const { timeline } = must(little, 'a run')
  const sides = [unscripted(timeline.run()), unscripted(must(much, 'a run').timeline.run())] as const
  const last = (await newsOf(lab, { sides, until: timeline.moment.at })).at(-1)
  expect(last).toMatchObject({ luck: { of: { gain: -1, sides: [{ id: 'spread' }, { id: 'spread' }] } } })
})

it('does not take an earlier false alarm for a fast detection', async () => {
  const sound = await played(lab, 'detection', [4000, crash, 12_000])
  const early = await played(lab, 'detection', [{ type: 'pause', process: 'g4' }, 4000, crash, 12_000])
  const [timed, accused] = await Promise.all([resultOf(sound, 'declared'), resultOf(early, 'declared')])
  expect(timed?.says).toMatch(/^after its crash, g4 is declared dead in/)
  expect(accused?.says).toBe('g4 is taken for dead even before it crashes')
  expect(contrastOf(timed, accused)?.gain).toBe(-1)
})

it('counts the live servers that are declared dead', async () => {
  const paused = ['g2', 'g3'].map((process) => ({ type: 'pause', process }) as const)
  expect(await resultOf(await played(lab, 'detection', [...paused, 30_000]), 'accusation')).toMatchObject({
    says: '2 live servers are wrongly declared dead',
    grade: 'allowed',
    amount: { value: 2 },
  })
})

it('gives two compared charts the columns that the slower run needs', async () => {
  const trials = await trialsOf((await played(lab, 'membership', [write, 1500])).timeline)
  const slower = must(
    trials.find(({ names }) => names[1] === 'With pull gossip (each server asks one other)'),
    'a twin',
  ).verdict
  const rounds = must(slower.told[0]?.sides[1].amount, 'its rounds').value
  expect(Number(slower.inputs['columns'])).toBeGreaterThan(rounds)
})

it('offers Lifeguard as one change, which saves live servers from a stalled one', async () => {
  const trials = await trialsOf((await played(lab, 'detection', [{ type: 'stall', process: 'g5' }, 9500])).timeline)
  expect(trials.find(({ names }) => names[1] === 'With Lifeguard')?.verdict).toMatchObject({
    told: [{ gain: 1, sides: [{ id: 'accusation' }, { id: 'accusation' }] }],
    window: { falseAlarms: 1 },
  })
})

it('tells reads apart by their server, and by their order on one server', async () => {
  const read = (process: string) => ({ type: 'act', process, action: { type: 'read', client: 'c1' } }) as const
  const { timeline } = await played(lab, 'membership', [write, read('g2'), 1, read('g3'), 4000, read('g2'), 1])
  const reads = outcomeOf(timeline, await loadOutcomeParts(lab)).filter(({ request }) => request)
  expect(reads.map(({ says }) => says).toSorted()).toEqual([
    'Ada’s first read via g2 misses the newest news, “pizza”',
    'Ada’s read via g3 misses the newest news, “pizza”',
    'Ada’s second read via g2 returns the newest news, “pizza”',
  ])
})
