import { describe, expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { seconds } from '../../../../base/units.ts'
import { linksBetween } from '../../../../features/script/script-command.ts'
import { loadOutcomeParts, outcomeOf } from '../../../../engine/outcome/outcome.ts'
import type { Command } from '../../../../kernel/command.ts'
import type { LabTypes } from '../../../../kernel/types.ts'
import { lab } from '../../../../labs/gossip/lab.ts'
import { asksOf } from '../../../../labs/gossip/narration/subjects.ts'
import type { ServerState } from '../../../../labs/gossip/protocol/state.ts'
import type { GossipView } from '../../../../labs/gossip/view-model/view-types.ts'
import { Player, sandboxesOf } from '../../free-play/player.testing.ts'
import { ask, askHeadline, readAnswer } from '../asked.testing.ts'

const SEEDS = [1, 2, 3]
const LEFT = ['g1', 'g2', 'g3', 'g4', 'g5', 'g6', 'g7']

async function open(topic: string, seed: number, servers?: number) {
  const sandbox = must(
    sandboxesOf(lab).find(({ id }) => id === `gossip ${topic}`),
    'the topic',
  )
  const player = await Player.open(lab, sandbox.topic, { seed, ...(servers && { servers }) })
  const { timeline } = player
  const play = (command: Command<LabTypes>, wait = 0) => {
    timeline.act(command)
    player.wait(seconds(wait))
  }
  const act = (process: string, action: object, wait = 0) =>
    play({ type: 'act', process, action } as Command<LabTypes>, wait)
  const others = (side: string[]) => timeline.world.ids('server').filter((id) => !side.includes(id))
  return {
    player,
    play,
    act,
    write: (process: string, value: string, client: string, wait = 0) =>
      act(process, { type: 'write', value, client }, wait),
    cut: (side: string[], wait: number) =>
      play({ type: 'cut', links: linksBetween(side, others(side), timeline.world) }, wait),
    heal: (wait: number) => play({ type: 'mend', links: [...timeline.world.cuts()] }, wait),
    why: async () => readAnswer(await askHeadline(player)),
    belief: async (process: string, name: string) => readAnswer(await ask(timeline, { type: 'item', process, name })),
    server: async (process: string) => readAnswer(await ask(timeline, { type: 'process', process })),
    /** The first line of *Events* that fits. */
    told: (pattern: RegExp) => timeline.chronicle.stories.map(({ text }) => pattern.exec(text)).find(Boolean) ?? [],
    view: () => player.look<GossipView>().view,
  }
}

describe.each(SEEDS)('Why? in gossip, with seed %i', (seed) => {
  it.each([12, 60])('names the prober and the first to declare a paused server dead, after %i s', async (wait) => {
    const { play, why, told } = await open('detection', seed)
    play({ type: 'pause', process: 'g3' }, wait)
    const { question, steps } = await why()
    const [, judge] = told(/^(g\d+) declares g3 dead/)
    const [, prober, helpers] = told(/^(g\d+) has no answer from g3, directly or through (\d+)/)
    expect(question).toBe('Why is g3 declared dead?')
    expect(steps).toEqual([
      'You paused g3.',
      `${prober} gets no ack in time, directly or through ${helpers} helpers. So it suspects g3.`,
      `g3 is paused, and cannot refute. ${judge} is the first to declare g3 dead.`,
    ])
  })

  it('draws the death of a server that was cut off, and then how incarnation 2 beats 1', async () => {
    const { cut, heal, why, told, server, belief } = await open('membership', seed)
    cut(['g5'], 10)
    const verdict = `${told(/^(g\d+) declares g5 dead/)[1]} is the first to declare g5 dead`
    expect((await why()).steps.at(-1)).toContain(verdict)
    heal(15)
    for (const { question, steps, cards } of [await why(), await server('g5')]) {
      expect(question).toBe('Why is g5 alive again?')
      expect(steps.slice(0, 2)).toEqual(['You cut g5 off.', expect.stringContaining(verdict)])
      expect(cards).toEqual(['had dead inc. 1', 'hears alive inc. 2'])
    }
    expect((await belief('g9', 'g5')).question).toBe('Why does g9 believe g5 alive again?')
  })

  it.each([0.3, 1.4, 30])('shows the timestamps by which the older write wins, after %f s', async (wait) => {
    const { player, play, write, why, view } = await open('membership', seed)
    play({ type: 'configure', config: { rumourMode: 'push' } })
    play({ type: 'clock', process: 'g15', driftPpm: -800_000 }, 2)
    write('g1', 'deploy', 'c1', 0.01)
    write('g15', 'reload', 'c2', wait)
    const bubble = readAnswer(await ask(player.timeline, asksOf('news', view().rumours[1]?.id)))
    const answers = view().servers.at(-1)?.knows ? [await why(), bubble] : [await why()]
    for (const { question, steps, cards } of answers) {
      expect(question).toBe('Why does “deploy” win over the later “reload”?')
      expect(steps[0]).toBe('You changed the clock of g15.')
      expect(cards).toEqual(['“deploy” 3.500 s', '“reload” 1.902 s'])
    }
  })

  it('counts the copies that all missed a server', async () => {
    const { play, write, why, view } = await open('membership', seed, 30)
    play({ type: 'configure', config: { rumourMode: 'push', rumourInterest: 1, pushPullRumours: false } })
    write('g1', 'deploy', 'c1', 20)
    const missed = view().servers.find(({ knows }) => !knows)?.id
    const { question, cards } = await why()
    expect(question).toBe(`Why does ${missed} not know “deploy”?`)
    expect(cards).toEqual([`copies sent ${view().cost.sent}`, `to ${missed} 0`, 'anti-entropy off'])
  })

  it('counts the copies that packet loss has taken', async () => {
    const { play, write, why, view } = await open('membership', seed)
    play({ type: 'network', settings: { loss: 0.5 } })
    write('g1', 'deploy', 'c1', 5)
    expect((await why()).cards).toEqual([`copies sent ${view().cost.sent}`, `lost ${view().cost.lost}`])
  })

  it('says at each stage of a false suspicion that no helper was asked', async () => {
    const { player, play, why } = await open('detection', seed)
    const questions = new Set<string | null>()
    play({ type: 'configure', config: { indirectChecks: 0 } })
    play({ type: 'cut', links: linksBetween(['g1'], ['g2'], player.timeline.world) })
    for (let moment = 0; moment < 60; moment++) {
      player.wait(seconds(0.4))
      const answer = player.look().headline.subject && (await why())
      if (!answer || !/suspected|declared/.test(answer.question ?? '') || !answer.steps.join().includes('suspects'))
        continue
      questions.add(answer.question)
      expect(answer.labels).toContainEqual(expect.stringMatching(/^asked no helper: suspects g[12]$/))
      expect(answer.steps.join()).toContain('asks no helper, because Helpers is 0')
    }
    expect([...questions]).toContainEqual(expect.stringMatching(/^Why is g[12] not declared dead/))
  })

  it('draws both halves that stay apart', async () => {
    const { play, cut, heal, why } = await open('membership', seed)
    play({ type: 'configure', config: { reconnectInterval: 0 } })
    cut(LEFT, 70)
    heal(30)
    const { question, lanes, labels, cards } = await why()
    expect(question).toBe('Why do the two sides stay apart?')
    expect(lanes.filter((id) => LEFT.includes(id))).toHaveLength(2)
    expect(labels).toEqual(expect.arrayContaining(['side of 7', 'side of 8']))
    expect(cards).toEqual(['reconnects off'])
  })

  it('blames the cut for a stale read, and anti-entropy for the repair', async () => {
    const { cut, heal, write, act, why } = await open('membership', seed)
    cut(LEFT, 1)
    write('g1', 'deploy', 'c1', 10)
    act('g15', { type: 'read', client: 'c2' })
    const stale = await why()
    expect(stale.question).toBe('Why does g15 answer nothing, not “deploy”?')
    expect(stale.steps[0]).toMatch(/^You cut /)
    heal(20)
    const repair = await why()
    expect(repair.question).toBe('Why do all servers know “deploy”?')
    expect(repair.labels).toContain('anti-entropy')
  })

  it('does not call a crashed victim of a false alarm a live server', async () => {
    const { player, play, cut } = await open('membership', seed)
    cut(LEFT, 25)
    play({ type: 'crash', process: 'g2' }, 1)
    const outcome = JSON.stringify(outcomeOf(player.timeline, await loadOutcomeParts(lab)))
    expect(outcome).toContain('15 servers were wrongly declared dead by at least one other, and 14 still are')
    expect(outcome).not.toContain('15 live servers')
  })
})

it('still draws the refutation after ten minutes of quiet', async () => {
  const { cut, heal, why } = await open('membership', 1)
  cut(['g5'], 10)
  heal(600)
  expect((await why()).question).toBe('Why is g5 alive again?')
})

it('tells why a running server is still believed dead, and then why it is forgotten', async () => {
  const { player, play, act, cut, heal, belief } = await open('detection', 1, 2)
  const row = (id: string, about: string) => (player.timeline.world.state(id) as ServerState).members.get(about)
  const isSilent = (id: string, about: string) =>
    row(id, about)?.standing === 'dead' && player.timeline.moment.at - (row(id, about)?.since ?? 0) > seconds(5)
  play({ type: 'configure', config: { gossipToTheDead: seconds(5), reconnectInterval: 0, probeInterval: seconds(4) } })
  cut(['g1'], 0)
  for (let i = 0; i < 5000 && !(isSilent('g1', 'g2') && isSilent('g2', 'g1')); i++) player.wait(seconds(0.02))
  heal(0)
  expect((await belief('g1', 'g2')).steps.at(-1)).toMatch(/^g2 has not refuted its death.* No gossip is left/)
  act('g1', { type: 'join', via: 'g2' }, 0.5)
  expect((await belief('g1', 'g2')).steps.at(-1)).toMatch(/^g2 has refuted it, in incarnation 2, and g1 has not heard/)
  player.wait(seconds(60))
  expect((await belief('g1', 'g2')).question).toBe('Why has g1 forgotten g2?')
})

it('draws the lost suspicion that its suspect could not refute', async () => {
  const unheard: string[][] = []
  for (const seed of SEEDS) {
    const { player, play } = await open('detection', seed)
    play({ type: 'network', settings: { loss: 0.5 } }, 90)
    for (const { seq, text } of player.timeline.chronicle.stories) {
      const answer = / declares /.test(text) && readAnswer(await ask(player.timeline, { type: 'event', seq }))
      if (answer && answer.steps.join().includes('does not hear of it')) unheard.push(answer.labels)
    }
  }
  expect(unheard.flat()).toContainEqual(expect.stringMatching(/^you are suspect.*lost/))
  for (const labels of unheard) expect(labels).toContain('has not heard: cannot refute')
})
