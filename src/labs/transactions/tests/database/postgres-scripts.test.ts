import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { paste, runPlan } from './pasted.testing.ts'
import { outcomeOf, reportOf } from './sql.testing.ts'

const script = (name: string): string => readFileSync(new URL(`scripts/${name}`, import.meta.url), 'utf8')
const example = (name: string): string =>
  readFileSync(new URL(`../../../../../examples/sql/${name}`, import.meta.url), 'utf8')

/** The file, the answers in the order of its statements, and the final rows. */
const SCRIPTS = [
  [
    'insert-race-serializable.sql',
    'T1 []; T2 []; T1 INSERT 0 1; T1 COMMIT; T2 40001; T2 25P02; T2 ROLLBACK',
    '1 0, 9 1',
  ],
  ['transcript-loses-where.txt', 'T1 UPDATE 1; T1 COMMIT', '1 0, 2 20'],
  [
    'recheck-keeps-lock.sql',
    'T1 UPDATE 1; T2 waited UPDATE 0; T1 COMMIT; T1 UPDATE 1; T1 waited UPDATE 1; T2 40P01; T1 COMMIT; T2 ROLLBACK',
    '1 12, 2 21',
  ],
  ['lone-statement-level.sql', 'T1 UPDATE 1; T2 waited UPDATE 1; T1 COMMIT', '1 111'],
  ['duplicate-key-commits.sql', 'T1 UPDATE 1; T1 23505; T1 ROLLBACK', '1 100, 7 0'],
  ['insert-after-delete.sql', 'T1 DELETE 1; T2 waited INSERT 0 1; T1 COMMIT; T2 COMMIT', '1 55'],
  ['unknown-headings.sql', 'T1 UPDATE 1; T2 waited UPDATE 1; T1 COMMIT; T2 COMMIT', '1 111'],
  ['remark-moves-commit.sql', 'T1 UPDATE 1; T2 waited UPDATE 1; T1 COMMIT; T2 COMMIT', '1 2'],
  ['column-order.sql', 'T1 [500 1]', '500 1, 700 2'],
  ['transcript-drops-lines.txt', 'T1 UPDATE 1; T1 COMMIT; T1 [1 1]', '1 1'],
  ['empty-table.sql', 'T1 []', ''],
  ['check-dropped.sql', 'T1 UPDATE 1; T2 23514', '1 30'],
  ['autocommit-off.sql', 'T1 UPDATE 1; T2 UPDATE 1; T1 waited UPDATE 1; T2 40P01', '1 100, 2 100'],
  [
    'own-column-names.sql',
    'T1 UPDATE 1; T2 UPDATE 1; T1 waited UPDATE 1; T2 40P01; T1 COMMIT; T2 ROLLBACK',
    'ann 75, ben 25',
  ],
  ['for-update.sql', 'T1 [1 100]; T2 waited UPDATE 1; T1 COMMIT; T2 COMMIT', '1 105'],
  ['count-and-boolean.sql', 'T1 [2]; T2 [2]; T1 UPDATE 1; T2 UPDATE 1; T1 COMMIT; T2 COMMIT', '1 4 false, 2 4 false'],
  ['upsert.sql', 'T1 INSERT 0 1; T2 waited INSERT 0 1; T1 COMMIT; T2 COMMIT', '1 0, 5 2'],
  ['prefix-tx.sql', 'T1 UPDATE 1; T2 waited UPDATE 1; T1 COMMIT; T2 COMMIT', '1 2'],
  [
    'waiting-update-has-read.sql',
    'T1 UPDATE 1; T1 [1 10]; T3 waited UPDATE 1; T2 UPDATE 1; T2 COMMIT; T1 40001; T3 COMMIT',
    '1 11, 3 31',
  ],
  [
    'abort-reason.sql',
    'T1 UPDATE 1; T2 UPDATE 1; T1 [2 20]; T2 [1 10]; T2 waited 40001; T1 COMMIT; T2 ROLLBACK',
    '1 11, 2 20',
  ],
] as const

