import { afterEach, expect, it } from 'vitest'
import type { PlannedScenario } from './state.ts'
import { update } from './store.ts'
import { withPageText, withPlainText } from './names.ts'
import { FREE, guided } from './mode.ts'
import { withBeats } from './open/with-beats.ts'

const story = { text: 'c1 asks', named: 'Ada asks' }
const lesson = { id: '', steps: [{}], challenge: null } as unknown as PlannedScenario

afterEach(() => update({ mode: FREE }))

it('shows names, and gives the ids back to the API', () => {
  expect(withPageText(story).text).toBe('Ada asks')
  expect(withPlainText(withPageText(story))).toEqual({ text: 'c1 asks' })
})

it.each([
  ['a teacher’s lesson in steps', lesson, 'c1 asks'],
  ['a teacher’s lesson in beats', { ...lesson, runs: [] }, 'Ada asks'],
  ['a built-in lesson', { ...lesson, id: 'raft/safety' }, 'Ada asks'],
])('chooses the wording for %s', (_, scenario, text) => {
  update({ mode: guided(withBeats(scenario, [])) })
  expect(withPageText(story).text).toBe(text)
})
