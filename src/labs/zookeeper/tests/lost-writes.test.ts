import { expect, it } from 'vitest'
import { failuresOf } from '../../../tests/labs/support/play-scenario.testing.ts'

const WIPE_ALL = ['crash', 'wipe'].flatMap((verb) => [1, 2, 3].map((n) => `{ ${verb}: n${n} }`)).join(', ')

const story = (config: string, steps: string[], outcome: string, mistakes = '') => `
servers: 3
setup: { config: { topic: zab, ${config} }, mistakes: [${mistakes}] }
script:
${steps.map((step, i) => `  - { at: ${2 + 2 * i}s, do: [${step}] }`).join('\n')}
expect: [{ expect: always ${outcome}, after: ${2 + 2 * steps.length}s }${mistakes && ', violation of "Committed Stays"'}]
until: ${3 + 2 * steps.length}s`

const type = (line: string) => `{ console: ${line}, client: c1 }`
const ONE = '1 acknowledged write is lost'
const NONE = 'no acknowledged write is lost'
const BEHIND = ['{ kill: n2 }', type('create /a 1'), '{ kill: n3 }, { restart: n2 }']
const MANY = Array.from({ length: 25 }, (_, i) => type(`create /k${i} 1`)).join(', ')

const SCENARIOS = {
  'a new leader has every confirmed write': story('clients: 1', BEHIND, NONE),
  'unless the highest id wins': story('clients: 1', BEHIND, ONE, 'electById'),
  'a wipe of all servers loses every znode, also from a snapshot': story(
    'clients: 1, commitLogCount: 2',
    [MANY, '{ crash: n2 }', '{ restart: n2 }', WIPE_ALL],
    '25 acknowledged writes are lost',
  ),
  'a wipe loses an ephemeral znode whose session lives': story('clients: 1', [type('create -e /a 1'), WIPE_ALL], ONE),
  'but not one that has gone with its session': story(
    'clients: 1',
    [type('create -e /a 1'), type('close'), WIPE_ALL],
    NONE,
  ),
  'nor what deleteall has removed': story('clients: 1', [type('create /a 1'), type('deleteall /a'), WIPE_ALL], NONE),
}

it.each(Object.entries(SCENARIOS))('%s', async (_title, fields) => {
  expect(await failuresOf('zookeeper', fields)).toEqual([])
})
