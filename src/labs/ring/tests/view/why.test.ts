import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ask, askHeadline, readAnswer } from '../../../../tests/labs/why/asked.testing.ts'
import { Student } from '../../../../tests/labs/why/ring.testing.ts'
import { actionOf } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'

/** The answer about the last line of *Events* that fits. It must end with that line. */
async function askAt({ player: { timeline } }: Student, pattern: RegExp) {
  const { seq, at } = must(
    timeline.chronicle.stories.findLast(({ text }) => pattern.test(text)),
    `a line like ${pattern}`,
  )
  const answer = await ask(timeline, { type: 'event', seq })
  expect(answer.steps.at(-1)?.when.at).toBe(at)
  return readAnswer(answer)
}

const missedWrite = async () => (await Student.open('copies')).each('crash', ['n3']).ask('c1', 'write', 'Oslo', 500)

it.each([
  ['aubergine', 'Why does aubergine stay on n2 when n5 joins?', 'is still n2 at 23. So aubergine stays on n2.'],
  ['mango', 'Why does mango move when n5 joins?', 'is now n5 at 9. So mango moves from n2 to n5.'],
])('answers for the selected key %s, and leaves the ring in sight', async (followed, question, ending) => {
  const { player } = (await Student.open('market')).press('add-server', 600)
  player.press({ inputs: { followed, dismissed: actionOf(player.look<RingLabView>().view) } })
  const answer = await askHeadline(player)
  expect(answer).toMatchObject({ question, diagram: null })
  expect(answer?.steps.at(-1)?.text).toContain(ending)
})

it('explains a read repair by the old answer', async () => {
  const student = (await missedWrite()).each('crash', ['n1']).each('restart', ['n3']).ask('c2', 'read', undefined, 600)
  const { question, steps, cards, labels } = await askAt(student, /repairs alice/)
  expect(question).toBe('Why does n2 repair alice on n3?')
  expect(steps.at(-1)).toBe('In a read, n3 has answered Rome. That lacks alice = Oslo, so n2 repairs that copy.')
  expect(cards).toEqual(['n3 Rome', 'n2 Oslo'])
  expect(labels).toContain('repair: Oslo')
})

it('links a hint to the crash and the wipe of its keeper, also after anti-entropy has made up for it', async () => {
  const student = (await missedWrite()).each('crash', ['n1']).each('restart', ['n3'])
  const { steps } = readAnswer(await askHeadline(student.player))
  expect(steps).toContain('You crashed n1. It has the hint for n3, and hands nothing over while it is down.')
  student.each('wipe', ['n1'], 2000)
  expect((await askAt(student, /by anti-entropy/)).steps).toContain(
    'You emptied the disk of n1. Its hint for n3 is gone.',
  )
})

it('explains why a hint is kept, and why it is handed back', async () => {
  const student = (await missedWrite()).each('restart', ['n3'], 2000)
  expect((await askAt(student, /as a hint/)).question).toBe('Why does n1 keep a hint of alice for n3?')
  expect((await askAt(student, /back to n3/)).labels).toContain('hinted handoff')
})
