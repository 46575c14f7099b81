import { describe, expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ms, seconds } from '../../../../base/units.ts'
import { defaultSetup, freshRun } from '../../../../features/definition/setup.ts'
import type { Situate } from '../../../../features/situation/situation.ts'
import { pageRecorders } from '../../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import type { Command } from '../../../../kernel/command.ts'
import type { LabTypes } from '../../../../kernel/types.ts'
import { lab } from '../../../../labs/clocks/lab.ts'
import type { ClocksConfig } from '../../../../labs/clocks/protocol/config.ts'
import { Player } from '../../free-play/player.testing.ts'
import { ask, askHeadline, readAnswer } from '../asked.testing.ts'

/** Four friends whose clocks are right, unless somebody sets them. A message takes 20 ms. */
async function open(seed: number, change: Partial<ClocksConfig>) {
  const base = defaultSetup(lab, seed)
  const setup = {
    ...base,
    config: { ...base.config, plan: 'none' as const, sync: 'none' as const, ...change },
    clocks: { offset: 0, driftPpm: 0 },
    network: { ...base.network, latency: { type: 'constant', value: ms(20) } as const },
  }
  const timeline = new Timeline(lab, freshRun(lab, setup), { recorders: pageRecorders })
  const player = new Player(
    lab,
    must(lab.topics?.[0], 'a topic'),
    timeline,
    must(await lab.situation?.(), 'headlines') as Situate<unknown>,
    1,
  )
  const play = (command: Command<LabTypes>, wait = ms(100)) => {
    timeline.act(command)
    player.wait(wait)
  }
  const request = (what: object) => play({ type: 'invoke', client: 'c1', operation: { key: 'dinner', ...what } })
  return {
    player,
    play,
    decide: (via: string, value: string) => request({ type: 'decide', value, via }),
    tell: (via: string, to: string) => request({ type: 'tell', to, via }),
    why: async () => readAnswer(await askHeadline(player)),
    friend: async (process: string) => readAnswer(await ask(timeline, { type: 'process', process })),
  }
}

describe.each([1, 2, 3])('Why? in clocks, with seed %i', (seed) => {
  it('shows the fast clock and both stamps of a lost plan', async () => {
    const { player, play, decide, tell, why } = await open(seed, { keep: 'lastWrite' })
    play({ type: 'clock', process: 'ben', offset: ms(400) }, 0)
    decide('ben', 'Tuesday')
    tell('ben', 'dave')
    decide('dave', 'Thursday')
    player.wait(seconds(30))
    const { question, steps, labels, cards } = await why()
    expect(question).toBe('Why is Dave’s later Thursday lost?')
    expect(steps[2]).toMatch(/^Dave writes Thursday 200 ms later, knowing Tuesday\./)
    expect(labels).toContain('clock 400 ms fast')
    expect(cards).toEqual(['Tuesday 12:00:00.721', 'Thursday 12:00:00.521'])
  })

  it('shows the wipe that takes the only copy of a plan', async () => {
    const { player, play, decide, why } = await open(seed, { keep: 'siblings' })
    decide('ben', 'Tuesday')
    for (const type of ['crash', 'wipe'] as const) play({ type, process: 'ben' })
    expect(player.look().headline.text).toBe('Ben’s proposal of Tuesday was confirmed, but it is lost.')
    play({ type: 'restart', process: 'ben' })
    expect(player.look().headline.text).toMatch(/^Ben’s proposal of Tuesday was confirmed, but is lost\./)
    const { question, steps } = await why()
    expect(question).toBe('Why is Ben’s Tuesday lost?')
    expect(steps.at(-1)).toBe('Ben’s disk is wiped. No other friend has Tuesday.')
  })

  it('shows the two vectors of concurrent plans', async () => {
    const { player, decide, tell, why } = await open(seed, { keep: 'siblings' })
    decide('alice', 'Monday')
    decide('ben', 'Friday')
    tell('alice', 'ben')
    player.wait(seconds(30))
    const { question, steps, cards } = await why()
    expect(question).toBe('Why are Monday and Friday concurrent?')
    expect(cards).toEqual(['Monday 1 0 0 0', 'Friday 0 1 0 0'])
    expect(steps.at(-1)).toContain('Ben keeps both')
  })

  it('names the crash that has lost a letter', async () => {
    const { play, decide, tell, why, friend } = await open(seed, {})
    decide('alice', 'Monday')
    play({ type: 'crash', process: 'ben' })
    tell('alice', 'ben')
    for (const { question, steps } of [await why(), await friend('alice')]) {
      expect(question).toBe('Why has Alice’s letter not reached Ben?')
      expect(steps.slice(0, 2)).toEqual(['You crashed Ben.', 'Alice tells Ben, but Ben is down.'])
    }
  })
})

it('says that the first plan belongs to the scripted dinner', async () => {
  const { player, friend } = await open(1, { plan: 'dinner' })
  const isDecided = () => player.timeline.chronicle.stories.some(({ text }) => text.includes('proposes'))
  while (!isDecided()) player.wait(ms(1))
  expect((await friend('alice')).steps[0]).toContain('This run starts with a scripted dinner plan.')
})
