import { describe, expect, it } from 'vitest'
import { planText, readPlan } from '../../protocol/database/statements/plan.ts'
import { readStatements } from '../../protocol/database/statements/read.ts'
import { parseRows } from '../../protocol/database/statements/rows.ts'
import { paste, runPlan } from './pasted.testing.ts'
import { outcomeOf, reportOf } from './sql.testing.ts'

const TABLE = `create table t (id int primary key, n int, s text); insert into t values (1, 5, 'a'), (2, NULL, 'b'), (3, 5, NULL);`

describe('SQL expressions of the transactions lab give the values of PostgreSQL 15', () => {
  it.each([
    ['7 / 2, -7 / 2, -7 % 2, 7 / 2.0, 1 / 3.0', '[3 -3 -1 3.5000000000000000 0.33333333333333333333]'],
    ['0.1 + 0.2, 1.50 * 2.0, round(2.345, 2), 2.5::int, abs(-1.0)', '[0.3 3.000 2.35 3 1.0]'],
    [
      'null = null, null or true, null and false, 1 in (2, null), 1 is distinct from null',
      '[NULL true false NULL true]',
    ],
    ["'a' || 1, 'abc' like 'a%c', 'abc' like '_b', upper('é' || 'a') ilike '%A'", '[a1 true false true]'],
    ['case when n > 1 then s else null end, coalesce(n, 0) from t order by n desc, id', '[NULL 0, a 5, NULL 5]'],
    ['count(*), count(n), count(distinct n), sum(n), avg(n), min(s) from t', '[3 2 1 10 5.0000000000000000 a]'],
    ['count(*), sum(n), max(id) from t where id > 3', '[0 NULL NULL]'],
    ['id from t a where exists (select 1 from t where n = a.n and id <> a.id)', '[1, 3]'],
    ['id from t where id not in (select n from t)', '[]'],
    ['(select id from t)', '21000'],
    ['2147483647 + 1', '22003'],
    ['1 / (id - 2) from t', '22012'],
    ["* from t where id = 'x'", '22P02'],
  ])('SELECT %s', (text, answer) => expect(outcomeOf(`${TABLE} select ${text}`).answers).toBe(`T1 ${answer}`))
})

