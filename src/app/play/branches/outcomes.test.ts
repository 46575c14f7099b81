import { expect, it } from 'vitest'
import type { EventLine } from '../../../engine/messages.ts'
import { contrast, outcomesOf, summaryOf } from './outcomes.ts'

const TONES: Record<string, EventLine['tone']> = { '+': 'good', '-': 'bad', '.': 'plain', '>': 'user' }

/** One story a microsecond. Its first character is the tone, `#` a script's command, and `!` is a violation. */
function run(...lines: string[]) {
  const all = lines.map((line, at) => ({ at, seq: at, sign: line.charAt(0), text: line.slice(1) }))
  const stories = all.flatMap((one) =>
    one.sign === '!'
      ? []
      : {
          ...one,
          steps: 0,
          about: [],
          tone: TONES[one.sign] ?? 'plain',
          ...(one.sign === '#' && { kind: 'command' as const }),
        },
  )
  const violations = all.flatMap((one) => (one.sign === '!' ? { ...one, monitor: one.text, nodes: [] } : []))
  return outcomesOf({ stories, violations }, 0)
}

it.each([
  ['another winner', ['.n3 votes', '+n3 wins'], ['>You crashed n3', '.n1 votes', '+n1 wins'], ['n3 wins', 'n1 wins']],
  ['a detour', ['+n3 wins', '+x is saved'], ['-Split vote', '+n1 wins', '-x is lost'], ['n3 wins', 'n1 wins']],
  ['no result yet', ['+n3 wins'], ['>You crashed n3', '.n1 votes'], ['n3 wins', undefined]],
  ['a common start', ['+n3 wins', '-x is lost'], ['+n3 wins', '+x is saved'], ['x is lost', 'x is saved']],
  ['the same result', ['.n2 votes', '+n3 wins'], ['.n4 votes', '+n3 wins'], ['n3 wins', 'n3 wins']],
  ['a violation', ['+n3 wins', '!Safety'], ['+n1 wins'], ['A property is broken (Safety)', 'n1 wins']],
  ['routine events', ['#The scenario crashed b1', '.b2 leads'], ['.b3 leads'], ['b2 leads', 'b3 leads']],
  ['a quiet past', [], ['+n1 wins'], [undefined, 'n1 wins']],
])('contrasts two futures: %s', (_, before, now, told) => {
  expect(contrast(run(...before), run(...now)).map((one) => one?.text)).toEqual(told)
})

it('sums a branch up in three different results, never without its violation', () => {
  const outcomes = run('!Safety', '+x is saved', '-Term 2: split', '-Term 3: split', '.n1 votes', '+n1 wins')
  expect(summaryOf(outcomes).map(({ text }) => text)).toEqual([
    'A property is broken (Safety)',
    'Term 3: split',
    'n1 wins',
  ])
})
