import { readFile } from 'node:fs/promises'
import { x } from 'tinyexec'
import { expect, test } from '../support/lab-page.ts'
import { oneIn } from '../../src/kit/testing/exhaustive.testing.ts'

for (const name of oneIn(3, ['raft/failover', 'gossip/rounds', 'gossip/detection', 'ring/balance', 'ring/old-reads']))
  test(`the page and the command line write the same runs of ${name} @release`, async ({ lab, page }, info) => {
    const file = info.outputPath('runs.csv')
    const args = ['survey', name, '--vary', 'servers=4,5', '--seeds', '1..20', '--jobs', '2', '--csv', file]
    await x(process.execPath, ['dist-node/netsplit.js', ...args], { throwOnError: true })
    await lab.open(`?survey=${name}&survey.rows=servers:4;servers:5&survey.runs=20`)
    await page.getByRole('main', { name: 'Many runs' }).getByRole('table').waitFor()
    await page.getByRole('button', { name: 'Table, CSV' }).click()
    const saving = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save as CSV' }).click()
    const lines = await readFile(await (await saving).path(), 'utf8')
    expect(lines.trim().split('\n')).toHaveLength(41)
    expect(lines).toBe(await readFile(file, 'utf8'))
  })
