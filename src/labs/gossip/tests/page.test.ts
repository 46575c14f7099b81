import { expect, it } from 'vitest'
import { ms, seconds } from '../../../base/units.ts'
import { recorders } from '../../../engine/timeline/recorders.ts'
import { explain } from '../../../engine/explain/explain.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import type { World } from '../../../kernel/types.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import { linksBetween } from '../../../features/script/script-command.ts'
import { defaultSetup, freshRun } from '../../../features/definition/setup.ts'
import type { GossipConfig } from '../protocol/config.ts'
import { lab } from '../lab.ts'
import { observe } from '../view-model/observe.ts'
import { predicates } from '../scripting/predicates.ts'
import { menu } from '../view-model/menu.ts'
import { viewWorld } from '../../../engine/worker/world-view.ts'
import { truthText } from '../view/describe.ts'
import type { Gossip } from '../types.ts'

/** Checks the page's statements against the cluster's actual state. */

function open(servers: number, change: Partial<GossipConfig> = {}) {
  const setup = { ...defaultSetup(lab, 1, servers), config: { ...lab.defaults.config, ...change } }
  const timeline = new Timeline(lab, freshRun(lab, setup), { recorders })
  const world = (): World<Gossip> => timeline.world as World<Gossip>
  const said = async (subject: Subject): Promise<string> => {
    const { question, steps, diagram } = await explain(timeline, subject)
    const labels = [...(diagram?.bars ?? []), ...(diagram?.regions ?? [])].map(({ label }) => label)
    return [question, ...steps.map(({ text }) => text), ...labels].join(' ')
  }
  const isTrue = (pattern: string): boolean =>
    predicates.find((it) => it.pattern === pattern)?.holds(world(), [], undefined as never) ?? false
  return { timeline, said, isTrue, view: () => observe(world(), {}) }
}

it('a server starts with all copies of a rumour, and ends with none', () => {
  const { timeline, view } = open(30)
  const action = { type: 'tell', rumour: 'deploy' }
  timeline.act({ type: 'act', process: 'g1', action })
  expect(view().servers[0]?.copiesLeft).toBe(8)
  timeline.seek(seconds(1))
  expect(view().servers[0]?.copiesLeft).toBe(0)
})

it('a living server that is dead to a stalled one is believed dead, as its mark says', () => {
  const { timeline, view, isTrue } = open(12, { localHealth: false, dynamicSuspicion: false, buddySystem: false })
  timeline.seek(seconds(2))
  timeline.act({ type: 'stall', process: 'g5' })
  for (let at = seconds(3); at < seconds(30); at += ms(250)) {
    timeline.seek(at)
    const marked = view().servers.some(({ status, deadTo }) => status === 'up' && deadTo > 0)
    expect(isTrue('some live server is believed dead')).toBe(marked)
  }
  expect(isTrue('some live server is believed dead')).toBe(true)
})

it('after a long cut a rejoin turns to the other half, and why says that each has forgotten the other', async () => {
  const { timeline, view, said, isTrue } = open(6, { gossipToTheDead: seconds(5) })
  const links = linksBetween(['g1', 'g2', 'g3', 'g4'], ['g5', 'g6'], timeline.world)
  timeline.seek(seconds(1))
  timeline.act({ type: 'cut', links })
  timeline.seek(seconds(60))
  timeline.act({ type: 'mend', links })
  timeline.seek(seconds(61))
  const apart = await said({ type: 'process', process: 'g1' })
  expect(apart).toMatch(/^Why do the two sides stay apart\? .* Reconnects are off\. .*forgot g5/)
  const joinItem = () =>
    menu(view(), 'g1', viewWorld(lab, timeline.world, []), {})
      .flat()
      .find(({ id }) => id === 'join')
  const rejoin = joinItem()
  expect(rejoin?.label).toBe('Rejoin through g5')
  timeline.act(rejoin?.command as never)
  timeline.seek(seconds(120))
  expect(isTrue('all live servers agree')).toBe(true)
  expect(joinItem()?.label).toBe('Rejoin g1')
})

it('what is believed of a paused server is neither true nor false, and is not passed over', () => {
  const { timeline, view } = open(8)
  timeline.seek(seconds(2))
  expect(truthText(view())).toBe('All 56 beliefs are true.')
  timeline.act({ type: 'pause', process: 'g3' })
  while (view().servers[2]?.suspectedBy !== 7) timeline.seek(timeline.world.now + ms(100))
  expect(truthText(view())).toBe(
    'g3 is paused, and suspect to 7: nobody can know whether it will go on. All 49 beliefs about the others are true.',
  )
})

it('a suspicion is as old as it is, however often its timer was set again', async () => {
  const { timeline, said } = open(12)
  timeline.seek(seconds(2))
  timeline.act({ type: 'crash', process: 'g4' })
  timeline.seek(seconds(20))
  const declared = timeline.chronicle.stories.find(({ text }) => text.includes('declares g4 dead'))
  const [, id = '', span = ''] =
    /(g\d+) is the first to declare g4 dead.* waits ([\d.]+) s/.exec(
      await said({ type: 'event', seq: declared?.seq ?? 0 }),
    ) ?? []
  expect(declared?.text.startsWith(id)).toBe(true)
  expect(Number(span)).toBeGreaterThanOrEqual(4)
})

it('a join keeps the stage until all have known of it for a while, and a refused one never takes it', () => {
  const { timeline } = open(12)
  const newcomer = () => observe(timeline.world as World<Gossip>, {}, timeline.chronicle).newcomer
  timeline.act({ type: 'join', process: { id: 'g2', role: 'server' } })
  expect(newcomer()).toBeNull()
  timeline.act({ type: 'join', process: { id: 'g13', role: 'server' } })
  timeline.seek(seconds(2))
  expect(newcomer()?.knownTo).toHaveLength(12)
  expect(new Set(newcomer()?.calls.map(({ to }) => to))).toEqual(new Set(newcomer()?.knownTo))
  timeline.seek(seconds(8))
  expect(newcomer()).toBeNull()
  timeline.seek(ms(10))
  expect(newcomer()).toMatchObject({ knownTo: [], listed: null, seeds: ['g1', 'g2', 'g3'] })
})

it('lists a link that loses more than the others, once if both directions are alike', () => {
  const { timeline, view } = open(4)
  timeline.act({ type: 'network', settings: { loss: 0.1 } })
  timeline.act({ type: 'link', link: { from: 'g2', to: 'g1' }, settings: { loss: 0.95 } })
  expect(view().lossyLinks).toEqual([{ from: 'g2', to: 'g1', loss: 0.95, isTwoWay: false }])
  timeline.act({ type: 'link', link: { from: 'g1', to: 'g2' }, settings: { loss: 0.95 } })
  expect(view().lossyLinks).toEqual([{ from: 'g1', to: 'g2', loss: 0.95, isTwoWay: true }])
})

it('still counts the verdicts of a stalled server after it has recovered', () => {
  const { timeline, view } = open(12, { localHealth: false, dynamicSuspicion: false })
  expect(view().accuser).toBeNull()
  timeline.act({ type: 'stall', process: 'g5' })
  timeline.seek(seconds(25))
  timeline.act({ type: 'resume', process: 'g5' })
  timeline.seek(seconds(26))
  expect(view().accuser).toMatchObject({ id: 'g5', deaths: 11 })
})
