import { Random, stream } from '../../src/base/random.ts'
import { StatementWriter } from './statements.ts'
import { relatedTables, TABLES, type TableSample } from './tables.ts'
import type { Case } from './transcript.ts'

export const LEVELS = ['read committed', 'repeatable read', 'serializable'] as const
export type Level = (typeof LEVELS)[number]

/** The tables of this seed and all later ones have foreign keys. */
const FIRST_RELATED = 2001

/** A random interleaving of two to four sessions. A seed gives the same statements at every level. */
export function randomCase(seed: number, level: Level): Case {
  const random = new Random(stream(seed, 'postgres'))
  const isRelated = seed >= FIRST_RELATED
  const tables = isRelated ? relatedTables(random) : unrelatedTables(random)
  // The writer prefers the first table, which would always be the parent.
  const writer = new StatementWriter(random, isRelated && random.chance(0.5) ? tables.toReversed() : tables)
  const sessions = Array.from({ length: random.pick([2, 2, 2, 3, 3, 3, 4]) }, (_, i) =>
    sessionOf(random, writer, `ISOLATION LEVEL ${level.toUpperCase()}`).map((sql) => ({ session: `T${i + 1}`, sql })),
  )
  const steps: Case['steps'][number][] = []
  for (let busy = sessions; busy.length > 0; busy = busy.filter(({ length }) => length > 0))
    steps.push(...random.pick(busy).splice(0, 1))
  const setup = tables.flatMap(({ name, definition, rows }) => [
    `CREATE TABLE ${name} (${definition})`,
    `INSERT INTO ${name} VALUES ${rows.map((row) => `(${row})`).join(', ')}`,
  ])
  return { setup, steps }
}

function unrelatedTables(random: Random): TableSample[] {
  const left = [...TABLES]
  return Array.from(
    { length: random.pick([1, 1, 1, 1, 2, 2, 3, 4]) },
    () => left.splice(random.int(left.length), 1)[0] as TableSample,
  )
}

/** A statement outside of a transaction runs at read committed, unless the session has set its level. */
function sessionOf(random: Random, writer: StatementWriter, level: string): string[] {
  const setsLevel = random.chance(0.25)
  const parts = Array.from({ length: random.pick([1, 1, 1, 2]) }, () => {
    if (random.chance(0.12)) return [writer.statement(false)]
    const readOnly = random.chance(0.06)
    const named = random.chance(0.85) ? [`BEGIN ${level}`] : ['BEGIN', `SET TRANSACTION ${level}`]
    const begin = [...(setsLevel ? ['BEGIN'] : named), ...(readOnly ? ['SET TRANSACTION READ ONLY'] : [])]
    const body = Array.from({ length: 1 + random.int(4) }, () => writer.statement(readOnly && random.chance(0.9)))
    return [...begin, ...body, random.chance(0.1) ? 'ROLLBACK' : 'COMMIT']
  })
  return [...(setsLevel ? [`SET SESSION CHARACTERISTICS AS TRANSACTION ${level}`] : []), ...parts.flat()]
}

/** What the scripts must contain, and what PostgreSQL must have answered, for a comparison to mean something. */
const CONSTRUCTS = [
  ...'int|numeric|boolean|text|NULL|PRIMARY KEY|UNIQUE|CHECK|NOT NULL|count(|sum(|min(|max(|(SELECT|ORDER BY'.split(
    '|',
  ),
  ...'FOR UPDATE|FOR SHARE|DO NOTHING|DO UPDATE|RETURNING|DELETE|ROLLBACK|waits for'.split('|'),
  ...'23502|23505|23514|25P02|40P01|concurrent update|read/write dependencies'.split('|'),
]

/** The two kinds of cases. Each has its own recording. */
export const KINDS = [
  { file: 'recording.ndjson', has: (seed: number) => seed < FIRST_RELATED, constructs: CONSTRUCTS },
  {
    file: 'foreign-keys.ndjson',
    has: (seed: number) => seed >= FIRST_RELATED,
    constructs: [
      ...'CASCADE|RESTRICT|SET NULL|NO ACTION|FOREIGN KEY|waits for|concurrent update'.split('|'),
      '23503 insert or update',
      '23503 update or delete',
    ],
  },
] as const

/** The constructs that occur in none of these texts. */
export const missingConstructs = (constructs: readonly string[], texts: readonly string[]): string[] =>
  constructs.filter((construct) => !texts.some((text) => text.includes(construct)))
