import { expect, test } from 'vitest'
import type { PageState } from '../../core/state.ts'
import { scenarioToOpen, serverToOpen } from './html-opening.ts'

const runWith = (seed: number) => ({ setup: { seed, processes: [{ id: 'n1' }] } })
const story = { id: 'ring/intro', source: { seed: 7 } }
const stateOf = (state: object) => ({ run: runWith(7), scenario: null, ...state }) as unknown as PageState

test('an HTML file opens a story that was left only while its run is on screen', () => {
  const detour = { scenario: story, run: runWith(7) }
  expect(scenarioToOpen(stateOf({ detour }))).toBe(story)
  expect(scenarioToOpen(stateOf({ detour, run: runWith(8) }))).toBeUndefined()
})

test('an HTML file does not open a link’s scenario by name, which would lose its seed', () => {
  expect(scenarioToOpen(stateOf({ scenario: story }))).toBe(story)
  expect(scenarioToOpen(stateOf({ scenario: { id: story.id }, run: runWith(8) }))).toBeUndefined()
})

test('an HTML file opens no server that joins later', () => {
  expect(serverToOpen(stateOf({ opened: { choice: { server: 'n1' } } }))).toBe('n1')
  expect(serverToOpen(stateOf({ opened: { choice: { server: 'n6' } } }))).toBeUndefined()
})
