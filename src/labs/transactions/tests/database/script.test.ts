import { describe, expect, it } from 'vitest'
import { readScript } from '../../studies/sql/read.ts'
import { paste } from './pasted.testing.ts'
import { outcomeOf, reportOf } from './sql.testing.ts'

/** `T1 begin; T2 commit`. */
const steps = (text: string, own?: string): string =>
  readScript(text, own)
    .steps.map(({ session, text: sql }) => `${session} ${sql.replaceAll(/\s+/g, ' ')}`)
    .join('; ')

describe('the sessions of a script of transactions', () => {
  it.each([
    ['comments beside', 'begin; -- T1\nbegin; /* tx2 */\ncommit; -- T1. This unblocks T2'],
    ['headings', '-- Session A\nbegin;\n-- In the second terminal:\nbegin;\n/* back in session 1 */\ncommit;'],
    ['headings without dashes', 'Session 1:\nbegin;\nSession 2:\nbegin;\nSession 1:\ncommit;'],
    ['prefixes', 'T1: begin\ntx2: begin -- waits\nSession 1 | commit'],
    ['prompts', 'T1> begin;\r\nBEGIN\r\ntx2=# begin;\r\nT1> commit;\r\n'],
    ['numbered steps', '-- Step 1: Session A\nbegin;\n-- Step 2 - Session B\nbegin;\n-- Step 3 (T1)\ncommit;'],
    ['letters as prompts', 'A> begin;\nB=# begin;\nA> commit;'],
    ['bars before prompts', '=> begin;\n|  => begin;\n|  BEGIN\n=> commit;'],
    [
      'prose in a transcript',
      'Client A:\nmysql> begin;\nNext, client B begins:\nmysql> begin;\nFinally, client A commits:\nmysql> commit;',
    ],
    ['Markdown', '**Session 1**\n```sql\nbegin;\n```\nIn session 2, run:\n```\nbegin;\n```\n### T1\n```\ncommit;\n```'],
    ['comments beside, below a title', '-- T1 commits first\nbegin; -- T1\nbegin; -- T2, BLOCKS\ncommit; -- T1'],
  ])('are named by %s', (_, text) => expect(steps(text)).toBe('T1 begin; T2 begin; T1 commit'))

  it('default to the box, with a note', () => {
    expect(steps('begin; -- T1\ncommit', 'T3')).toBe('T1 begin; T3 commit')
    expect(readScript('begin; -- T1\ncommit', 'T3').notes).toEqual([
      { line: 2, text: 'names no session, so it runs in T3' },
    ])
  })

  it('are not guessed from other comments, and a second BEGIN gets a note', () => {
    const { statements, notes } = reportOf('-- Bob\nbegin;\nselect 1; -- user 2 has paid\n-- Alice\nbegin;')
    expect(statements.map(({ session }) => session)).toEqual(['T1', 'T1', 'T1'])
    expect(notes).toEqual([
      { line: 5, text: expect.stringContaining('T1 is already in a transaction') },
      { line: null, text: expect.stringContaining('All statements run in one session') },
    ])
  })

  const below = (comment: string): string => `-- T1\nbegin;\n${comment}\ncommit;`

  it.each([
    ['-- Transaction 2', 'T2', null],
    ['-- Session B: reads the row', 'T2', null],
    ['-- T2 (second terminal)', 'T2', null],
    ['-- In session 2, run:', 'T2', null],
    ['-- T1 is still open', 'T1', null],
    ['-- Note: T2 reads the row', 'T1', null],
    ['-- Transaction 2 has not started yet', 'T1', 'taken as a remark'],
    ['/* T2’s snapshot is older */', 'T1', 'taken as a remark'],
    ["-- Session B doesn't see this", 'T1', 'taken as a remark'],
    ['-- Session B reads the row', 'T2', 'taken as a heading'],
    ['-- T2 will block here:', 'T2', 'taken as a heading'],
  ])('change only at a heading, and a guess gets a note: %s', (comment, session, note) => {
    expect(steps(below(comment))).toBe(`T1 begin; ${session} commit`)
    expect(readScript(below(comment)).notes).toEqual(
      note === null ? [] : [{ line: 3, text: expect.stringContaining(note) }],
    )
  })

  it('do not change at a remark in the prose of a page', () => {
    const page = 'Session 1:\n```\nbegin;\n```\nTransaction 2 has not started yet.\n```\ncommit;\n```'
    expect(steps(page)).toBe('T1 begin; T1 commit')
    expect(readScript(page).notes).toEqual([{ line: 5, text: expect.stringContaining('taken as a remark') }])
  })

  it('get a note on how to interleave them if they are two whole blocks', () =>
    expect(reportOf('-- T1\nbegin;\ncommit;\n-- T2\nbegin;\ncommit;').notes).toEqual([
      { line: null, text: expect.stringContaining('written order: alternate between the sessions') },
    ]))

  it('get a note if a file has only one', () => {
    expect(reportOf('alice=# select 1;\nbob=# select 2;').notes).toEqual([
      { line: null, text: expect.stringContaining('All statements run in one session') },
    ])
    expect(reportOf('T1> select 1;\nT2> select 2;').notes).toEqual([])
  })

  it('need no semicolons', () => {
    const text = `-- T1\nBEGIN\nUPDATE t\nSET a = CASE WHEN b THEN 1\nEND -- a remark\nWHERE id = (\nSELECT 1)
      INSERT INTO t\nSELECT 1 ON CONFLICT (a) DO\nUPDATE\nSET a = 1\nSELECT * FROM t FOR\nUPDATE\nEND`
    expect(steps(text).split('; ')).toEqual([
      'T1 BEGIN',
      'T1 UPDATE t SET a = CASE WHEN b THEN 1 END WHERE id = ( SELECT 1)',
      'T1 INSERT INTO t SELECT 1 ON CONFLICT (a) DO UPDATE SET a = 1',
      'T1 SELECT * FROM t FOR UPDATE',
      'T1 END',
    ])
  })

  it.each([
    [
      'psql',
      'test=# begin;\nBEGIN\ntest=*# select * from test\ntest-*# where id = 1;\n id | value\n----+---\n  1 | 10\n(1 row)',
      'lines 2, 5–8',
    ],
    [
      'mysql',
      'mysql> begin;\nQuery OK, 0 rows affected\n\nmysql> select * from test\n    -> where id = 1;\n+----+\n| id |',
      'lines 2, 6–7',
    ],
    [
      'Oracle',
      'SQL> begin;\n\nSQL> select * from test\n  2  where id = 1;\n\n    ID  VALUE\n------ ------\n     1     10',
      'lines 6–8',
    ],
    ['Markdown', 'It begins:\n\n```sql\nbegin;\nselect * from test where id = 1;\n```\nand selects.\n', 'lines 1, 7'],
  ])('are found in %s, and the other lines are listed', (_, text, lines) => {
    expect(steps(text)).toBe('T1 begin; T1 select * from test where id = 1')
    expect(readScript(text).notes.map((note) => note.text)).toEqual([
      `not run, because it is output or prose: ${lines}`,
    ])
  })
})

