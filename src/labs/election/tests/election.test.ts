import { describe, expect, it } from 'vitest'
import { ms } from '../../../base/units.ts'
import { Random, stream } from '../../../base/random.ts'
import { shuffledRing } from '../checks/rounds.ts'
import { lab } from '../lab.ts'
import { explain } from '../../../engine/explain/explain.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { freshRun } from '../../../features/definition/setup.ts'
import { situate } from '../narration/situation/situation.ts'
import { viewWorld } from '../../../engine/worker/world-view.ts'
import type { SuggestionContext } from '../../../kit/index.ts'
import { ALGORITHMS, NO_MISTAKES } from '../protocol/config.ts'
import { ringOf } from '../protocol/ids.ts'
import { all, play } from './play.testing.ts'

const latency = (value: number) => ({ type: 'network', settings: { latency: { type: 'constant', value } } }) as const

const slowDisk = { type: 'disk', sync: { type: 'constant', value: ms(50) } } as const

const said = (run: ReturnType<typeof play>) =>
  situate(run.after(0), {
    world: viewWorld(lab, run.simulation, []),
    at: run.simulation.now,
    done: [],
    events: [],
  } as unknown as SuggestionContext)

async function why({ simulation }: ReturnType<typeof play>, process: string): Promise<string> {
  const timeline = new Timeline(lab, { ...freshRun(lab, simulation.run.setup), ...simulation.run })
  timeline.seek(simulation.now)
  const { steps } = await explain(timeline, { type: 'process', process })
  return steps.map(({ text }) => text).join(' ')
}

describe('the counter', () => {
  it('shows no formula that the finished round misses, whatever the user does', () => {
    let shown = 0
    for (let seed = 1; seed <= 400; seed++) {
      const random = new Random(stream(seed, 'counter'))
      const n = 2 + random.int(5)
      const timing = { answerTimeout: ms(random.pick([15, 100, 100])), resultTimeout: ms(random.pick([40, 300, 300])) }
      const config = { algorithm: random.pick(ALGORITHMS), ringOrder: shuffledRing(random, n), ...timing }
      const run = play(n, { ...config, heartbeat: ms(random.pick([0, 100])) })
      if (random.chance(0.4)) run.apply({ type: 'crash', process: `n${n}` })
      if (random.chance(0.2)) run.apply(slowDisk)
      if (random.chance(0.15)) run.apply({ type: 'pause', process: random.pick(all(n)) })
      for (let step = 0; step < 6; step++) {
        const process = random.pick(all(n))
        if (random.chance(0.15)) run.apply({ type: random.pick(['crash', 'restart', 'pause', 'resume']), process })
        else run.start(...(random.chance(0.3) ? all(n) : [process]))
        const { formula, total, isOver } = run.after(random.pick([5, 30, 2000])).round
        if (!isOver || formula === null) continue
        expect(formula.total.value, `seed ${seed}, step ${step}`).toBe(total)
        shown++
      }
    }
    expect(shown).toBeGreaterThan(150)
  })

  it('counts heartbeats apart, and has a formula when they reveal the crash', () => {
    const run = play(5, {})
    expect(run.after(250).round).toMatchObject({ total: 0, heartbeats: 8 })
    const { round, holders } = run.apply({ type: 'crash', process: 'n5' }).after(1000)
    expect([holders, round.total, round.formula?.total.value]).toEqual([['n4'], 19, 19])
    expect(round.formula?.case).toBe('n5 down, all start')
    expect(run.apply({ type: 'restart', process: 'n5' }).after(50).round).toMatchObject({
      total: 4,
      formula: { total: { value: 4 } },
    })
  })

  it('keeps a round open until its release has left a slow disk', () => {
    const run = play(5, { algorithm: 'central' }).apply(slowDisk).start('n1')
    while (!run.after(5).round.isOver);
    expect(run.after(0).round.total).toBe(3)
    expect(run.start('n2').after(2000).round).toMatchObject({ total: 3, isOver: true })
  })

  it('has no formula for a late second bully, or for one that the leader answers', () => {
    const run = play(5, { heartbeat: 0 }).apply({ type: 'crash', process: 'n5' }).start('n4')
    run.after(85)
    expect(run.start('n1').after(1).round.formula).toBeNull()
    const answered = play(5, {}).start('n1')
    expect(answered.after(90).round).toMatchObject({ total: 36, formula: null })
    expect(said(answered).why).toContain('n5 won again')
  })
})

