import { create } from 'zustand'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { statementText } from '../../protocol/database/statements/statement.ts'
import type { Finding, SqlRequest } from '../../studies/sql/sql-plan.ts'
import { IF_ENOUGH, programOf } from '../../view-model/database/examples.ts'

export interface SqlDraft extends SqlRequest {
  /** The problems and notes of the last *Load*. */
  readonly findings: readonly Finding[]
}

export const draftOf = (texts: SqlRequest['texts']): SqlDraft => ({
  texts: { T1: '', T2: '', T3: '', ...texts },
  rows: '',
  findings: [],
})

const goOffCall = (name: string): string => `BEGIN ISOLATION LEVEL REPEATABLE READ;
SELECT count(*) FROM doctors
  WHERE on_call = true;
UPDATE doctors SET on_call = false
  WHERE name = '${name}'
  ${IF_ENOUGH};
COMMIT;`

export const EXAMPLE = draftOf({
  T1: `CREATE TABLE doctors (
  name text PRIMARY KEY, on_call boolean);
INSERT INTO doctors
  VALUES ('Alice', true), ('Bob', true);

${goOffCall('Alice')}`,
  T2: goOffCall('Bob'),
})

/** Kept outside the editor, which a new run unmounts. `isEdited` protects the user's text from being replaced. */
export const useSqlDraft = create(() => ({ ...draftOf({}), isEdited: false }))

/** Puts the run's SQL into the editor, unless the user has written their own. */
export function showRun(config: TransactionsConfig): void {
  useSqlDraft.setState(({ isEdited }) => (!isEdited && draftOfRun(config)) || {})
}

/** The run's SQL: a box for each session if they take turns, or else one script. Null if it has short statements. */
export function draftOfRun(config: TransactionsConfig): SqlDraft | null {
  const { schema } = config
  const steps = programOf(config)
  if (steps.length === 0 || steps.some(({ statement }) => statement.type !== 'sql')) return null
  const sessions = [...new Set(steps.map(({ session }) => session))].toSorted()
  const takeTurns = steps.every(({ session }, i) => session === sessions[i % sessions.length])
  const texts: Record<string, string> = {
    T1: schema === '' ? '' : `${schema.replaceAll(/;\s*(?=INSERT|CREATE)/g, ';\n')};\n\n`,
  }
  for (const { session, statement } of steps) {
    const box = takeTurns ? session : 'T1'
    const condition = 'minCount' in statement ? `\n  ${IF_ENOUGH}` : ''
    texts[box] = `${texts[box] ?? ''}${statementText(statement)}${condition};${takeTurns ? '' : ` -- ${session}`}\n`
  }
  return draftOf(texts)
}
