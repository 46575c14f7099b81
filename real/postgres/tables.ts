import type { Random } from '../../src/base/random.ts'

export interface ColumnSample {
  readonly name: string
  readonly type: 'integer' | 'decimal' | 'text' | 'boolean'
  /** Few values, so that statements meet. Later ones are rarer, and some break a constraint. */
  readonly values: readonly string[]
}

export interface TableSample {
  readonly name: string
  readonly definition: string
  readonly rows: readonly string[]
  /** Statements mostly find rows by these columns. */
  readonly key: readonly ColumnSample[]
  readonly others: readonly ColumnSample[]
  /** The targets of ON CONFLICT. */
  readonly unique: readonly string[]
}

const column = (name: string, type: ColumnSample['type'], values: string): ColumnSample => ({
  name,
  type,
  values: values.split(' '),
})

/** The tables that random cases choose from. */
export const TABLES: readonly TableSample[] = [
  {
    name: 'counters',
    definition: 'id int PRIMARY KEY, value int',
    rows: ['1, 10', '2, 20', '3, NULL'],
    key: [column('id', 'integer', '1 2 3 4')],
    others: [column('value', 'integer', '10 20 11 0 30 NULL')],
    unique: ['id'],
  },
  {
    name: 'accounts',
    definition: 'id int PRIMARY KEY, owner text UNIQUE, balance numeric(8,2) NOT NULL CHECK (balance >= 0)',
    rows: ["1, 'ann', 100", "2, 'ben', 50.5", '3, NULL, 0'],
    key: [column('id', 'integer', '1 2 3 4')],
    others: [column('balance', 'decimal', '50.5 100 30.255 70 NULL'), column('owner', 'text', "'ann' 'cy' 'ben' NULL")],
    unique: ['id', 'owner'],
  },
  {
    name: 'doctors',
    definition: 'name text PRIMARY KEY, on_call boolean NOT NULL DEFAULT true, shift smallint',
    rows: ["'bob', true, 1", "'alice', true, 1", "'carol', false, 2"],
    key: [column('name', 'text', "'alice' 'bob' 'carol' 'dan'")],
    others: [column('on_call', 'boolean', 'true false'), column('shift', 'integer', '1 2 3 NULL')],
    unique: ['name'],
  },
  {
    name: 'seats',
    definition: 'id serial PRIMARY KEY, seat int NOT NULL UNIQUE, holder varchar(4)',
    rows: ["DEFAULT, 1, 'ann'", 'DEFAULT, 2, NULL'],
    key: [column('seat', 'integer', '2 3 1 4')],
    others: [column('holder', 'text', "'ann' 'ben' NULL 'cy' 'dorothy'")],
    unique: ['seat'],
  },
  {
    name: 'stock',
    definition: 'shop int, item text, quantity bigint CHECK (quantity BETWEEN 0 AND 9), PRIMARY KEY (shop, item)',
    rows: ["1, 'tea', 5", "2, 'tea', 1", "1, 'jam', 8"],
    key: [column('shop', 'integer', '1 2'), column('item', 'text', "'tea' 'jam'")],
    others: [column('quantity', 'integer', '1 5 3 8 NULL')],
    unique: ['shop, item'],
  },
  {
    name: 'bookings',
    definition: 'room int, price numeric, paid boolean',
    rows: ['1, 9.90, false', '2, 20, NULL', '1, 0.5, true'],
    key: [column('room', 'integer', '1 2 3')],
    others: [column('price', 'decimal', '9.90 20 3.333 NULL'), column('paid', 'boolean', 'true false NULL')],
    unique: [],
  },
]

const ACTIONS = ['NO ACTION', 'NO ACTION', 'RESTRICT', 'CASCADE', 'CASCADE', 'SET NULL']

/** Tables with foreign keys, parents first. Each key has random actions. */
export function relatedTables(random: Random): readonly TableSample[] {
  const references = (target: string): string =>
    `REFERENCES ${target}${random.chance(0.3) ? '' : ` ON DELETE ${random.pick(ACTIONS)} ON UPDATE ${random.pick(ACTIONS)}`}`
  const id = column('id', 'integer', '1 2 3 4')
  const code = column('code', 'text', "'a' 'b' 'c' NULL")
  const teams: TableSample = {
    name: 'teams',
    definition: 'id int PRIMARY KEY, code text UNIQUE, budget int',
    rows: ["1, 'a', 10", "2, 'b', 20", '3, NULL, 30'],
    key: [id],
    others: [column('budget', 'integer', '10 20 0'), code],
    unique: ['id', 'code'],
  }
  const players: TableSample = {
    name: 'players',
    definition: `id int PRIMARY KEY, team bigint ${references('teams')}, goals int`,
    rows: ['1, 2, 0', '2, NULL, 1', '5, 2, 1'],
    key: [id],
    others: [column('team', 'integer', '1 2 3 4 NULL'), column('goals', 'integer', '0 1 2')],
    unique: ['id'],
  }
  const badges: TableSample = {
    name: 'badges',
    definition: `player int NOT NULL ${references('players')}, code varchar(1) ${references('teams (code)')}`,
    rows: ["1, 'b'", '5, NULL'],
    key: [column('player', 'integer', '1 2 3')],
    others: [code],
    unique: [],
  }
  const staff: TableSample = {
    name: 'staff',
    definition: `id int PRIMARY KEY, boss int ${references('staff')}`,
    rows: ['3, 2', '2, 1', '1, NULL'],
    key: [id],
    others: [column('boss', 'integer', '1 2 3 4 NULL')],
    unique: ['id'],
  }
  const stock = TABLES.find(({ name }) => name === 'stock') as TableSample
  const orders: TableSample = {
    name: 'orders',
    definition: `id int PRIMARY KEY, item text, shop int, UNIQUE (shop, item), FOREIGN KEY (item, shop) ${references('stock (item, shop)')}`,
    rows: ["1, 'tea', 2", "2, 'nut', NULL"],
    key: [id],
    others: [column('shop', 'integer', '1 2 NULL'), column('item', 'text', "'tea' 'jam' NULL")],
    unique: ['id', 'shop, item'],
  }
  return random.pick([[teams, players], [teams, players], [teams, players, badges], [staff], [stock, orders]])
}
