import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { castOf } from '../../../base/cast.ts'
import { NO_LABELS, setLabels, withNames } from '../../../base/names.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { completeSetup } from '../../../contract/definition/planned-run.ts'
import { freshRun } from '../../../contract/definition/setup.ts'
import { namerOf } from '../../../contract/narration/namer.ts'
import { labelsOf } from '../../../contract/sites/labels-of.ts'
import { scenarioOfRun } from '../../../files/scenario/scenario-export.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import { mermaid } from '../../../files/trace/mermaid.ts'
import { capitalize } from '../../../kit/index.ts'

const labs = labsOnDisk()
const [raft] = await Promise.all([must(labs['raft'], 'Raft')(), labs['ring']?.()])
const setup = completeSetup(raft, { sites: { Home: ['fra-1', 'db-n1', 'São Paulo'] }, clients: { c1: 'shop' } })
const labels = labelsOf({ setup, commands: [] })
const EXPORT = { title: 'Names', about: '', until: 1000, broken: [] }

it('replaces whole ids, once', () => {
  const text = labels.apply('n1’s log, n2→n3, n10, c1#2 of c1.')
  expect(text).toBe('fra-1’s log, db-n1→São Paulo, n10, shop#2 of shop.')
  expect(labels.apply(text)).toBe(text)
  expect(labelsOf(freshRun(raft, completeSetup(raft, {})))).toBe(NO_LABELS)
})

it('leaves keys and values as they are', () => {
  const commands = [
    { at: 0, command: { type: 'invoke', client: 'c1', operation: { key: 'n1', value: 'to n2', via: 'n3' } } },
  ] as const
  expect(labelsOf({ setup, commands }).apply('n3 stored n1 = to n2')).toBe('São Paulo stored n1 = to n2')
})

it('keeps the small letter of a name that begins a sentence', () => {
  const texts = withNames(namerOf(raft, setup), () => ['shop waits', 'shops wait'].map(capitalize))
  expect(texts).toEqual(['shop waits', 'Shops wait'])
})

it('draws a renamed client as the same person', () => {
  setLabels({ ...labels, names: { c1: 'api-ams', c2: 'api-zrh' } })
  const people = ['api-ams', 'api-zrh'].map((name) => castOf(name).name)
  setLabels(NO_LABELS)
  expect(people).toEqual(['Ada', 'Ben'])
})

it('names the participants of a Mermaid diagram', () => {
  expect(mermaid(raft, ['n3', 'c2'], [], new Map(), labels)).toContain(
    'participant n3 as São Paulo\n  participant c2\n',
  )
})

it.each([
  ['raft', { logs: { n1: '1' }, names: { n1: 'db1', n2: 'db2' } }],
  ['ring', { servers: 'db2: 10, db1: 40, db3: 70' }],
])('takes names from a given state of %s, which can still be exported', async (lab, start) => {
  const read = await readScenario(labs, { format: 1, lab, title: 'Names', seed: 1, setup: { start }, until: '1s' })
  if (!read.ok) throw new Error(read.error)
  const { run } = read.value.scenario
  expect(labelsOf(run).apply('n1 and n2')).toBe('db1 and db2')
  expect(await scenarioOfRun(read.value.lab, run, EXPORT)).toMatchObject({ ok: true })
})

it('tells a run with edited ids how to name its servers', async () => {
  const processes = ['fra-1', 'fra-2', 'fra-3'].map((id) => ({ id, role: 'server' }))
  const file = await scenarioOfRun(raft, freshRun(raft, { ...completeSetup(raft, {}), processes }), EXPORT)
  expect(file.ok || file.error).toContain('“Sites and names”')
})
