import { describe, expect, it } from 'vitest'
import { runScenario } from '../../../../index.ts'
import { planSql } from '../../studies/sql/sql-plan.ts'
import { paste, runPlan } from './pasted.testing.ts'
import { outcomeOf, reportOf } from './sql.testing.ts'

const tables = (actions = ''): string => `
  CREATE TABLE teams (id int PRIMARY KEY, name text);
  CREATE TABLE players (id int PRIMARY KEY, team int REFERENCES teams ${actions});
  INSERT INTO teams VALUES (1, 'a'), (2, 'b');
  INSERT INTO players VALUES (1, 2);\n`

const JOIN = 'INSERT INTO players VALUES (2, 1)'
const DISSOLVE = 'DELETE FROM teams WHERE id = 1'

/** T2 sends its statement while T1 has not committed its own. */
const race = (first: string, second: string, actions = ''): string =>
  `${tables(actions)}BEGIN; -- T1\nBEGIN; -- T2\n${first}; -- T1\n${second}; -- T2\nCOMMIT; -- T1\nCOMMIT; -- T2`

const problemOf = (text: string): string | undefined => paste({ T1: `${text};\nSELECT 1; -- T1` }).problems[0]

describe('a foreign key in the transactions lab', () => {
  it('refuses an orphan, and the deletion of a referenced row', () => {
    const script = `${tables()}INSERT INTO players VALUES (2, 9); -- T1\nDELETE FROM teams WHERE id = 2; -- T1`
    expect(reportOf(script).statements.map(({ error }) => `${error?.sqlstate} ${error?.message}`)).toEqual([
      '23503 insert or update on table "players" violates foreign key constraint "players_team_fkey"',
      '23503 update or delete on table "teams" violates foreign key constraint "players_team_fkey" on table "players"',
    ])
  })

  it.each([
    ['read committed', DISSOLVE, JOIN, '', 'T2 waited 23503'],
    ['repeatable read', DISSOLVE, JOIN, '', 'T2 waited 40001'],
    ['read committed', JOIN, DISSOLVE, '', 'T2 waited 23503'],
    ['repeatable read', JOIN, DISSOLVE, '', 'T2 waited 23503'],
    ['read committed', JOIN, DISSOLVE, 'ON DELETE CASCADE', 'T2 waited DELETE 1'],
    ['repeatable read', JOIN, DISSOLVE, 'ON DELETE CASCADE', 'T2 waited 40001'],
    ['serializable', JOIN, "UPDATE teams SET name = 'c' WHERE id = 1", '', 'T2 UPDATE 1'],
  ] as const)('at %s, after %s, answers %s %s with %s', (level, first, second, actions, answer) =>
    expect(outcomeOf(race(first, second, actions), level).answers.split('; ')[1]).toBe(answer),
  )

  it.each([
    ['ON DELETE CASCADE', 'DELETE FROM teams WHERE id = 2', '1 a | '],
    ['ON DELETE SET NULL', 'DELETE FROM teams WHERE id = 2', '1 a | 1 NULL'],
    ['ON UPDATE CASCADE', 'UPDATE teams SET id = 3 WHERE id = 2', '1 a, 3 b | 1 3'],
  ])('follows %s', (actions, sql, rows) => expect(outcomeOf(`${tables(actions)}${sql}; -- T1`).rows).toBe(rows))

  it.each([
    [JOIN, DISSOLVE],
    [DISSOLVE, JOIN],
  ])('with locks, makes %s hold up and fail %s, even at read uncommitted', (first, second) => {
    const { config } = paste({ T1: race(first, second) })
    const { lines, waited } = runPlan({ ...config, method: 'locks', level: 'read uncommitted' })
    expect(waited).toEqual([3])
    expect(lines[3]?.answer).toContain('23503')
  })

  it('can be added after the rows, in whatever order they came', () => {
    const dump = (parent: number): string => `CREATE TABLE c (p int); CREATE TABLE p (id int);
      INSERT INTO c VALUES (1); INSERT INTO p VALUES (${parent});
      ALTER TABLE ONLY p ADD PRIMARY KEY (id);
      ALTER TABLE ONLY c ADD CONSTRAINT own FOREIGN KEY (p) REFERENCES public.p (id)`
    expect(outcomeOf(`${dump(1)};\nDELETE FROM p; -- T1`).answers).toBe('T1 23503')
    expect(problemOf(dump(2))).toContain('line 4: insert or update on table "c" violates foreign key constraint "own"')
  })

  it('goes with its parent only by DROP TABLE … CASCADE', () => {
    expect(problemOf(`${tables()}DROP TABLE teams`)).toContain('players references it; add CASCADE')
    const script = `${tables()}DROP TABLE teams CASCADE;\n${JOIN}; -- T1`
    expect(outcomeOf(script).rows).toBe('1 2, 2 1')
  })

  it.each([
    ['int REFERENCES teams DEFERRABLE INITIALLY DEFERRED', 'DEFERRABLE is not supported; leave it out'],
    ['int REFERENCES teams MATCH FULL', 'MATCH is not supported; leave it out'],
    ['int REFERENCES teams ON DELETE SET DEFAULT', 'SET DEFAULT is not supported in a foreign key; write SET NULL'],
    ['int REFERENCES clubs', 'there is no table “clubs”'],
    ['int REFERENCES fans', 'there is no primary key for referenced table "fans"'],
    ['text REFERENCES teams (name)', 'there is no unique constraint matching given keys'],
    ['text REFERENCES teams', 'team is text, and id is integer'],
    ['int, b int, FOREIGN KEY (team, b) REFERENCES teams', 'number of referencing and referenced columns'],
  ])('is a problem as %s', (definition, problem) =>
    expect(problemOf(`${tables()}CREATE TABLE fans (team ${definition})`)).toContain(problem),
  )
})

describe('the constraints of version 2 of the transactions lab', () => {
  it.each([
    [tables(), 'INSERT INTO players VALUES (2, 9)', '23503'],
    ['CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY)', 'INSERT INTO t VALUES (5)', '428C9'],
  ])('are left out (%#)', (schema, sql, code) => {
    const [old, now] = ['2', '3'].map((version) => runPlan({ schema, plan: `T1: ${sql}` }, version).lines[0]?.answer)
    expect(old).not.toContain('ERROR')
    expect(now).toContain(`ERROR ${code}`)
  })

  it('keep new SQL with a foreign key out of its runs', () => {
    const problems = ['2', '3'].map((version) => {
      const { ignoresConstraints } = runPlan({ plan: '' }, version)
      return planSql({ texts: { T1: race(JOIN, DISSOLVE) }, rows: '', ignoresConstraints }, 1000).problems
    })
    expect(problems).toEqual([[expect.stringContaining('line 3: this run follows an earlier version')], []])
  })

  it('do not keep a scenario file from running', async () => {
    const schema = 'CREATE TABLE t (id int REFERENCES missing ON DELETE SET DEFAULT); INSERT INTO t VALUES (1)'
    const scenario = { format: 1, lab: 'transactions', title: 'T', seed: 1, setup: { config: { schema } }, until: '1s' }
    expect((await runScenario({ ...scenario, rules: 2 })).outcome).toBe('passed')
    await expect(runScenario(scenario)).rejects.toThrow('SET DEFAULT is not supported')
  })
})