describe('a session of the transactions lab', () => {
  it('warns of BEGIN inside a transaction and of COMMIT outside, and keeps its work', () => {
    const { statements, tables } = reportOf(`${TABLE} begin; delete from t; begin; commit; commit`)
    expect(statements.flatMap(({ warning }) => warning ?? [])).toEqual([
      'there is already a transaction in progress',
      'there is no transaction in progress',
    ])
    expect(tables[0]?.rows).toEqual([])
  })

  it('cannot change its level after a query', () => {
    expect(outcomeOf(`${TABLE} begin; select 1; set transaction isolation level serializable`).answers).toBe(
      'T1 [1]; T1 25001',
    )
  })

  it('takes the next free job with a locking subquery', () => {
    const take =
      'begin; update t set n = 0 where id = (select id from t order by id limit 1 for update skip locked) returning id;'
    expect(outcomeOf(`${TABLE}\n${take} -- T1\n${take} -- T2`).answers).toBe('T1 [1]; T2 [2]')
  })

  it('waits for a partial unique index only where its condition holds', () => {
    const text = `create table b (seat int, active boolean); create unique index on b (seat) where active;
      begin; insert into b values (1, true); -- T1
      insert into b values (1, false); insert into b values (1, true); -- T2
      commit; -- T1`
    expect(outcomeOf(text).answers).toBe('T1 INSERT 0 1; T2 INSERT 0 1; T2 waited 23505; T1 COMMIT')
  })

  it('reads no uncommitted state when a row is deleted and inserted again during its wait', () => {
    const text = `${TABLE}
      begin; delete from t where id = 1; insert into t (id) values (1); -- T1
      select * from t where id = 1 for update; -- T2
      commit; -- T1`
    expect(outcomeOf(text).answers).toContain('T2 waited []')
    expect(reportOf(text).anomaly).toBeNull()
  })

  it('does not take a look at its own new row for a read of the old row’s deletion', () => {
    const text = `${TABLE}
      begin; select * from t where id = 1; -- T1
      begin; delete from t where id = 1; commit; -- T2
      insert into t (id, n) values (1, 7); select * from t where n = 5; commit; -- T1`
    expect(reportOf(text, 'repeatable read').anomaly).toMatchObject({ name: 'phantom', final: true })
  })

  it('reports the anomaly that ON CONFLICT DO NOTHING allows at serializable', () => {
    const script = (change: string): string => `${TABLE}
      begin; insert into t (id) values (1), (4) on conflict do nothing; -- T1
      begin; select count(*) from t; ${change} where id = 1; -- T2
      commit; -- T1
      commit; -- T2`
    expect(reportOf(script('delete from t'), 'serializable').anomaly).toMatchObject({ name: 'phantom', final: true })
    expect(reportOf(script('update t set n = 0'), 'serializable').anomaly).toBeNull()
  })

  it('passes an update with FOR KEY SHARE, unless that had the strongest lock', () => {
    const script = (before: string): string => `${TABLE}
      begin; ${before} update t set n = 0 where id = 1; -- T1
      begin isolation level repeatable read; select n from t where id = 1 for key share; -- T2
      commit; -- T1`
    expect(outcomeOf(script('')).answers).toContain('T2 [5]')
    expect(outcomeOf(script('select id from t for update;')).answers).toContain('T2 waited 40001')
  })

  it('uses up a serial number in a failed insert of one row, but not in a failed row of several', () => {
    const fails = `(1 / (select count(*) from t where id = 0))`
    const text = `${TABLE} create table u (id serial, n int); select 1;
      insert into u (n) values ${fails}; insert into u (n) values ${fails}, (1); insert into u (n) values (1) returning id`
    expect(outcomeOf(text).answers).toBe('T1 [1]; T1 22012; T1 22012; T1 [2]')
  })

  it('goes on after an error with locks, as in SQL Server', () => {
    const { config } = paste({
      T1: `${TABLE} begin; insert into t (id) values (4), (1); select count(*) from t; commit`,
    })
    expect(runPlan({ ...config, method: 'locks' }).lines.map(({ answer }) => answer?.slice(0, 11))).toEqual([
      'BEGIN',
      'ERROR 23505',
      'count = 3',
      'COMMIT',
    ])
  })

  it('accepts SQL on the default table, and short statements on a table of SQL', () => {
    expect(runPlan({ plan: "T1: SELECT * FROM t WHERE id = 'x'" }).lines[0]?.answer).toBe('id = x, value = 100')
    const schema = "create table w (coins int, owner text primary key); insert into w values (5, 'ann')"
    expect(runPlan({ schema, plan: 'T1: add ann 1; read ann' }).lines[1]?.answer).toBe('ann = 6')
    expect(runPlan({ schema: TABLE, plan: 'T1: read 1' }).lines[0]?.answer).toMatch(/^refused: .*write SQL$/)
  })

  it('keeps bars and semicolons in the SQL of a plan', () => {
    const texts = ["select 'a | T2: b; c' || 'd'", 'begin', 'BEGIN']
    const plan = texts.map((text, i) => ({ session: `T${1 + (i % 2)}`, statement: { type: 'sql', text } as const }))
    expect(readPlan(planText(plan))).toEqual({ ok: true, value: plan })
  })
})

describe('a limit of the transactions lab is named', () => {
  it.each([
    [parseRows(Array.from({ length: 51 }, (_, i) => `r${i} = 1`).join(', ')), 'expected at most 50 rows, found 51'],
    [parseRows('x = 1234567890123'), 'expected numbers of at most 12 digits, found “x = 1234567890123”'],
    [
      readStatements(`find value = 1${' + 1'.repeat(80)}`),
      'expected an expression of at most 300 characters, found 329',
    ],
    [readStatements('write x = 1234567890123'), 'expected a number of at most 12 digits, found 13 digits'],
  ])('%#', (result, error) => expect(result).toEqual({ ok: false, error }))
})

describe('a script gets the snapshot that PostgreSQL 15 takes', () => {
  const lastRead = (...opening: string[]) => {
    const lines = [...opening.map((sql) => `${sql}; -- T1`), 'update t set n = 6 where id = 1; -- T2']
    const script = [TABLE, ...lines, 'select n from t where id = 1; -- T1'].join('\n')
    return outcomeOf(script).answers.split('; ').at(-1)
  }
  const LEVEL = 'isolation level repeatable read'

  it.each(['pg_sleep(0)', 'txid_current()'])('at a first query of %s', (call) => {
    expect(lastRead(`begin ${LEVEL}`, `select ${call}`)).toBe('T1 [5]')
  })

  it('at read committed if SET TRANSACTION comes before BEGIN', () => {
    expect(lastRead(`set transaction ${LEVEL}`, 'begin', 'select * from t')).toBe('T1 [6]')
    expect(lastRead('begin', `set transaction ${LEVEL}`, 'select * from t')).toBe('T1 [5]')
  })
})