describe('the situation', () => {
  it('does not call a skipped server unnoticed', () => {
    const run = play(5, { algorithm: 'ring', skipDead: true }).apply({ type: 'crash', process: 'n3' }).start('n1')
    run.after(1000)
    expect(said(run).text).toBe('n5 leads. Elections skip the ring’s gaps: n3 is down.')
  })

  it('names the cut between two leaders of a ring, and suggests what leaves one', () => {
    const run = play(4, { algorithm: 'ring', skipDead: true })
    const links = ['n1', 'n2'].flatMap((a) =>
      ['n3', 'n4'].flatMap((b) => [
        { from: a, to: b },
        { from: b, to: a },
      ]),
    )
    run
      .apply({ type: 'cut', links })
      .start(...all(4))
      .after(1000)
    const { text, suggestions: [first] = [] } = said(run)
    expect(text).toBe('n2 and n4 lead at the same time: n2 is cut off from n4.')
    for (const command of (first && 'commands' in first && first.commands) || []) run.apply(command as never)
    expect(run.after(1000).holders).toEqual(['n4'])
  })

  it.each(['ring', 'token', 'ricartAgrawala'] as const)('(%s) does not take a pause for a loss', (algorithm) => {
    const run = play(5, { algorithm }).apply({ type: 'pause', process: 'n3' }).start('n5')
    const view = run.after(500)
    expect(view.round).toMatchObject({ isStuck: false, isOver: false, formula: null })
    expect(said(run).text).toBe('A message waits for n3, which is paused.')
    expect(run.apply({ type: 'resume', process: 'n3' }).after(150).holders).toEqual(['n5'])
  })

  it('forgets a lost token once there is a new one', () => {
    const run = play(5, { algorithm: 'token', mistakes: { ...NO_MISTAKES, newToken: true } })
    run.apply({ type: 'crash', process: 'n3' }).after(100)
    expect(said(run)).toMatchObject({ state: 'waiting', text: 'The token is lost. n1 will make a new one.' })
    run.apply({ type: 'restart', process: 'n3' }).after(1000)
    expect(said(run).text).toContain('One token circles')
  })

  it.each([
    ['token', 'n3', 'n1 waits forever: n2’s token to n3 was lost, as n3 is down.'],
    ['central', 'm1', 'n1 waits forever: n1’s request to m1 was lost, as m1 is down.'],
  ] as const)('(%s) says that nothing helps after a lost message', (algorithm, process, text) => {
    const run = play(5, { algorithm }).apply({ type: 'crash', process })
    run.after(5)
    run.start('n1').after(500)
    expect(said(run)).toMatchObject({ state: 'stuck', isHopeless: true, text })
  })

  it('names the crash that has cost several requests', () => {
    const run = play(4, { algorithm: 'ricartAgrawala' }).apply({ type: 'crash', process: 'n4' })
    run.start('n1').start('n2').after(500)
    expect(said(run).text).toBe('n1 and n2 wait forever: n4 is down and 2 messages to n4 were lost.')
  })

  it('tells of a bully that is outranked by a server that never wins', () => {
    const run = play(3, {}).apply({ type: 'cut', links: [{ from: 'n3', to: 'n1' }] })
    run.after(1000)
    expect(said(run)).toMatchObject({ state: 'stuck', text: expect.stringContaining('n1 can neither lead nor follow') })
  })
})

