import { capitalize, choice, type ConfigOf, count, defaultsOf, settingsOf, text, toggle } from '../../../kit/index.ts'
import { NO_SHOP_MISTAKES, type ShopMistakes, ShopSettings } from './shop/config.ts'
import { schemaProblem } from './database/store/store.ts'
import { readPlan } from './database/statements/plan.ts'
import { MAX_ROWS_TEXT, parseRows } from './database/statements/rows.ts'
import { LEVELS } from './database/statements/statement.ts'
import { METHODS } from './database/store/types.ts'

/** `database`: sessions and one database. `shop`: a coffee shop, whose services have a store each. */
export type Layout = 'database' | 'shop'

export interface TransactionsConfig extends ConfigOf<Settings> {
  mistakes: Mistakes
}

/** The most characters of `schema`, and of `plan`. */
export const MAX_SQL = 20_000

export interface Mistakes extends ShopMistakes {
  readonly snapshotForSerializable: boolean
  readonly retryWritesOnly: boolean
}

export const NO_MISTAKES: Mistakes = {
  ...NO_SHOP_MISTAKES,
  snapshotForSerializable: false,
  retryWritesOnly: false,
}

const setting = settingsOf<TransactionsConfig>()

const sentence = (error: string): string => `${capitalize(error)}.`

export class CommonSettings {
  layout = setting(choice(['database', 'shop'])).with({
    default: 'database',
    label: 'Part of the lab',
    says: '`database`: sessions that use one database. `shop`: a coffee shop, whose till, stock, bar and shelf have a store each.',
  })
}

export class DatabaseSettings {
  level = setting(choice(LEVELS)).with({
    default: 'read committed',
    label: 'Isolation level',
    says: 'The default for transactions that name no level. Each level prevents more anomalies than the one before.',
    source: 'ISO/IEC 9075; PostgreSQL and SQL Server: read committed',
    random: { start: [...LEVELS, 'serializable'] },
  })
  method = setting(choice(METHODS)).with({
    default: 'versions',
    label: 'Isolation by',
    says: '`versions`, as in PostgreSQL: readers see a snapshot and never wait. `locks`, as in SQL Server: readers and writers wait for each other.',
    source: 'PostgreSQL; SQL Server',
    random: { start: METHODS },
  })
  sessions = setting(count(1, 4)).with({
    default: 3,
    label: 'Sessions',
    says: 'Each can have one transaction at a time.',
    random: { start: [3, 4] },
  })
  trigger = setting(toggle).with({
    default: false,
    label: 'A trigger checks the sum',
    says: 'It refuses a change after which all rows that the transaction sees would add up to less than 0.',
    source: 'this lab: an application’s rule',
  })
  keepDeadlocks = setting(toggle).with({
    default: false,
    label: 'Choose deadlock victims yourself',
    says: 'A deadlock stays until you abort one of its transactions.',
    source: 'MySQL: innodb_deadlock_detect = OFF',
  })
  rows = setting(text(MAX_ROWS_TEXT)).with({
    default: 'x = 100',
    label: 'The table',
    says: 'Its rows at the beginning: `x = 100, y = 100`.',
    refusal({ rows }) {
      const read = parseRows(rows)
      return read.ok ? null : sentence(read.error)
    },
  })
  schema = setting(text(MAX_SQL)).with({
    default: '',
    label: 'Tables in SQL',
    says: 'CREATE TABLE and INSERT statements for up to 4 tables. They replace the table of `rows`.',
    refusal({ schema }, labVersion = Infinity) {
      const problem = schemaProblem(schema, { labVersion })
      return problem === null ? null : `Statement ${(problem.line ?? 0) + 1}: ${problem.message}.`
    },
  })
  overrideLevel = setting(toggle).with({
    default: false,
    label: 'Override named levels',
    says: 'Every transaction runs at `level`, even if it names another.',
  })
  plan = setting(text(MAX_SQL)).with({
    default:
      'T1: begin; read x | T2: begin; read x | T1: write x = read + 30 | T2: write x = read + 20 | T1: commit | T2: commit',
    label: 'Statements to run',
    says: 'The statements that the page offers, in order: `T1: begin; read x; commit | T2: SELECT * FROM t`.',
    refusal({ plan }) {
      const read = readPlan(plan)
      return read.ok ? null : sentence(read.error)
    },
  })
}

type Settings = CommonSettings & DatabaseSettings & ShopSettings

export const DEFAULT_CONFIG: TransactionsConfig = {
  ...defaultsOf(CommonSettings),
  ...defaultsOf(DatabaseSettings),
  ...defaultsOf(ShopSettings),
  mistakes: NO_MISTAKES,
}
