import { expect, it } from 'vitest'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

const { file } = scratch()

it.each([
  ['paxos', 'accepted: "A3: 2 Y"', 'setup.start.accepted: A3 is n3'],
  ['gossip', 'tables:\n      g1: g3 suspect #2', '“#2” is left out'],
  ['raft', 'logs:\n      1 1\n      1', 'write “logs: |”'],
])('says on standard error how it read a state of %s', async (lab, start, said) => {
  const { status, stderr } = await netsplit(
    'run',
    file('state.yaml', `lab: ${lab}\nuntil: 1ms\nsetup:\n  start:\n    ${start}\n`),
  )
  expect([status, stderr]).toEqual([0, expect.stringContaining(said)])
})
