import { capitalize, choice, count, type Setting, text, toggle } from '../../../../kit/index.ts'
import { MAX_SQL } from '../../protocol/config.ts'
import { schemaProblem } from '../../protocol/database/store/store.ts'
import { readPlan } from '../../protocol/database/statements/plan.ts'
import { MAX_ROWS_TEXT, parseRows } from '../../protocol/database/statements/rows.ts'
import { LEVELS } from '../../protocol/database/statements/statement.ts'
import { METHODS } from '../../protocol/database/store/types.ts'
import type { Database } from '../../types.ts'

const sentence = (error: string): string => `${capitalize(error)}.`

export const SETTINGS: readonly Setting<Database>[] = [
  {
    key: 'level',
    label: 'Isolation level',
    says: 'The default for transactions that name no level. Each level prevents more anomalies than the one before.',
    source: 'ISO/IEC 9075; PostgreSQL and SQL Server: read committed',
    kind: choice(LEVELS),
    live: false,
  },
  {
    key: 'method',
    label: 'Isolation by',
    says: '`versions`, as in PostgreSQL: readers see a snapshot and never wait. `locks`, as in SQL Server: readers and writers wait for each other.',
    source: 'PostgreSQL; SQL Server',
    kind: choice(METHODS),
    live: false,
  },
  {
    key: 'sessions',
    label: 'Sessions',
    says: 'Each can have one transaction at a time.',
    source: 'this lab',
    kind: count(1, 4),
    live: false,
  },
  {
    key: 'trigger',
    label: 'A trigger checks the sum',
    says: 'It refuses a change after which all rows that the transaction sees would add up to less than 0.',
    source: 'this lab: an application’s rule',
    kind: toggle,
    live: false,
  },
  {
    key: 'keepDeadlocks',
    label: 'Choose deadlock victims yourself',
    says: 'A deadlock stays until you abort one of its transactions.',
    source: 'MySQL: innodb_deadlock_detect = OFF',
    kind: toggle,
    live: false,
  },
  {
    key: 'rows',
    label: 'The table',
    says: 'Its rows at the beginning: `x = 100, y = 100`.',
    source: 'this lab',
    kind: text(MAX_ROWS_TEXT),
    live: false,
    refusal({ rows }) {
      const read = parseRows(rows)
      return read.ok ? null : sentence(read.error)
    },
  },
  {
    key: 'schema',
    label: 'Tables in SQL',
    says: 'CREATE TABLE and INSERT statements for up to 4 tables. They replace the table of `rows`.',
    source: 'this lab',
    kind: text(MAX_SQL),
    live: false,
    refusal({ schema }, rules = Infinity) {
      const problem = schemaProblem(schema, { rules })
      return problem === null ? null : `Statement ${(problem.line ?? 0) + 1}: ${problem.message}.`
    },
  },
  {
    key: 'overrideLevel',
    label: 'Override named levels',
    says: 'Every transaction runs at `level`, even if it names another.',
    source: 'this lab',
    kind: toggle,
    live: false,
  },
  {
    key: 'plan',
    label: 'Statements to run',
    says: 'The statements that the page offers, in order: `T1: begin; read x; commit | T2: SELECT * FROM t`.',
    source: 'this lab',
    kind: text(MAX_SQL),
    live: false,
    refusal({ plan }) {
      const read = readPlan(plan)
      return read.ok ? null : sentence(read.error)
    },
  },
]
