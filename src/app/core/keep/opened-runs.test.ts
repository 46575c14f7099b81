import { expect, it } from 'vitest'
import { isAsOpened, noteOpened } from './opened-runs.ts'

const crash = (at: number, more = {}) => ({ at, command: { type: 'crash', process: 'n1' }, ...more })
const run = (commands: object[], seed = 1) => ({ lab: 'raft', setup: { seed }, commands }) as never

it('an opened run becomes the user’s by an action, a branch or a setup, but not by playing', () => {
  noteOpened(run([crash(1)]), 0)
  expect(isAsOpened(run([crash(1), crash(2, { scripted: true })]), 0)).toBe(true)
  expect(isAsOpened(run([crash(1), crash(2)]), 0)).toBe(false)
  expect(isAsOpened(run([crash(1)]), 1)).toBe(false)
  expect(isAsOpened(run([crash(1)], 2), 0)).toBe(false)
})

it('the user’s stored run stays theirs, also after they have opened its file', () => {
  noteOpened(run([crash(5)]), 0)
  noteOpened(run([crash(5)]), 0, true)
  expect(isAsOpened(run([crash(5)]), 0)).toBe(false)
})
