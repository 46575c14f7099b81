import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import type { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { ask, askHeadline, readAnswer } from '../../../tests/labs/why/asked.testing.ts'
import { cutOff, type Move, play, played } from '../../../tests/labs/why/played.testing.ts'

const heal = ({ timeline }: Player): Move => ({ type: 'mend', links: [...timeline.world.cuts()] })
const act = (process: string, action: object) => ({ type: 'act', process, action }) as Move
const WRITE = act('g1', { type: 'write', value: 'hi', client: 'c1' })

const lineOf = ({ timeline }: Player, pattern: RegExp) =>
  must(
    timeline.chronicle.stories.find(({ text }) => pattern.test(text)),
    `a line like ${pattern}`,
  )

const askAt = async (player: Player, pattern: RegExp) =>
  readAnswer(await ask(player.timeline, { type: 'event', seq: lineOf(player, pattern).seq }))

it('draws no sides while pings pass between them, and then the exchange of lists that reunites them', async () => {
  const player = await played('gossip', 'detection', 1, [])
  play(player, [cutOff(player, 'g3'), 8800])
  play(player, [heal(player), 3000])
  const apart = readAnswer(await askHeadline(player))
  expect(apart.question).toBe('Why have g3 and g5 not taken each other back?')
  expect(apart.steps).toContain('g3 does not ping g5, but still believes g1 alive.')
  expect(apart.labels).toContain('ack')
  expect([...apart.steps, ...apart.labels].join()).not.toMatch(/join|side of/)

  play(player, [60_000])
  const exchange = /^g1 gets g3’s member list in a push\/pull, and learns that g3 is alive$/
  const added = 'g1 has no row that says otherwise, so it adds g3 as alive.'
  expect((await askAt(player, exchange)).steps.at(-1)).toBe(added)
  const { steps, labels } = readAnswer(await askHeadline(player))
  expect(steps.slice(1, 3)).toEqual([expect.stringMatching(/^g3 still believes g1 alive/), added])
  expect(labels).toContain('list: g3 is alive')
})

it('calls a death in a member list a suspicion, as Events does', async () => {
  const player = await played('gossip', 'membership', 1, [])
  play(player, [cutOff(player, 'g5'), 10_000])
  play(player, [heal(player), 2000])
  const { steps } = await askAt(player, /^g5 refutes what a push\/pull says, that it is suspect/)
  expect(steps.at(-1)).toMatch(/^g5 learns from g12’s member list that it is suspect, .* counts only as a suspicion\.$/)
})

it('marks the hop on which news crosses a healed cut', async () => {
  const player = await played('gossip', 'membership', 1, [])
  play(player, [cutOff(player, 'g1', 'g2', 'g3', 'g4', 'g5', 'g6', 'g7'), WRITE, 1500])
  play(player, [heal(player), 2000])
  const { diagram } = await ask(player.timeline, { type: 'event', seq: lineOf(player, /reached all 15/).seq })
  const { marks, arrows, lanes } = must(diagram, 'a diagram')
  const crossing = marks.find(({ label }) => label === 'crosses over')
  const hop = must(
    arrows.find(({ ended }) => ended.seq === crossing?.when.seq),
    'its arrow',
  )
  expect([lanes[hop.from]?.name, lanes[hop.to]?.name]).toEqual(['g7', 'g14'])
})

it('shows whom the others pinged, when a leaver shuts down, and what a restart forgets', async () => {
  const player = await played('gossip', 'detection', 1, [{ type: 'crash', process: 'g3' }, 10_000])
  const accuser = await askAt(player, /has no answer from g3/)
  expect(accuser.question).toBe('Why does g1 suspect g3?')
  expect(accuser.cards).toEqual(expect.arrayContaining(['g2 pinged g4 g5 g3', 'g4 pinged g1 g2 g5']))
  play(player, [act('g4', { type: 'leave' }), 2000])
  expect((await askAt(player, /^g4 has left/)).question).toBe('Why does g4 shut down?')
  play(player, [WRITE, 2000, { type: 'crash', process: 'g2' }, 100, { type: 'restart', process: 'g2' }])
  const { question, labels } = readAnswer(await ask(player.timeline, { type: 'process', process: 'g2' }))
  expect(question).toBe('Why does g2 not know “hi”?')
  expect(labels).toContain('only in memory: forgets it')
})