describe('scripts that the transactions lab must run as PostgreSQL does', () => {
  it.each(SCRIPTS)('%s', (name, answers, rows) => expect(outcomeOf(script(name))).toEqual({ answers, rows }))

  it.each(SCRIPTS)('%s has the same errors and rows with *Run next*', (name) => {
    const { config, problems } = paste({ T1: script(name) })
    const { statements, tables } = reportOf(script(name))
    const { lines, rows } = runPlan(config)
    expect(problems).toEqual([])
    expect(lines.flatMap(({ answer }) => /^ERROR (\w+)/.exec(answer ?? '')?.[1] ?? [])).toEqual(
      statements.flatMap(({ error }) => error?.sqlstate ?? []),
    )
    expect(rows.map(({ versions }) => versions.findLast(({ committed }) => committed)?.cells)).toEqual(tables[0]?.rows)
  })

  it('gives the concurrent update as the reason, where a serialization failure would follow too', () => {
    const errors = reportOf(script('abort-reason.sql')).statements.flatMap(({ error }) => error?.message ?? [])
    expect(errors).toEqual(['could not serialize access due to concurrent update'])
  })

  it('reports a comment that contradicts its heading', () => {
    expect(reportOf(script('remark-moves-commit.sql')).notes).toEqual([
      { line: 10, text: 'runs in T1, although a comment names T2' },
    ])
  })

  it.each([
    [
      'begin; read 9 | T2: begin; read 9 | T1: insert 9 = 1; commit | T2: insert 9 = 2; commit',
      'serializable',
      'aborted: serialization failure',
    ],
    ['begin; add 1 5; insert 1 = 2; commit', 'read committed', 'aborted: earlier error'],
    ['begin; remove id = 1 | T2: begin; insert 1 = 55 | T1: commit | T2: commit', 'repeatable read', 'done'],
  ] as const)('does the same for the short statements T1: %s', (plan, level, answer) => {
    const answers = runPlan({ plan: `T1: ${plan}`, level, rows: '1 = 0' }).lines.map((line) => line.answer)
    expect(answers.find((one) => one?.startsWith('aborted')) ?? answers.at(-1)).toBe(answer)
  })
})

describe('the textbook examples of the transactions lab', () => {
  it('leaves no doctor on call, unless the level is serializable', () => {
    expect(reportOf(example('doctors.sql')).anomaly).toMatchObject({ name: 'write skew', excludedFrom: 'serializable' })
    expect(outcomeOf(example('doctors.sql')).rows).toBe('Alice false, Bob false')
    expect(outcomeOf(example('doctors.sql'), 'serializable')).toEqual({
      answers: 'T1 [2]; T2 [2]; T1 UPDATE 1; T2 UPDATE 1; T1 COMMIT; T2 40001',
      rows: 'Alice false, Bob true',
    })
  })

  it.each([
    ['doctors.sql', 'Alice false, Bob true'],
    ['seat.sql', '1 7 12A Ann'],
  ])('keeps the rule of %s if one session runs after the other', (name, rows) => {
    const parts = example(name).split(/(?<=-- T\d\n)/)
    const serial = ['T1\n', 'T2\n'].flatMap((end) => parts.filter((part) => part.endsWith(end)))
    expect(outcomeOf(serial.join('')).rows).toBe(rows)
  })

  it('ends two opposite transfers with a deadlock', () => {
    expect(outcomeOf(example('transfers.sql'))).toEqual({
      answers: 'T1 UPDATE 1; T2 UPDATE 1; T1 waited UPDATE 1; T2 40P01; T1 COMMIT; T2 ROLLBACK',
      rows: '1 400.00, 2 400.00',
    })
  })

  it('books a seat twice, unless a unique constraint or serializable prevents it', () => {
    const text = example('seat.sql')
    expect(outcomeOf(text).rows).toBe('1 7 12A Ann, 2 7 12A Ben')
    expect(reportOf(text).anomaly?.name).toBe('phantom')
    expect(outcomeOf(text, 'serializable').rows).toBe('1 7 12A Ann')
    expect(outcomeOf(text.replace('passenger text', 'passenger text, UNIQUE (flight, seat)')).answers).toContain(
      'T2 waited 23505',
    )
  })

  it('shows each statement as typed, and compares the levels of both methods', () => {
    const { lines, levels } = runPlan(paste({ T1: example('doctors.sql') }).config)
    expect(lines[2]).toMatchObject({ text: 'SELECT count(*) FROM doctors WHERE on_call = true', answer: 'count = 2' })
    expect(levels?.map(({ anomaly, aborted }) => anomaly ?? aborted.join()).join('; ')).toBe(
      'write skew; write skew; write skew; T2; non-repeatable read; non-repeatable read; T2; T2',
    )
  })
})