describe('One Leader', () => {
  it('is not promised once answers take longer than the timeout', async () => {
    const run = play(3, { heartbeat: 0 })
      .apply(latency(ms(120)))
      .start('n1')
    expect(run.after(101).holders).toEqual(['n1', 'n3'])
    expect(run.watch.violations).toEqual([])
    expect(await why(run, 'n1')).toContain('the timeout is too short')
    expect(run.watch.unpromised()[0]).toContain('longer than the timeout')
    expect(run.watch.upshots()[0]).toBeNull()
  })

  it('is promised again after a harmless restart, and then blames the mistake', async () => {
    const run = play(5, { heartbeat: 0, mistakes: { ...NO_MISTAKES, askNextOnly: true } })
    run.apply({ type: 'crash', process: 'n1' }).apply({ type: 'restart', process: 'n1' }).after(1000)
    expect(run.watch.unpromised()[0]).toBeNull()
    run.apply({ type: 'crash', process: 'n4' })
    expect(run.start('n3').after(101)).toMatchObject({ holders: ['n3', 'n5'], blame: 'mistake' })
    expect(await why(run, 'n3')).toContain('it never asked n5')
  })

  it('does not blame a mistake for a cut', () => {
    const run = play(2, { mistakes: { ...NO_MISTAKES, askNextOnly: true } })
    run.apply({ type: 'cut', links: [{ from: 'n2', to: 'n1' }] })
    expect(run.after(1000)).toMatchObject({ holders: ['n1', 'n2'], blame: 'assumption' })
  })

  it('stays promised through crashes', () => {
    const run = play(5, {}).apply({ type: 'crash', process: 'n5' }).apply({ type: 'crash', process: 'n4' })
    expect(run.after(2000).holders).toEqual(['n3'])
    expect(run.watch.unpromised()[0]).toBeNull()
  })
})

describe('a lock', () => {
  it.each(['central', 'token', 'ricartAgrawala'] as const)(
    '(%s) is freed when its crashed holder restarts',
    (algorithm) => {
      const run = play(3, { algorithm }).start('n2', 'n3')
      expect(run.after(50).holders).toEqual(['n2'])
      expect(run.apply({ type: 'crash', process: 'n2' }).after(1000).round.isStuck).toBe(true)
      expect(run.apply({ type: 'restart', process: 'n2' }).after(50).holders).toEqual(['n3'])
    },
  )

  it('lets time pass while the token circles on a network without latency', () => {
    const run = play(3, { algorithm: 'token' }).apply(latency(0))
    run.after(20)
    expect(run.start('n3').after(5).holders).toEqual(['n3'])
  })
})

describe('Why?', () => {
  it('names the crashed server that a lock or a ring waits for', async () => {
    for (const algorithm of ['ring', 'token', 'ricartAgrawala'] as const) {
      const run = play(5, { algorithm }).apply({ type: 'crash', process: 'n3' }).start('n5')
      run.after(200)
      expect(await why(run, 'n5'), algorithm).toContain('You crashed n3.')
    }
  })

  it('says that a restarted manager has missed a release', async () => {
    const run = play(5, { algorithm: 'central' }).start('n1')
    run.after(50)
    run.apply({ type: 'crash', process: 'm1' }).after(300)
    expect(run.apply({ type: 'restart', process: 'm1' }).start('n2').after(5000).round).toMatchObject({
      isStuck: true,
      formula: null,
    })
    expect(await why(run, 'n2')).toContain('n1’s release is lost, because m1 is down')
  })

  it('says which rule holds a reply back', async () => {
    const run = play(5, { algorithm: 'ricartAgrawala' }).start('n1', 'n3')
    run.after(15)
    expect(await why(run, 'n3')).toContain('the timestamps are equal and its id is lower')
  })
})

describe('the ring order', () => {
  const refusal = (ringOrder: string) =>
    lab.settings.find(({ key }) => key === 'ringOrder')?.refusal?.({ ...lab.defaults.config, ringOrder })

  it.each(['3 1 2', 'n3, n1, n2', ' N3\t1 ', '3 9'])('reads “%s”', (order) => {
    expect(refusal(order)).toBeNull()
    expect(ringOf(all(3), order)).toEqual(['n3', 'n1', 'n2'])
  })

  it.each(['', 'upwards', '1 2 2', '0 1', '13', '1.5', 'descending 1'])('refuses “%s”', (order) => {
    expect(refusal(order)).toMatch(/^ringOrder: /)
  })
})