describe('an identity column in the transactions lab', () => {
  const table = (how: string): string => `create table t (id int generated ${how} as identity, a int);\n`

  it.each(['insert into t values (5, 1)', 'update t set id = 5'])(
    'refuses %s only if it is GENERATED ALWAYS',
    (sql) => {
      expect(paste({ T1: `${table('always')}${sql}; -- T1` }).problems[0]).toContain('GENERATED BY DEFAULT (428C9)')
      expect(paste({ T1: `${table('by default')}${sql}; -- T1` }).problems).toEqual([])
    },
  )

  it('takes DEFAULT', () =>
    expect(outcomeOf(`${table('always')}insert into t values (default, 7); -- T1`).rows).toBe('1 7'))
})

describe('SQL of other databases in the transactions lab', () => {
  it.each([
    ['SELECT id, t.value FROM public."test" AS t WHERE mod(t.value, 4) = 0 ORDER BY id', 'T1 [2 20]'],
    [
      'update [test] set `value` = value * 2 WHERE value between 11 and 20; select sum(value) from test',
      'T1 UPDATE 1; T1 [50]',
    ],
    ['update t set value -= 100.00 where id = ‘bob’; select * from t', 'T1 UPDATE 1; T1 [bob 0]'],
    ['begin tran; select * from test where id not in (1) lock in share mode; abort', 'T1 [2 20]; T1 ROLLBACK'],
    ['update test set value = 1; rollback; select max(value) from test', 'T1 UPDATE 2; T1 ROLLBACK; T1 [20]'],
  ])('runs %s', (text, answers) => expect(outcomeOf(text).answers).toBe(answers))

  it.each([
    ["set transaction_isolation = 'READ-UNCOMMITTED'; begin", 'read uncommitted'],
    ['start transaction isolation level serializable, read write; end', 'serializable'],
    ['begin tran; set transaction isolation level repeatable read; abort', 'repeatable read'],
    ['set session transaction isolation level serializable; begin; commit work; begin; rollback', 'serializable'],
    ['set transaction isolation level serializable; select * from test; commit', 'serializable'],
    ['begin isolation level serializable; commit; select * from test', 'read committed'],
    ['begin; commit', undefined],
  ])('takes the level of the run from %s', (T1, level) => expect(paste({ T1 }).config.level).toBe(level))
})

