import type { Requests } from '../../../kit/index.ts'
import type { Transactions } from '../types.ts'
import { LEVELS } from '../protocol/database/statements/statement.ts'
import { DRINKS } from '../protocol/shop/config.ts'

const STATEMENTS = {
  begin: [],
  read: ['row'],
  find: ['where'],
  write: ['row', 'value'],
  add: ['row', 'by'],
  update: ['set', 'where'],
  insert: ['row', 'value'],
  remove: ['where'],
  commit: [],
  rollback: [],
  sql: ['text'],
}

export const requests: Requests<Transactions['action']['type'], Transactions['operation']['type']> = {
  actions: { leave: [], crashAfterVotes: [], frother: ['works'], block: ['customer'], victim: ['session'] },
  operations: {
    ...STATEMENTS,
    run: ['statements'],
    planned: ['n', 'statement'],
    text: ['text'],
    order: ['drink'],
  },
  fields: {
    statement: { types: STATEMENTS },
    statements: { listOf: { types: STATEMENTS } },
    level: { among: LEVELS },
    row: 'text',
    where: 'text',
    set: 'text',
    text: 'text',
    value: 'number',
    by: 'number',
    n: 'number',
    drink: { among: DRINKS },
  },
}
