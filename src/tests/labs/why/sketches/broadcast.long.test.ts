import { describe, expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ms } from '../../../../base/units.ts'
import { defaultSetup, freshRun } from '../../../../features/definition/setup.ts'
import type { Situate } from '../../../../features/situation/situation.ts'
import { pageRecorders } from '../../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import type { Command } from '../../../../kernel/command.ts'
import type { LabTypes } from '../../../../kernel/types.ts'
import { lab } from '../../../../labs/broadcast/lab.ts'
import type { BroadcastConfig } from '../../../../labs/broadcast/protocol/config.ts'
import { slowLink } from '../../../../labs/broadcast/view-model/requests.ts'
import { Player } from '../../free-play/player.testing.ts'
import { askHeadline, readAnswer } from '../asked.testing.ts'
import { cutOff } from '../played.testing.ts'

async function open(seed: number, change: Partial<BroadcastConfig>) {
  const base = defaultSetup(lab, seed, 3)
  const run = freshRun(lab, { ...base, config: { ...base.config, ...change } })
  const timeline = new Timeline(lab, run, { recorders: pageRecorders })
  const player = new Player(
    lab,
    must(lab.topics?.[0], 'a topic'),
    timeline,
    must(await lab.situation?.(), 'headlines') as Situate<unknown>,
    1,
  )
  const play = (command: Command<LabTypes>, wait = 0) => {
    timeline.act(command)
    player.wait(ms(wait))
  }
  return {
    player,
    play,
    act: (process: string, action: object, wait = 0) =>
      play({ type: 'act', process, action } as Command<LabTypes>, wait),
    headline: () => player.look().headline.text,
    why: async () => readAnswer(await askHeadline(player)),
  }
}

describe.each([1, 2, 3])('Why? in broadcast, with seed %i', (seed) => {
  it.each([100, 10_000])('blames the fault that the headline blames, after %i ms', async (wait) => {
    const { player, play, act, headline, why } = await open(seed, {})
    play(cutOff(player, 'n2'))
    act('n2', { type: 'post', text: 'Hello' }, 100)
    play({ type: 'pause', process: 'n1' }, wait)
    expect(headline()).toMatch(/lacks “Hello”: n1 is paused\.$/)
    const { steps } = await why()
    expect(steps.join()).toContain('You paused n1.')
    expect(steps.at(-1)).toContain('but n1 is paused, and the link from n2 to n1 is cut.')
  })

  it('shows what a held message needs, and what its server has', async () => {
    const { play, act, why } = await open(seed, { order: 'causal' })
    play(slowLink('n1', 'n3'))
    act('n1', { type: 'post', text: 'Cake?', answer: { by: 'n2', text: 'Me!' } }, 150)
    const { question, cards } = await why()
    expect(question).toBe('Why does n3 hold back “Me!”?')
    expect(cards).toEqual(['needs 1 of n1', 'n3 has 0 of n1'])
  })

  it('counts a snapshot as its headline does', async () => {
    const { play, act, headline, why } = await open(seed, { topic: 'snapshots' })
    play(slowLink('n2', 'n1'))
    act('n2', { type: 'pay', amount: 10, to: 'n1' })
    act('n1', { type: 'snapshot' }, 10_000)
    expect(headline()).toBe('The snapshot has all 300 coins: 290 in balances, 10 on links.')
    const { question, cards } = await why()
    expect(question).toBe('Why does the snapshot record 10 coins on a link?')
    expect(cards).toEqual(['in balances 290', 'on links 10'])
  })
})
