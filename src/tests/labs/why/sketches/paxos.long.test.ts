import { describe, expect, it } from 'vitest'
import { lab } from '../../../../labs/paxos/lab.ts'
import { playTopic } from '../../free-play/play-topic.testing.ts'

const begin = (process: string, value: string) => ({ type: 'act', process, action: { type: 'begin', value } }) as const
const between = (a: string, b: string) => [
  { from: a, to: b },
  { from: b, to: a },
]
const SETTLED = 3000

describe.each([1, 2, 3, 4])('Why? in Paxos, with seed %i', (seed) => {
  it('names the votes that Events counts for a choice', async () => {
    const { player, play, why } = await playTopic(lab, 'value', seed)
    play(begin('n1', 'blue'), SETTLED)
    const lines = player.look().context.events
    const choice = lines.findIndex(({ text }) => text.startsWith('With 2 of 3 votes'))
    const voters = lines.slice(0, choice + 1).flatMap(({ fact, about }) => (fact === 'voted' ? about : []))
    const { question, steps } = await why()
    expect(question).toBe('Why is blue chosen?')
    expect(steps.at(-1)).toContain(`${voters.toSorted().join(' and ')} vote for blue in ballot 1.1. With 2 of 3 votes`)
  })

  it('shows the reported vote that binds a proposer', async () => {
    const { play, cut, why } = await playTopic(lab, 'value', seed)
    cut('n3')
    play(begin('n1', 'blue'), SETTLED)
    play({ type: 'mend', links: between('n2', 'n3') })
    play(begin('n3', 'orange'), SETTLED)
    const { question, cards } = await why()
    expect(question).toBe('Why does n3 propose blue instead of orange?')
    expect(cards).toEqual(['n2 1.1 blue', 'n3 no vote'])
  })

  it('makes a step of the wipe behind a second value', async () => {
    const { play, cut, headline, why } = await playTopic(lab, 'value', seed)
    cut('n3')
    play(begin('n1', 'blue'), SETTLED)
    for (const type of ['crash', 'wipe', 'restart'] as const) play({ type, process: 'n2' }, 10)
    play({ type: 'mend', links: between('n2', 'n3') })
    play({ type: 'cut', links: between('n1', 'n2') })
    play(begin('n3', 'orange'), SETTLED)
    const { question, steps } = await why()
    expect(question, headline()).toBe('Why are both blue and orange chosen?')
    expect(steps[1]).toMatch(/^n2’s disk is wiped, and with it its vote for blue/)
  })

  it('blames the wiped vote, and not the ballot that the wiped proposer uses again', async () => {
    const { play, why } = await playTopic(lab, 'value', seed)
    play(begin('n1', 'blue'), SETTLED)
    play({ type: 'crash', process: 'n3' }, 10)
    for (const type of ['crash', 'wipe', 'restart'] as const)
      for (const process of ['n1', 'n2']) play({ type, process }, 10)
    play(begin('n1', 'green'), SETTLED)
    const { question, steps } = await why()
    expect(question).toBe('Why are both blue and green chosen?')
    expect(steps[1]).toMatch(/^n[12]’s disk is wiped, and with it its vote for blue/)
  })

  it('begins a missing quorum at its faults', async () => {
    const { play, cut, why } = await playTopic(lab, 'value', seed)
    play({ type: 'crash', process: 'n2' }, 10)
    cut('n3', 10)
    play(begin('n1', 'blue'), SETTLED)
    expect((await why()).steps).toEqual([
      'You crashed n2 and cut n3 off.',
      expect.stringContaining('n1 reaches only 1 of 3 servers, and needs 2'),
    ])
  })

  it('begins a new leader at the crash of the old one', async () => {
    const { player, play, headline, why } = await playTopic(lab, 'log', seed)
    player.wait(200_000)
    play({ type: 'crash', process: 'n1' }, SETTLED)
    const { question, steps } = await why()
    expect(question).toBe(`Why does ${headline().slice(0, 2)} lead?`)
    expect(steps[0]).toBe('You crashed n1.')
    expect(steps.at(-1)).toMatch(/^n2 and n3 promise/)
  })

  it('shows the rows that refuse a second claim', async () => {
    const { play, why } = await playTopic(lab, 'keys', seed)
    const claim = (client: string, value: string) =>
      play({ type: 'invoke', client, operation: { type: 'cas', key: 'neo', expected: null, value } }, SETTLED)
    claim('c1', 'ann')
    claim('c3', 'bob')
    const { question, cards } = await why()
    expect(question).toBe('Why is Bob’s neo = bob refused?')
    expect(cards).toEqual(['n3 1.1 ann', expect.stringMatching(/^n[12] 1\.1 ann$/)])
  })
})
