import type { TransactionsConfig } from '../../protocol/config.ts'
import { orderOf, type StatementOrder } from '../../protocol/database/statements/plan.ts'

export interface Example extends Pick<TransactionsConfig, 'plan' | 'level'> {
  name: string
  /** What the sessions want to do. */
  story: string
  /** What has happened if the run shows the anomaly of this name. */
  outcome?: string
  /** The sessions are drawn as these doctors. */
  doctors?: readonly string[]
  schema: string
  method?: TransactionsConfig['method']
}

const DOCTORS =
  "CREATE TABLE doctors (name text PRIMARY KEY, on_call boolean); INSERT INTO doctors VALUES ('Alice', true), ('Bob', true)"
const ACCOUNTS =
  "CREATE TABLE accounts (name text PRIMARY KEY, balance int); INSERT INTO accounts VALUES ('Ann', 50), ('Ben', 50)"
const COUNT = 'SELECT count(*) FROM doctors WHERE on_call = true'
const leave = (name: string): string => `UPDATE doctors SET on_call = false WHERE name = '${name}'`
const look = (name: string): string => `SELECT balance FROM accounts WHERE name = '${name}'`
const pay = (name: string, sum: string): string => `UPDATE accounts SET balance = balance ${sum} WHERE name = '${name}'`

/** Each is set to a level at which it goes wrong in the written order. */
export const EXAMPLES: readonly Example[] = [
  {
    name: 'Write skew',
    story: 'One doctor must stay on call. Alice and Bob both want to go home.',
    outcome: 'each saw two doctors on call and took one off, so none is left',
    doctors: ['Alice', 'Bob'],
    level: 'repeatable read',
    schema: DOCTORS,
    plan: `T1: sql BEGIN | T2: sql BEGIN | T1: ${COUNT} | T2: ${COUNT} | T1: ${leave('Alice')} | T2: ${leave('Bob')} | T1: sql COMMIT | T2: sql COMMIT`,
  },
  {
    // The application computes the new value, which SQL alone cannot say.
    name: 'Lost update',
    story: 'x is 100. Session T1 wants to add 30, and T2 wants to add 20.',
    outcome: 'both read 100, so one addition overwrote the other. x should be 150',
    level: 'read committed',
    schema: '',
    plan: 'T1: begin; read x | T2: begin; read x | T1: write x = read + 30 | T2: write x = read + 20 | T1: commit | T2: commit',
  },
  {
    name: 'Read skew',
    story: 'T1 adds up two accounts while T2 moves 40 from one to the other.',
    level: 'read committed',
    schema: ACCOUNTS,
    plan: `T1: sql BEGIN; ${look('Ann')} | T2: sql BEGIN; ${pay('Ann', '- 40')}; ${pay('Ben', '+ 40')}; sql COMMIT | T1: ${look('Ben')}; sql COMMIT`,
  },
  {
    name: 'Phantom',
    story: 'T1 counts the doctors on call twice, while T2 adds one.',
    level: 'read committed',
    schema: DOCTORS,
    plan: `T1: sql BEGIN; ${COUNT} | T2: INSERT INTO doctors VALUES ('Cleo', true) | T1: ${COUNT}; sql COMMIT`,
  },
  {
    name: 'Dirty read',
    story: 'T1 empties Ann’s account and rolls back, while T2 looks at it.',
    level: 'read uncommitted',
    method: 'locks',
    schema: ACCOUNTS,
    plan: `T1: sql BEGIN; ${pay('Ann', '- 50')} | T2: sql BEGIN; ${look('Ann')} | T1: sql ROLLBACK | T2: sql COMMIT`,
  },
  {
    name: 'Deadlock',
    story: 'Ann pays Ben while Ben pays Ann. Each transfer locks both rows.',
    level: 'read committed',
    schema: ACCOUNTS,
    plan: `T1: sql BEGIN; ${pay('Ann', '- 10')} | T2: sql BEGIN; ${pay('Ben', '- 20')} | T1: ${pay('Ben', '+ 10')} | T2: ${pay('Ann', '+ 20')} | T1: sql COMMIT | T2: sql COMMIT`,
  },
]

export const exampleOf = ({ plan, schema, rows }: TransactionsConfig): Example | undefined =>
  EXAMPLES.find((one) => one.plan === plan && one.schema === schema && (schema !== '' || rows === 'x = 100'))

/** A doctor signs off only after counting this many on call. */
const ENOUGH = 2
/** The same condition in plain SQL, where no application decides. */
export const IF_ENOUGH = `AND (${COUNT}) >= ${ENOUGH}`

/** The run's plan, in which a doctor's update depends on the count before it. */
export function programOf(config: TransactionsConfig): StatementOrder {
  const updates = exampleOf(config)?.doctors?.map(leave) ?? []
  return orderOf(config.plan).map(({ session, statement }) => ({
    session,
    statement:
      statement.type === 'sql' && updates.includes(statement.text) ? { ...statement, minCount: ENOUGH } : statement,
  }))
}
