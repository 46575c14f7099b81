// The list of questions, and a quick share of the laws. `laws.long.test.ts` has every topic.
import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { explain } from '../../../engine/explain/explain.ts'
import { listQuestions } from '../../../engine/explain/questions/questions.ts'
import { loadOutcomeParts, outcomeOf } from '../../../engine/outcome/outcome.ts'
import type { Focus } from '../../../features/cause/question.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { type Player, sandboxesOf } from '../free-play/player.testing.ts'
import { ask } from './asked.testing.ts'
import { linesOf, play, played } from './played.testing.ts'
import { expectLawfulRun } from './random-run.testing.ts'

const listed = async ({ timeline }: Player, focus: Focus | null = null) =>
  (await listQuestions(timeline, focus, namerOf(timeline.lab, timeline.world))).questions

const textsOf = async (player: Player, focus: Focus | null = null) =>
  (await listed(player, focus)).map(({ text }) => text)

const leaderOf = ({ timeline: { lab, world } }: Player) => must(lab.aliases['leader']?.(world), 'a leader')

it.each([
  ['raft', 'consensus'],
  ['gossip', 'detection'],
  ['ring', 'copies'],
  ['ping', 'ping'],
])('the laws hold in a random run of %s', async (id, topic) => {
  const sandboxes = sandboxesOf(await must(labsOnDisk()[id], 'a lab')())
  const sandbox = sandboxes.find((one) => one.topic.id === topic)
  await expectLawfulRun(must(sandbox, 'a topic'), 1, 4)
})

it('lists requests and elections, newest first, and narrows them to a client or a key', async () => {
  const player = await played('raft', 'consensus', 1, ['write', 500])
  play(player, [{ type: 'crash', process: leaderOf(player) }, 1_000])
  const all = await textsOf(player)
  const won = all.findIndex((text) => text.startsWith(`Why does ${leaderOf(player)} lead term`))
  expect(won, all.join(' ')).toBeGreaterThanOrEqual(0)
  expect(all.indexOf('Why is x = 1 saved?')).toBeGreaterThan(won)
  expect(await textsOf(player, { type: 'key', name: 'x' })).toEqual(['Why is x = 1 saved?'])
  expect(await textsOf(player, { type: 'process', name: 'c1' })).toEqual(['Why is x = 1 saved?'])
})

it('offers the question about an earlier step', async () => {
  const player = await played('gossip', 'membership', 1, [{ type: 'crash', process: 'g3' }, 20_000])
  const dead = (await listed(player)).find(({ text }) => text === 'Why is g3 declared dead?')
  const { further } = await explain(player.timeline, must(dead, 'a question').subject, null, { offersSteps: true })
  expect(further.map((one) => one?.text).join(' ')).toMatch(/Why [^?]*(g3 suspected|suspect g3)\?/)
})

it.each([
  ['raft', 'consensus'],
  ['ring', 'copies'],
  ['paxos', 'log'],
  ['kafka', 'replication'],
  ['zookeeper', 'znodes'],
])('a request of %s ends with the crash of its client', async (id, topic) => {
  const player = await played(id, topic, 1, [id === 'kafka' ? 'send' : 'write'])
  const { timeline } = player
  const request = must(timeline.ledger.ownRequests().at(-1), 'a request')
  play(player, [{ type: 'crash', process: request.client }, 5_000])
  expect(linesOf(await ask(timeline, { type: 'operation', id: request.id })).join(' ')).toMatch(
    /get no answer\? .* You crashed .* never learns its result\.$/,
  )
  expect(linesOf(await ask(timeline, { type: 'process', process: request.client })).join(' ')).not.toMatch(
    /still waits?|waits until|yet/,
  )
})

it('explains each lost write of gossip', async () => {
  const player = await played('gossip', 'membership', 1, [])
  const { timeline } = player
  for (const process of ['g1', 'g2']) {
    const action = { type: 'write', value: process }
    play(player, [{ type: 'act', process, action }, { type: 'crash', process }, 1_000])
  }
  const lost = outcomeOf(timeline, await loadOutcomeParts(timeline.lab)).find(({ id }) => id === 'lost writes')
  const { question, diagram } = await ask(timeline, must(lost?.subject, 'a subject'))
  expect(question).toBe('Why is “g1” lost?')
  expect(diagram).not.toBeNull()
  expect(await textsOf(player)).toEqual(expect.arrayContaining(['Why is “g1” lost?', 'Why is “g2” lost?']))
})
