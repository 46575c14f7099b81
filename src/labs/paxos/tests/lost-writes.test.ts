import { expect, it } from 'vitest'
import { playScenario } from '../../../tests/labs/support/play-scenario.testing.ts'

const each = (verb: string, ids = ['n1', 'n2', 'n3']) => ids.map((id) => `{ ${verb}: ${id} }`).join(', ')
const wipe = (ids?: string[]) => `[${['crash', 'wipe', 'restart'].map((verb) => each(verb, ids)).join(', ')}]`

const story = (mode: string, request: string, fault: string, outcome: string) => `
servers: 3
setup: { config: { mode: ${mode}, ownValues: 0 } }
script:
  - { at: 1s, do: ${request} }
  - { at: 3s, do: ${fault} }
expect: [always no acknowledged write is lost within 2999ms, { expect: always ${outcome}, after: 3001ms }]
until: 5s`

const WRITE = '{ write: x = 1 }'
const AGAIN = wipe().replace(']', `, ${WRITE}]`)
const OVERLAPPING = '[{ write: x = 1, client: c1 }, { write: x = 2, client: c2 }]'
const PROPOSALS = '[{ propose: green, client: c1 }, { propose: pink, client: c2 }]'
const ONE = '1 acknowledged write is lost'
const NONE = 'no acknowledged write is lost'

const SCENARIOS = {
  'a log that is wiped everywhere loses its write': story('log', WRITE, wipe(), ONE),
  'so do the keys': story('keys', WRITE, wipe(), ONE),
  'a chosen value is lost once, however many clients were told': story('value', PROPOSALS, wipe(), ONE),
  'of two writes that overlap, only the later in the log is lost': story('log', OVERLAPPING, wipe(), ONE),
  'the same value, written again, does not undo the loss in a log': story('log', WRITE, AGAIN, ONE),
  'nor in a key': story('keys', WRITE, AGAIN, ONE),
  'a log survives one wipe': story('log', WRITE, wipe(['n1']), NONE),
  'the keys survive one wipe': story('keys', WRITE, wipe(['n1']), NONE),
  'a chosen value survives one wipe': story('value', PROPOSALS, wipe(['n1']), NONE),
}

it.each(Object.entries(SCENARIOS))('%s', async (_title, fields) => {
  // Wiped acceptors also break the monitors' rules, so only the expectations count.
  const { expectations } = (await playScenario('paxos', fields)).result
  expect(expectations.map(({ ok }) => ok)).toEqual([true, true])
})
