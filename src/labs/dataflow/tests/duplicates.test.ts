import { expect, it } from 'vitest'
import type { Event, World } from '../../../kit/index.ts'
import { monitors } from '../checks/monitors.ts'
import { lab } from '../lab.ts'
import type { Flow } from '../types.ts'

it.each([
  [['one', 'one'], 'The acker reports a line as done, but 1 of its words are not counted'],
  [['one', 'one', 'two'], undefined],
])('a duplicate does not make up for a lost word: %j', (words, text) => {
  const world = { labVersion: 2, config: { ...lab.defaults.config, system: 'stream', text: 'one two' } } as World<Flow>
  const monitor = monitors.find(({ name }) => name === 'No Word Forgotten')
  const memory = monitor?.begin()
  const notes = [
    { type: 'split', tuples: 2 },
    ...words.map((word) => ({ type: 'counted', word })),
    { type: 'treeDone' },
  ]
  const findings = notes.map((note) =>
    monitor?.watch(memory, { type: 'noted', process: 's1', note: { ...note, root: 7, line: 0 } } as Event<Flow>, world),
  )
  expect(findings.at(-1)?.text).toBe(text)
})
