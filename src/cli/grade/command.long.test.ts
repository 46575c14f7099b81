import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

const EXERCISE = 'exercise: echo\ntask: Echo.\ntests: [{ title: Quiet, faults: quiet, until: 1s }]'

test('grade marks programs in the sandbox, and merged shards give the same table', { timeout: 90_000 }, async () => {
  const { folder, file } = scratch()
  const other = scratch()
  const reports = scratch().folder
  file('ada.js', 'server({ on: { echo: (self, m) => reply(m, { echo: m.echo }) } })')
  file('bo.json', '{"netsplit": "hand-')
  const grade = ['grade', folder, '--exercise', other.file('mine.yaml', EXERCISE), '--jobs', '1']
  const csv = join(other.folder, 'marks.csv')
  const merged = join(other.folder, 'merged.csv')
  const whole = await netsplit(...grade, '--csv', csv)
  expect(whole.status).toBe(0)
  expect(whole.stdout).toMatch(/ada\.js +1 of 1\nbo\.json +not marked +bo\.json is cut off/)
  expect(whole.stdout).toMatch(/^1 student, 1 with full marks.*; 1 not marked$/m)
  for (const i of [1, 2]) await netsplit(...grade, '--shard', `${i}/2`, '--report', join(reports, `${i}.json`))
  expect(await netsplit('merge-reports', reports, '--csv', merged)).toMatchObject({ status: 0, stdout: whole.stdout })
  expect(readFileSync(merged, 'utf8')).toBe(readFileSync(csv, 'utf8'))
})

test('grade exits with 2 and says what is missing', async () => {
  const { folder, file } = scratch()
  const refusal = async (...args: string[]) => {
    const { status, stderr } = await netsplit('grade', ...args)
    return `${status} ${stderr}`
  }
  expect(await refusal(folder)).toMatch(/^2 .*expected hand-ins/)
  expect(await refusal(join(folder, 'none'))).toMatch(/^2 .*expected a folder or a zip/)
  file('ada.js', 'server({})')
  expect(await refusal(folder)).toMatch(/^2 grade: --exercise NAME says/)
  expect(await refusal(file('class.zip', 'PK'))).toMatch(/^2 class\.zip: expected a zip/)
})
