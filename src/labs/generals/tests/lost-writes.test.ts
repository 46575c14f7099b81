import { expect, it } from 'vitest'
import { failuresOf } from '../../../tests/labs/support/play-scenario.testing.ts'

const wipe = (ids: string[]) =>
  ['crash', 'wipe', 'restart'].flatMap((verb) => ids.map((id) => `{ ${verb}: ${id} }`)).join(', ')

const story = (wiped: string[], read: string, outcome: string) => `
servers: 4
setup: { config: { problem: replicas } }
script:
  - { at: 0ms, do: { write: x = 1 } }
  - { at: 1s, do: [${wipe(wiped)}] }
  - { at: 2s, do: { read: x, as: read } }
expect: [read returned ${read}, { expect: always ${outcome}, after: 4s }]
until: 5s`

const SCENARIOS = {
  'wiped replicas get a write back from f + 1 others': story(['r0', 'r1'], '1', 'no acknowledged write is lost'),
  'a quorum that goes on without it loses it': story(['r0', 'r1', 'r2'], 'nothing', '1 acknowledged write is lost'),
  'the same value, written again, does not undo the loss': story(
    ['r0', 'r1', 'r2', 'r3'],
    '1',
    '1 acknowledged write is lost',
  ).replace('- { at: 2s', '- { at: 1500ms, do: { write: x = 1 } }\n  - { at: 2s'),
  'a wipe of all replicas loses it': story(['r0', 'r1', 'r2', 'r3'], 'nothing', '1 acknowledged write is lost'),
}

it.each(Object.entries(SCENARIOS))('%s', async (_title, fields) => {
  expect(await failuresOf('generals', fields)).toEqual([])
})
