import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { seconds } from '../../../../base/units.ts'
import { readAnswer } from '../../../../tests/labs/why/asked.testing.ts'
import { raftMoves } from '../../../../tests/labs/why/raft-moves.testing.ts'

async function open() {
  const moves = await raftMoves(1)
  const { timeline } = moves.player
  const lineOf = (pattern: RegExp) => timeline.chronicle.stories.findLast(({ text }) => pattern.test(text))
  return {
    ...moves,
    /** Plays on to the next line of *Events* that fits. */
    until(pattern: RegExp) {
      const before = lineOf(pattern)
      for (let i = 0; i < 2000 && lineOf(pattern) === before; i++) moves.wait(1)
    },
    headline: async () => readAnswer(await moves.why()),
    server: async (process: string) => readAnswer(await moves.ask({ type: 'process', process })),
    /** The question about the last line that fits. Its answer must end with that line. */
    async questionAt(pattern: RegExp) {
      const { seq, at } = must(lineOf(pattern), `a line like ${pattern}`)
      const { question, steps } = await moves.ask({ type: 'event', seq })
      expect(steps.at(-1)?.when.at, `${question}`).toBe(at)
      return question
    },
  }
}

it('draws a rejected message as rejected, with each entry in the column of its index', async () => {
  const { ids, each, write, until, wait, headline, questionAt } = await open()
  each('crash', [ids.d], 50)
  for (const value of ['1', '2']) write(ids.leader, value, 200)
  each('crash', [ids.leader], 0)
  until(/wins term/)
  each('restart', [ids.d], 0)
  until(/rejects/)
  const { question, steps, labels, cards } = await headline()
  expect(question).toBe('Why does n5 reject n3’s entries?')
  expect(steps.at(-1)).toBe('n5 has no entry 4, so it rejects the message and stores nothing.')
  expect(labels).not.toContain('missing entries')
  expect(cards).toEqual(['entry 2 … 4', 'n3’s log t2 … t2', 'n5’s log t2  '])
  wait(500)
  expect(await questionAt(/rejects/)).toBe(question)
  expect(await questionAt(/lowers/)).toBe('Why does n3 send n5 older entries?')
  expect(await questionAt(/is up to date/)).toBe('Why does n5 catch up?')
})

it('explains empty data after a restart by what was only in memory', async () => {
  const { ids, each, write, wait, headline, server, questionAt } = await open()
  write(ids.leader, '3', 300)
  for (const type of ['crash', 'restart'] as const) each(type, ['n3'], 0)
  for (const { question, cards } of [await headline(), await server('n3')]) {
    expect(question).toBe('Why is n3’s data empty?')
    expect(cards).toEqual(['on disk term 2 3 entries', 'in memory x = 3 3 committed'])
  }
  wait(300)
  expect((await headline()).steps.at(-1)).toBe('n3 learns from n1 what is committed, and applies its log again.')
  expect(await questionAt(/is back with/)).toBe('Why is n3’s data empty?')
})

it('says that a learner has no vote, and why it gets one', async () => {
  const { control, until, wait, headline, server, questionAt } = await open()
  control('servers=6', 0)
  until(/logs a change/)
  for (const { question, steps, cards } of [await headline(), await server('n6')]) {
    expect(question).toBe('Why has n6 no vote?')
    expect(steps[1]).toContain('A learner has no vote, so a majority is still 3 of 5.')
    expect(cards).toContain('no vote n6')
  }
  wait(600)
  expect((await headline()).steps[0]).toMatch(/^n6 has caught up, so n1 logs “add n6”/)
  expect(await questionAt(/logs a change/)).toBe('Why does n1 log “add n6”?')
})

it('draws the retry that a new leader answers, and ends each decision on the way with that decision', async () => {
  const { ids, command, each, write, until, wait, headline, questionAt } = await open()
  command({ type: 'configure', config: { clientTimeout: seconds(3) } }, 0)
  write(ids.leader, '5', 0)
  until(/logs .* request/)
  wait(35)
  each('crash', [ids.leader], 1500)
  const { steps, labels, cards } = await headline()
  expect(labels).toContain('x = 5 again')
  expect(steps.at(-2)).toMatch(/^Ada has sent it again\. n2 knows the request by its serial number/)
  expect(cards).toEqual(expect.arrayContaining(['entry 3 Ada #1', 'retry Ada #1']))
  const questions = [
    [/no result from/, 'Why does Ada send “x = 5” again?'],
    [/redirects/, 'Why does n2 send Ada away?'],
    [/^n2 timed out/, 'Why does n2 campaign for term 3?'],
    [/^n3 decides to vote/, 'Why does n3 vote for n2?'],
    [/^n5 refuses/, 'Why does n5 refuse n4 its vote?'],
    [/gives up its candidacy/, 'Why does n4 give up its candidacy?'],
    [/so it is committed/, 'Why is x = 5 committed?'],
  ] as const
  for (const [line, question] of questions) expect(await questionAt(line)).toBe(question)
})

it('shows how long a leader has heard no majority before it steps down', async () => {
  const { ids, command, cut, server } = await open()
  command({ type: 'configure', config: { checkQuorum: true } }, 100)
  cut([ids.leader], 500)
  const { question, labels } = await server(ids.leader)
  expect(question).toBe('Why does n1 step down?')
  expect(labels).toContainEqual(expect.stringMatching(/^leads, but hears no majority for \d+ ms$/))
})

it('explains why a leader of an earlier term is refused', async () => {
  const { ids, each, questionAt } = await open()
  each('pause', [ids.leader], 600)
  each('resume', [ids.leader], 200)
  expect(await questionAt(/the message is of term/)).toMatch(/^Why does n\d refuse n1\?$/)
})
