import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'
import { writeShardReport } from '../shards/report.ts'

test('reports from before student IDs and weights still merge', async () => {
  const { folder } = scratch()
  const students = [{ name: 'Ada', mark: 1, of: 2, tasks: [], notes: [], files: ['ada.json'] }]
  const data = { seeds: { first: 1, last: 2 }, tasks: [], students, skipped: [], places: [0] }
  const report = { command: 'grade', job: 'a', shard: { index: 1, of: 1 }, isFinished: true, data }
  await writeShardReport(join(folder, '1.json'), report)
  const csv = join(folder, 'marks.csv')
  expect(await netsplit('merge-reports', folder, '--csv', csv)).toMatchObject({ status: 0, stderr: '' })
  expect(readFileSync(csv, 'utf8')).toContain('"Ada",1,2,"","ada.json","1..2","",1,2,"","marked","",""')
})
