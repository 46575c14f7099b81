import { expect, it } from 'vitest'
import { listing } from './algorithm.ts'

it('splits a listing into blocks, and keeps only the indentation within them', () => {
  const shared = 'n: the number\n    of servers'
  const blocks = listing`
    # Notation
    ${shared}

    # On a vote
    if it is new:
      count it
  `
  expect(blocks).toEqual([
    { title: 'Notation', code: shared },
    { title: 'On a vote', code: 'if it is new:\n  count it' },
  ])
})

it('refuses a block without a title', () => {
  expect(() => listing`count it`).toThrow('must begin with “# ” and its title')
})
