import { expect, it } from 'vitest'
import { ms, seconds } from '../../../base/units.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { defaultSetup, freshRun } from '../../../features/definition/setup.ts'
import { linksBetween } from '../../../features/script/script-command.ts'
import { recorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import type { World } from '../../../kernel/types.ts'
import { lab } from '../lab.ts'
import type { GossipConfig } from '../protocol/config.ts'
import type { Gossip } from '../types.ts'
import { observe } from '../view-model/observe.ts'
import { situate } from '../narration/situation/situation.ts'

const SWIM = { indirectChecks: 2, streamProbe: false, dynamicSuspicion: false, localHealth: false }

function open(servers: number, change: Partial<GossipConfig> = SWIM, seed = 1) {
  const setup = { ...defaultSetup(lab, seed, servers), config: { ...lab.defaults.config, ...change } }
  const timeline = new Timeline(lab, freshRun(lab, setup), { recorders })
  timeline.seek(seconds(2))
  const world = () => timeline.world as World<Gossip>
  const view = (window = {}) => observe(world(), window)
  const shown = () =>
    ({
      ...setup,
      cuts: world().cuts(),
      processes: setup.processes.map(({ id }) => ({ id, beside: null, status: world().status(id) })),
    }) as unknown as WorldView
  const cut = (
    some: string[],
    others = world()
      .ids('server')
      .filter((id) => !some.includes(id)),
  ) => timeline.act({ type: 'cut', links: linksBetween(some, others, world()) })
  /** Plays on, and returns each different step that the stage shows. */
  const play = (duration: number): string[] => {
    const steps: string[] = []
    for (const end = world().now + seconds(duration); world().now < end; timeline.seek(world().now + ms(50))) {
      const { inquiry } = view()
      const step = inquiry === null ? 'none' : `${inquiry.target} ${inquiry.step}`
      if (steps.at(-1) !== step) steps.push(step)
    }
    return steps
  }
  const said = (done: readonly object[] = []) => {
    const past = { done, last: done.at(-1), actedAt: timeline.run().commands.at(-1)?.at ?? 0, events: [] }
    const now = { world: shown(), at: world().now, inputs: {}, mayBegin: true, faults: [], unaccounted: [] }
    return situate(view(), { ...past, ...now } as never)
  }
  return { timeline, view, shown, cut, play, said }
}

it.each([6, 30, 100])('follows a crash among %i servers from the ping to the verdict, and back', (servers) => {
  const { timeline, view, play, said } = open(servers)
  timeline.act({ type: 'crash', process: 'g4' })
  expect(play(16).slice(-4)).toEqual(['g4 ping', 'g4 helpers', 'g4 suspected', 'g4 dead'])
  expect(view().inquiry?.helpers).toHaveLength(2)
  expect(said()).toMatchObject({ text: expect.stringMatching(/^g4 is rightly declared dead/), tone: 'good' })
  timeline.act({ type: 'restart', process: 'g4' })
  expect(play(4).at(-1)).toBe('g4 cleared')
  expect(said([{ type: 'restart', process: 'g4' }]).text).toBe('g4 has restarted, and is a member again.')
})

it('stays with a server that is cut off, and follows its probe on request', () => {
  const { view, cut, play, said } = open(30, {})
  cut(['g5'])
  expect(play(20).filter((step) => !step.startsWith('g5 '))).toEqual([])
  expect(said()).toMatchObject({ text: 'g5 is declared dead, but it is only cut off.', state: 'stuck' })
  expect([view({ focus: 4 }).viewpoint, view({ focus: 4, sees: 1 }).viewpoint]).toEqual([null, 'g5'])
  expect(view({ focus: 4, follows: 1 })).toMatchObject({ isPicked: true, inquiry: { target: 'g5', step: 'dead' } })
})

it('shows the helper that gets round a cut link, and a suspicion without helpers', () => {
  const helped = open(6)
  helped.cut(['g1'], ['g4'])
  expect(helped.play(20).slice(-3)).toEqual(['g4 ping', 'g4 helpers', 'g4 reached'])
  const alone = open(6, { ...SWIM, indirectChecks: 0 })
  alone.cut(['g1'], ['g4'])
  expect(alone.play(12).join()).toMatch(/suspected.*cleared/)
})

it.each([1, 2, 3, 4, 5])('tells a false death, which a longer timeout prevents, with seed %i', (seed) => {
  const done = [
    { type: 'pause', process: 'g4' },
    { type: 'resume', process: 'g4' },
  ] as const
  const pausing = (config: object) => {
    const run = open(6, { ...SWIM, ...config }, seed)
    const steps = done.flatMap((command) => (run.timeline.act(command), run.play(command.type === 'pause' ? 10 : 3)))
    return { ...run, steps }
  }
  const first = pausing({})
  expect(first.said(done).text).toBe('g4 is back, but it was wrongly declared dead meanwhile.')
  const second = pausing({ suspicionMult: 12 })
  expect(second.steps).not.toContain('g4 dead')
  expect(second.said().text).toMatch(/^g4 was suspected of having crashed, but refuted that in time/)
})

it('shows a split until the two sides join again', () => {
  const { timeline, view, shown, cut, play, said } = open(6)
  cut(['g1', 'g2', 'g6'])
  play(20)
  expect(said().text).toMatch(/sides of 3 and 3. Each side believes the other dead/)
  timeline.act({ type: 'mend', links: shown().cuts })
  play(3)
  expect(said().text).toMatch(/running servers still believe each other dead/)
  const [join] = said().suggestions ?? []
  expect(join).toMatchObject({ label: 'Join the two sides' })
  timeline.act((join as unknown as { commands: never[] }).commands[0] as never)
  play(10)
  expect(view().wrong?.beliefs).toBe(0)
})

it('judges a read against the newest rumour', () => {
  const { timeline, cut, play, said } = open(30, {})
  const act = (process: string, action: Gossip['action']) => timeline.act({ type: 'act', process, action })
  act('g1', { type: 'tell', rumour: 'deploy' })
  play(2)
  act('g9', { type: 'read' })
  expect(said()).toMatchObject({ text: 'g9 answered “deploy”, the newest news.', tone: 'good' })
  cut(['g9'])
  play(0.1)
  act('g1', { type: 'tell', rumour: 'reload' })
  play(3)
  expect(said().text).toBe('“reload” cannot cross the cut: g9 has the old “deploy”.')
  act('g9', { type: 'read' })
  expect(said()).toMatchObject({
    text: 'Stale read: g9 answered the old “deploy”, but the newest was “reload”.',
    tone: 'allowed',
  })
})

it('says that the sides of a split have rejoined, and blames no timeout', () => {
  const { timeline, view, shown, cut, play, said } = open(6)
  cut(['g1', 'g2', 'g3'])
  const links = shown().cuts
  play(15)
  timeline.act({ type: 'mend', links })
  timeline.act({ type: 'act', process: 'g4', action: { type: 'join', via: 'g1' } as never })
  play(3)
  expect(view().wrong?.beliefs).toBe(0)
  expect(said([{ type: 'act', action: { type: 'join' } }]).text).toBe('All 6 servers are one cluster again.')
  expect(JSON.stringify(said([{ type: 'cut', links }]).suggestions)).not.toContain('timeout')
})

it.each([1, 2, 3, 4, 5, 6])('tells a refutation from the moment it happens, with seed %i', (seed) => {
  const { timeline, view, play, said } = open(6, SWIM, seed)
  timeline.act({ type: 'pause', process: 'g4' })
  while (view().inquiry?.step !== 'suspected') play(0.05)
  play(1)
  timeline.act({ type: 'resume', process: 'g4' })
  while (view().totals.refutations === 0) timeline.seek(timeline.world.now + ms(5))
  for (let i = 0; i < 30; i++, play(0.05))
    expect(said().phases).toContainEqual({ id: 'refute', text: 'g4 refutes', state: 'done' })
})

it('keeps the settings with which each rumour spread', () => {
  const { timeline, view, play } = open(100, { gossipNodes: 1 })
  const tell = (rumour: string) =>
    timeline.act({ type: 'act', process: 'g1', action: { type: 'tell', rumour } as never })
  const setFanOut = (gossipNodes: number) => timeline.act({ type: 'configure', config: { gossipNodes } })
  tell('slow')
  play(3)
  setFanOut(4)
  tell('fast')
  play(1.5)
  tell('mixed')
  setFanOut(2)
  play(1)
  expect(view().rumours.map(({ pace }) => pace?.fanout)).toEqual([undefined, 4, 1])
})
