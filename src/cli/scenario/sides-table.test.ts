import { expect, test } from 'vitest'
import { runSides } from '../../engine/compare/run-sides.ts'
import { readSides } from '../../files/comparison/sides.ts'
import { labsOnDisk } from '../loaders.ts'
import { tellSides } from './sides-table.ts'

test('the report marks a write that was acknowledged and then erased', async () => {
  const labs = labsOnDisk()
  const sided = await readSides(labs, await labs['raft']?.scenario?.('bully-and-raft/intro'))
  if (!sided.ok) throw new Error(sided.error)
  const lines = tellSides(sided.value, await runSides(sided.value, { hasResults: true }))
  expect(lines.filter((line) => line.includes('then lost'))).toEqual([
    expect.stringMatching(/price . 2 +ok \(50 ms\), then lost/),
  ])
  expect(lines.join('\n')).toMatch(/in Bully, worst first:\n(.+\n)*\w+ +1 acknowledged write is lost \(price = 2\)/)
})
