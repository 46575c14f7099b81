import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { ms } from '../../../base/units.ts'
import { runScenario, Simulation } from '../../../index.ts'
import { changeProblem } from '../../../wire/codec/schema-change.ts'
import { type Composite, FORMATS, SCALARS } from '../../../wire/codec/schema.ts'
import { lab } from '../lab.ts'
import { DEFAULT_CONFIG, type RaftConfig } from '../protocol/config.ts'
import type { Message } from '../protocol/messages.ts'
import { schema } from '../wire/schema.ts'
import { install, translated } from '../wire/versions.ts'
import { runsOf } from '../../../kit/testing/sample.testing.ts'

const HEARTBEAT: Message = {
  type: 'AppendEntries',
  term: 3,
  leaderId: 'n1',
  prevLogIndex: 192,
  prevLogTerm: 3,
  entries: [],
  leaderCommit: 192,
  round: 1_000,
}

const oldReads = (change: string, config: Partial<RaftConfig>) =>
  translated(HEARTBEAT, change, '', { ...DEFAULT_CONFIG, ...config, schemaChange: change })

it('an old server refuses text in JSON, misreads it in TLV, and skips it in protobuf', () => {
  expect(FORMATS.map((wireFormat) => oldReads('retype AppendEntries.leaderCommit to string', { wireFormat }))).toEqual([
    'leaderCommit: expected a whole number of 64 bits, found “192”',
    { ...HEARTBEAT, leaderCommit: 0x313932 },
    { ...HEARTBEAT, leaderCommit: 0 },
  ])
})

it('a strict TLV reader refuses an unknown type from 128 up', () => {
  const copied = (number: number) =>
    oldReads(`copy AppendEntries.term to epoch ${number}`, { wireFormat: 'tlv', wireReader: 'strict' })
  expect([copied(127), copied(128)]).toEqual([HEARTBEAT, 'type 128 is unknown and must be understood'])
})

it('a change that no server has installed changes no event', () => {
  const fingerprint = (schemaChange: string): string => {
    const config = { ...DEFAULT_CONFIG, schemaChange }
    const sim = new Simulation(lab, { setup: { config, workload: lab.defaults.workload } })
    sim.advanceTo(ms(1_000))
    return sim.fingerprint()
  }
  expect(fingerprint('rename AppendEntries.term to epoch')).toBe(fingerprint(''))
})

it('a server keeps its version in a crash, and a downgrade takes it back', async () => {
  const result = await runScenario({
    format: 1,
    lab: 'raft',
    title: 'Up and down',
    seed: 1,
    servers: 1,
    setup: { config: { schemaChange: 'nothing then nothing' } },
    script: [
      { at: '1ms', do: [{ upgrade: 'n1' }, { crash: 'n1' }, { upgrade: 'n1' }] },
      { at: '5ms', do: { downgrade: 'n1' } },
    ],
    expect: ['every server runs version 3 and n1 is up', { expect: 'every server runs version 2', after: '6ms' }],
    until: '10ms',
  })
  expect(result.outcome).toBe('passed')
})

it('no edit makes the engine throw', async () => {
  const names = ['AppendEntries', 'AppendEntriesReply', 'RequestVote', 'ClientRequest', 'ClientReply', 'NotLeader']
  const changes = names.flatMap((name) =>
    (schema[name] as Composite).fields.flatMap(({ name: field }, _, all) => [
      `remove ${name}.${field}`,
      ...SCALARS.map((type) => `retype ${name}.${field} to ${type}`),
      ...all.map((other) => `remove ${name}.${other.name}, renumber ${name}.${field} to ${other.number}`),
    ]),
  )
  const valid = fc.constantFrom(...changes.filter((change) => changeProblem(schema, change) === null))
  const property = fc.property(valid, fc.constantFrom(...FORMATS), fc.nat(99), (schemaChange, wireFormat, seed) => {
    const config = { ...DEFAULT_CONFIG, schemaChange, wireFormat }
    const sim = new Simulation(lab, { setup: { seed, config, workload: lab.defaults.workload } })
    for (const id of ['n1', 'n2']) sim.apply(install(id, schemaChange, 0))
    sim.advanceTo(ms(1_200))
  })
  await fc.assert(property, { numRuns: runsOf(60) })
})