describe('a script of transactions without CREATE TABLE', () => {
  it('gets the rows that it looks for, and says so', () => {
    const goOff = (
      name: string,
    ): string => `BEGIN; SELECT count(*) FROM doctors WHERE on_call = true AND shift_id = 1234;
      UPDATE doctors SET on_call = false WHERE name = '${name}' AND shift_id = 1234; COMMIT;`
    const { config, findings } = paste({ T1: goOff('Alice'), T2: goOff('Bob') })
    expect(config.schema).toBe(
      'CREATE TABLE doctors (name text, on_call boolean, shift_id integer, PRIMARY KEY (name));\n' +
        "INSERT INTO doctors VALUES ('Alice', true, 1234), ('Bob', true, 1234)",
    )
    expect(findings).toMatchObject([
      { kind: 'note', text: expect.stringContaining('this is assumed: CREATE TABLE doctors') },
    ])
  })

  it('starts empty if it only inserts', () => {
    const book = "select count(*) from bookings where room = 1; insert into bookings (room, who) values (1, 'x');"
    expect(outcomeOf(book + book).answers).toBe('T1 [0]; T1 INSERT 0 1; T1 [1]; T1 INSERT 0 1')
  })

  it('takes the initial rows from their field', () => {
    const text = 'create table w (coins int, owner text primary key); insert into w values (1, 2); select * from w'
    expect(paste({ T1: text }, 'ann = 5').config.schema).toMatch(/primary key\);\nINSERT INTO "w" VALUES \(5, 'ann'\)$/)
    expect(paste({ T1: 'select * from t' }, 'x = 5').config).toMatchObject({ rows: 'x = 5', schema: '' })
  })
})

describe('SQL that the transactions lab does not run', () => {
  const TABLE = 'create table t (id int primary key, a int, b text);\n'
  it.each([
    ['select * from t join u on t.id = u.id', 'joins are not supported'],
    ['select * from t, u', 'joins are not supported'],
    ['update t set a = 1 from u', 'joins are not supported'],
    ['select a from t group by a', 'GROUP BY is not supported'],
    ['select count(*) from t for update', 'FOR UPDATE is not allowed with aggregate functions'],
    ['select c from t', 'there is no column “c”; the table has id, a, b (42703)'],
    ['select * from u', 'there is no table “u”; the tables are t (42P01)'],
    ['select * from t where b = 1', 'operator does not exist: text = integer (42883)'],
    ['insert into t values (1, 1, 1), (1, 2, 2)', 'duplicate key value violates unique constraint "t_pkey"'],
    ['select top 1 * from t', 'SELECT TOP is not supported; write LIMIT'],
    ['select mod(a) from t', 'MOD takes two values'],
    ['update t set a = @x', 'variables and placeholders are not supported'],
    ['select pg_sleep(5) from t for update', 'PG_SLEEP is not supported in a query of a table'],
    ['\\set AUTOCOMMIT off', '\\set AUTOCOMMIT is not supported; write SET autocommit = 0'],
    ['\\set ON_ERROR_ROLLBACK on', 'ON_ERROR_ROLLBACK needs savepoints'],
    ['\\i rows.sql', 'psql cannot read or write files here'],
    ["alter database d set default_transaction_isolation = 'serializable'", 'ALTER DATABASE cannot set the modes'],
    ['update t set a = 1; alter table t add unique (a)', 'a constraint cannot be added after a session has changed'],
    ['select * from t; drop table t; select * from t', 'DROP TABLE between statements is not supported'],
    ['savepoint a', 'savepoints are not supported'],
    ['begin isolation level chaos', 'expected an isolation level'],
    ['select * from t where (a > 1', 'expected “)”, found the end'],
    ["select 'a", 'a text is not closed'],
    [`select ${'('.repeat(500)}1`, 'expressions may be nested 40 deep'],
    [`select 1${'+1'.repeat(3000)}`, 'a statement may have 4000 words and signs'],
    ['commit; -- T7', 'there is no session T7; use T1 to T4'],
    ['hello there', 'expected BEGIN, SELECT, INSERT, UPDATE, DELETE, COMMIT, ROLLBACK or CREATE TABLE, found “hello”'],
    [[1, 2, 3, 4].map((n) => `create table t${n} (a int);`).join(''), 'a script may have 4 tables'],
  ])('is a problem with its line (%#)', (text, problem) =>
    expect(paste({ T1: TABLE + text }).problems[0]).toContain(`T1, line 2: ${problem}`),
  )

  it('does not include a table that is dropped before it is created', () =>
    expect(paste({ T1: `select 1; drop table if exists t; ${TABLE}select * from t` }).problems).toEqual([]))

  it('is a note with its line if the rest can run', () => {
    const text = 'USE shop;\ncreate table t (\nid int,\nat timestamp) ENGINE=InnoDB;\n\\d t\nselect 1;\ndrop table t'
    expect(reportOf(text).notes.map(({ line, text: note }) => `${line} ${note.slice(0, 24)}`)).toEqual([
      '1 left out: there is one d',
      '4 timestamp is stored and ',
      '4 table options have no ef',
      '5 left out: commands of ps',
      '7 left out: tables stay un',
      'null All statements run in on',
    ])
  })
})
