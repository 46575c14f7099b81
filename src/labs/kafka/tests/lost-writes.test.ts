import { expect, it } from 'vitest'
import { failuresOf } from '../../../tests/labs/support/play-scenario.testing.ts'

const WIPE_ALL = ['crash', 'wipe', 'restart'].flatMap((verb) => [1, 2, 3].map((n) => `{ ${verb}: b${n} }`)).join(', ')

const story = (config: string, steps: string, outcome: string) => `
servers: 3
setup: { config: { partitions: 1, consumers: 0, ${config} } }
script:
  - { at: 100ms, do: [${steps}] }
  - { at: 2100ms, do: [{ crash: w1 }, ${WIPE_ALL}] }
expect: [{ expect: always ${outcome}, after: 5s }]
until: 6s`

const sends = (count: number) => Array.from({ length: count }, (_, i) => `{ send: m${i} }`).join(', ')
const transaction = (end: string) => `{ begin: w1 }, ${sends(2)}, { ${end}: w1 }`
const lost = (count: number) => `${count} acknowledged writes are lost`

const SCENARIOS = {
  'every lost record counts, even after its producer has crashed': story('poem: false', sends(70), lost(70)),
  'a power failure of the only broker loses what it has not flushed': `
servers: 1
setup: { config: { poem: false, partitions: 1, replicas: 1, minInsync: 1, crash: power } }
script:
  - { at: 100ms, do: [${sends(2)}] }
  - { at: 300ms, do: { crash: b1 } }
expect: [always no acknowledged write is lost within 299ms, ${lost(2)}]`,
  'the lines of the poem count': story('poemEvery: 600ms', sends(1), lost(4)),
  'and the records of a committed transaction': story(
    'poem: false, transactions: true',
    transaction('commit'),
    lost(2),
  ),
  'but not those of an aborted one': story(
    'poem: false, transactions: true',
    `{ send: a }, { send: b }, { send: c }, ${transaction('abort')}`,
    lost(3),
  ),
}

it.each(Object.entries(SCENARIOS))('%s', async (_title, fields) => {
  expect(await failuresOf('kafka', fields)).toEqual([])
})
