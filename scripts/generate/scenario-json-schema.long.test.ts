import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Validator } from '@cfworker/json-schema'
import { describe, expect, it } from 'vitest'
import { schemas } from '../build/outputs.ts'
import { update } from '../build/update.ts'
import { comparisonJsonSchema, scenarioJsonSchema } from './scenario-json-schema.ts'
import { parsedFile } from '../../src/tests/labs/support/scenarios.testing.ts'

const root = join(import.meta.dirname, '../..')
await update(root, schemas)
const schema = await scenarioJsonSchema()
const validator = new Validator(schema, { defaultDraft: '7' })
const ready = readdirSync(join(root, 'src/labs'), { recursive: true, encoding: 'utf8' }).filter((file) =>
  /[\\/](scenarios|lessons|challenges)[\\/]/.test(file),
)

/** The locations that an editor would flag as invalid. */
const marks = (value: unknown): string[] =>
  validator.validate(value).errors.map(({ instanceLocation }) => instanceLocation)

describe('the JSON Schema of comparisons', async () => {
  const ofSides = await comparisonJsonSchema()
  const files = readdirSync(join(root, 'src/comparisons'), { recursive: true, encoding: 'utf8' }).filter((file) =>
    /[\\/](scenarios|lessons|challenges)[\\/]/.test(file),
  )

  it('is published as it is made', () => {
    expect(JSON.parse(readFileSync(join(root, 'public/comparison.schema.json'), 'utf8'))).toEqual(ofSides)
  })

  it.each(files)('finds nothing wrong with %s, and a setting that its lab has not', (file) => {
    const known = new Validator(ofSides, { defaultDraft: '7' })
    const value = parsedFile(join(root, 'src/comparisons', file)) as { sides: { setup: object }[] }
    expect(known.validate(value).errors).toEqual([])
    const [one, other] = value.sides
    const wrong = { ...value, sides: [{ ...one, setup: { config: { colour: 1 } } }, other] }
    expect(known.validate(wrong).valid).toBe(false)
  })
})

describe('the JSON Schema of scenarios', () => {
  it('is published as it is made', () => {
    expect(JSON.parse(readFileSync(join(root, 'public/scenario.schema.json'), 'utf8'))).toEqual(schema)
  })

  it('finds nothing wrong with the ready-made files', () => {
    expect(ready.length).toBeGreaterThan(50)
    const wrong = ready.filter((file) => marks(parsedFile(join(root, 'src/labs', file))).length > 0)
    expect(wrong).toEqual([])
  })

  it.each([
    [{ script: [{ at: '1s', do: { krash: 'n1' } }] }, '#/script/0/do/krash'],
    [{ script: [{ at: '1s', do: [{ crash: 'n1' }, { probe: 'g1' }] }] }, '#/script/0/do/1/probe'],
    [{ script: [{ when: 'n1 is boss' }] }, '#/script/0/when'],
    [{ setup: { config: { preVot: true } } }, '#/setup/config/preVot'],
    [{ setup: { config: { preVote: 'yes' } } }, '#/setup/config/preVote'],
    [{ setup: { mistakes: ['voteThrice'] } }, '#/setup/mistakes/0'],
    [{ expect: ['always n1 is leadr within 2s'] }, '#/expect/0'],
    [{ setup: { network: { loss: '1ms' } } }, '#/setup/network/loss'],
    [{ setup: { network: { latency: '20..30' } } }, '#/setup/network/latency'],
    [{ lab: 'chess' }, '#/lab'],
  ])('marks %j at its place', (change, place) => {
    const setup = { network: { loss: '1 %', latency: '20–30 ms' }, config: { electionTimeoutMax: '1,000 ms' } }
    const good = { format: 1, lab: 'raft', title: 'T', seed: 1, until: '1s', setup }
    expect(marks(good)).toEqual([])
    expect(marks({ ...good, ...change })).toContain(place)
  })
})
