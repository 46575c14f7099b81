import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { netsplit, scratch } from './netsplit.testing.ts'

const DOCTORS = fileURLToPath(new URL('../../../examples/sql/doctors.sql', import.meta.url))
const { file } = scratch()

describe('netsplit run FILE.sql (transactions)', () => {
  it('prints each statement with its answer, the final tables and the anomaly', async () => {
    const { status, stdout } = await netsplit('run', DOCTORS)
    expect(status).toBe(0)
    expect(stdout).toMatch(/T2 {2}UPDATE doctors SET on_call = false WHERE name = 'Bob'\s+AND .* >= 2;\n {6}UPDATE 1\n/)
    expect(stdout).toContain(
      'Table doctors at the end\n  name  | on_call\n  ------+--------\n  Alice | false\n  Bob   | false\n',
    )
    expect(stdout).toContain('Anomaly: Write skew (G2-item)')
  })

  it('replaces the levels of the file with --level, and prints JSON', async () => {
    const { stdout } = await netsplit('run', DOCTORS, '--level', 'serializable', '--json')
    const report = JSON.parse(stdout) as { statements: object[] }
    expect(report).toMatchObject({ level: 'serializable', anomaly: null, open: [] })
    expect(report.statements.at(-1)).toMatchObject({
      session: 'T2',
      line: 14,
      sql: 'COMMIT',
      error: { sqlstate: '40001' },
    })
  })

  it('reads UTF-16 with Windows line endings, and a transcript in a text file', async () => {
    const text = `\uFEFF${readFileSync(DOCTORS, 'utf8').replaceAll('\n', '\r\n')}`
    expect((await netsplit('run', file('wide.sql', Buffer.from(text, 'utf16le')))).stdout).toContain('Write skew')
    expect((await netsplit('run', file('psql.txt', 'db=# SELECT max(value) FROM test;\n(1 row)'))).stdout).toContain(
      '      20\n',
    )
  })

  it('says which statements never end', async () => {
    const text = 'begin; delete from test; -- T1\ndelete from test; -- T2\nselect 1; -- T2'
    expect((await netsplit('run', file('stuck.sql', text))).stdout).toContain(
      'T2, line 2: still waits\nT2, line 3: was never sent\nStill open, so not in the tables below: T1 and T2',
    )
  })

  it.each([
    [[file('join.sql', 'begin;\nselect * from a join b;')], 'join.sql, line 2: joins are not supported'],
    [
      [DOCTORS, '--level', 'strict'],
      '--level: expected one of read-uncommitted, read-committed, repeatable-read, serializable',
    ],
    [[DOCTORS, '--seed', '2'], '--seed does not apply'],
    [['transactions/write-skew', '--level', 'serializable'], '--level does not apply'],
  ])('refuses bad input with exit code 2 (%#)', async (args, message) => {
    expect(await netsplit('run', ...args)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    })
  })
})
