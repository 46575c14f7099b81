import { ms } from '../../../../kit/index.ts'
import { ask, type ReadBack, type ToldWrite } from '../../../../kit/testing/read-back.ts'
import type { DatabaseOperation, DatabaseOutcome } from '../../protocol/database/state.ts'
import type { Database } from '../../types.ts'

const sql = (text: string) => ({ type: 'sql', text }) as const

/** The sandbox has a table of doctors. The oracle adds its own, takes them off call, and deletes them. */
const CHANGES = [
  { value: 't', text: (name: string) => `INSERT INTO doctors VALUES ('${name}', true)` },
  { value: 'f', text: (name: string) => `UPDATE doctors SET on_call = false WHERE name = '${name}'` },
  { value: null, text: (name: string) => `DELETE FROM doctors WHERE name = '${name}'` },
] as const

const told: ReadBack<Database>['told'] = ({ operations }) =>
  operations.flatMap(({ id: operation, client, callSeq: begun, returnSeq, ...record }): ToldWrite[] => {
    const what = record.what as DatabaseOperation
    const outcome = (record.outcome ?? { type: 'unknown' }) as DatabaseOutcome
    const statement =
      what.type === 'run' ? what.statements.find((one) => one.type === 'sql' && /'v\d+'/.test(one.text)) : null
    if (statement?.type !== 'sql') return []
    const key = /'(v\d+)'/.exec(statement.text)?.[1] ?? ''
    const value = CHANGES.find(({ text }) => text(key) === statement.text)?.value ?? null
    const isDone = outcome.type === 'result' && /^COMMIT$| 1$/.test(outcome.tag)
    if (!isDone && outcome.type !== 'unknown') return []
    return [{ operation, client, key, value, begun, confirmed: isDone ? (returnSeq ?? Infinity) : Infinity }]
  })

export const rowsReadBack: ReadBack<Database> = {
  write(run, random, value) {
    const names = told(run).map(({ key }) => key)
    const isNew = names.length === 0 || random.int(2) === 0
    const change = sql(isNew ? CHANGES[0].text(value) : random.pick(CHANGES.slice(1)).text(random.pick(names)))
    // An update or a deletion runs by itself, so that its answer says whether it has found the row.
    const statements = [
      sql('ROLLBACK'),
      ...(isNew && random.int(2) === 0 ? [sql('BEGIN'), change, sql('COMMIT')] : [change]),
    ]
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation: { type: 'run', statements } })
    if (random.int(3) > 0) run.wait(ms(200))
  },
  told,
  settle(run) {
    for (const client of run.world.ids('client')) run.apply({ type: 'invoke', client, operation: sql('ROLLBACK') })
    run.wait(ms(2000))
  },
  read(run, name) {
    for (const client of run.world.ids('client')) {
      const outcome = ask(run, client, sql(`SELECT on_call FROM doctors WHERE name = '${name}'`), ms(1000))
      if (outcome?.type === 'result') return outcome.rows.map(([onCall]) => `${onCall}`.charAt(0))
    }
    return null
  },
}
