import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { raftMoves } from '../../../../tests/labs/why/raft-moves.testing.ts'
import { speechesOf } from '../../../../ui/stage/speech/speeches.ts'
import { fullWording } from '../../view/sandbox/bubble.ts'
import { erasedNames } from '../../view/stage/notes.ts'

it('names the writer of an erased write, since all logs may hold its value', async () => {
  const { ids, cut, write, control, look, why } = await raftMoves(1)
  cut([ids.leader, ids.a], 900)
  write(ids.leader, '5', 100)
  write(look().view.leader ?? '', '5', 900)
  control('heal', 3_000)
  const { view, context, headline, situation } = look()
  expect(view.servers.every(({ recent }) => recent.some(({ text }) => text === 'x ← 5'))).toBe(true)
  expect(headline.text).toMatch(/^Ada’s x = 5 is erased at n1 and n2/)
  expect(situation.phases?.map(({ text }) => text)).toContainEqual(expect.stringMatching(/erases Ada’s x = 5$/))
  expect(erasedNames(must(view.servers[0], 'n1').erased)).toEqual(['c1’s x = 5', 'c1’s x=5', 'entry 3'])

  const ada = must(view.clients[0], 'Ada')
  expect(speechesOf(fullWording(view, context.world, false), context.answers).speechOf(ada)).toMatchObject({
    title: [expect.stringMatching(/ No answer$/)],
    text: expect.arrayContaining(['and x = 5 is in no log']),
  })

  const { question, steps } = must(await why(), 'an answer')
  expect(question).toBe('Why is Ada’s x = 5 erased?')
  expect(steps.map(({ text }) => text).join(' ')).not.toMatch(/(?<!’s )x = 5/)
})

it('names the entry if one client has written the same value twice', async () => {
  const { ids, cut, write, control, why } = await raftMoves(1)
  write(ids.leader, '5', 300)
  cut([ids.leader, ids.a], 900)
  write(ids.leader, '5', 900)
  control('heal', 3_000)
  expect((await why())?.question).toBe('Why is x = 5 (entry 4) erased?')
})

it('says that a broken property compares with a server from before its wipe', async () => {
  const { ids, write, read, each, look, player } = await raftMoves(1)
  for (const value of ['1', '2']) write(ids.leader, value, 300)
  for (const fault of ['crash', 'wipe', 'restart'] as const) each(fault, Object.values(ids), 10)
  player.wait(1_000_000)
  read(ids.leader, 600)
  write(ids.leader, '3', 600)
  expect(look().headline.text).toMatch(/^A property is broken: .* before n\d was wiped \(.*\)\.$/)
  const comparing = ['Election Safety', 'State Machine Safety', 'Equal Stores']
  const found = look().context.violations.filter(({ monitor }) => comparing.includes(monitor))
  expect(new Set(found.map(({ monitor }) => monitor))).toEqual(new Set(comparing))
  for (const { text } of found) expect(text).toMatch(/ before (n\d|it) was wiped$/)
})
