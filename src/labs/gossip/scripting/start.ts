import type { Given, ProcessId, StartModel, StartViolation } from '../../../kit/index.ts'
import { newsInOrder, startFindings } from '../narration/start-findings.ts'
import { DEFAULT_CONFIG } from '../protocol/config.ts'
import { givenRow, type GivenState } from '../protocol/given-state.ts'
import type { Row } from '../protocol/member-list.ts'
import { FIRST_INCARNATION, type Standing, STANDINGS } from '../protocol/roster.ts'
import { MAX_TABLE } from '../protocol/state.ts'
import type { Gossip } from '../types.ts'
import { rowText } from '../view-model/words.ts'
import { heartbeatFindings } from '../narration/heartbeat-findings.ts'
import { COUNTER_DIALOG, counterFindings, readCounters, writeCounters } from './start-counters.ts'
import { comparePatterns, HEARTBEAT_FIELDS, readHeartbeats, writeHeartbeats } from './start-heartbeats.ts'

const MAX_INCARNATION = 99_999

const DIALOG: Pick<StartModel, 'says' | 'limits' | 'fields' | 'examples'> = {
  says: 'Give rows of the servers’ member tables. Each server gossips its given rows, so put arriving news into its sender’s table. Or say who sends heartbeats to whom.',
  limits: `Up to ${MAX_TABLE} servers, incarnations from 0 to ${MAX_INCARNATION}, and times of up to an hour.`,
  fields: [
    {
      name: 'tables',
      label: 'Member table',
      says: 'A member, its state (alive, suspect, dead or left) and its incarnation: “g3 suspect 2, g4 dead 1”. Other rows are alive in the first incarnation; a server’s own has the highest that anybody holds.',
      perServer: true,
    },
    ...HEARTBEAT_FIELDS,
  ],
  examples: [
    {
      label: 'Three opinions about g4',
      servers: 5,
      start: { tables: { g1: 'g4 alive 2, g5 suspect 1', g2: 'g4 suspect 2', g3: 'g4 suspect 1, g5 alive 2' } },
    },
    { label: 'Back from the dead', servers: 4, start: { tables: { g1: 'g3 dead 1', g3: 'g3 alive 2' } } },
    { label: 'An impossible state', servers: 4, start: { tables: { g1: 'g3 alive 5', g3: 'g3 alive 2' } } },
    {
      label: 'Heartbeats with delays',
      servers: 3,
      start: { heartbeats: ['g1 - g2 1 to 9', 'g1 - g3 2 to 3', 'g2 - g3 1 to 4'], period: 20 },
    },
    { label: 'Heartbeats in a chain', servers: 4, start: { heartbeats: ['g4 > g3', 'g3 > g2', 'g2 > g1'] } },
  ],
}

export const startModel: StartModel<Gossip, GivenState> = {
  ...DIALOG,
  maxServers: MAX_TABLE,
  fields: [...DIALOG.fields, ...COUNTER_DIALOG.fields],
  examples: [...DIALOG.examples, ...COUNTER_DIALOG.examples],
  dialogFor: ({ detector }) =>
    detector === 'gossip'
      ? { ...COUNTER_DIALOG, questions: [comparePatterns], base: { ...DEFAULT_CONFIG, detector } }
      : { ...DIALOG, base: DEFAULT_CONFIG },
  read(given, { servers }) {
    const [other, counters] = [DIALOG, COUNTER_DIALOG].map(({ fields }) =>
      fields.map(({ name }) => given.field(name)).find(({ isEmpty }) => !isEmpty),
    )
    if (counters) other?.refuse('heartbeat tables are for another detector; clear one of the two')
    if (counters) return { tables: {}, counters: readCounters(given, servers) }
    const tables = given.field('tables').perServer(servers, (cell) => readTable(cell, servers))
    const heartbeats = readHeartbeats(given, servers)
    if (heartbeats === null) return { tables }
    if (Object.keys(tables).length > 0)
      given.field('heartbeats').refuse('plain heartbeats use no member tables; clear one of the two')
    return { tables, heartbeats }
  },
  write: ({ tables, heartbeats, counters }) => ({
    ...(counters && writeCounters(counters)),
    ...(heartbeats && writeHeartbeats(heartbeats)),
    tables: Object.fromEntries(Object.entries(tables).map(([id, table]) => [id, tableText(table)])),
  }),
  config({ heartbeats, counters }) {
    if (counters) return { detector: 'gossip', failTime: counters.failTime, cleanupTime: counters.cleanupTime }
    return heartbeats
      ? { detector: 'all-to-all', heartbeatInterval: heartbeats.period }
      : { detector: 'swim', bootstrap: 'formed' }
  },
  violations,
  assumes: () => 'none has restarted',
  questions: [comparePatterns, newsInOrder],
  findings(state, context) {
    if (state.counters) return counterFindings(state.counters, context.servers)
    return state.heartbeats ? heartbeatFindings(state.heartbeats, context.servers) : startFindings(state, context)
  },
  // A period plays for five seconds.
  speedFor: ({ heartbeats }) => heartbeats && Math.max(0.01, heartbeats.period / 5e6),
  opens: { inputs: { drawn: 'table' }, speed: 0.1 },
}

const tableText = (table: Record<ProcessId, Row>): string =>
  Object.entries(table)
    .map(([node, { standing, incarnation }]) => `${node} ${standing} ${incarnation}`)
    .join(', ')

/** Other words of the SWIM paper and of textbooks. */
const SYNONYMS = new Map<string, Standing>([
  ['suspected', 'suspect'],
  ['failed', 'dead'],
  ['faulty', 'dead'],
  ['confirm', 'dead'],
])

/** Each row is a member, and then its state and incarnation in either order. */
function readTable(cell: Given, servers: readonly ProcessId[]): Record<ProcessId, Row> {
  const rows: { node: ProcessId; standing?: Standing; incarnation?: number }[] = []
  for (const word of cell.words(3 * MAX_TABLE, 'words')) {
    const row = rows.at(-1)
    const text = word.text.toLowerCase()
    if (/^inc(arnation)?$/.test(text)) continue
    const isMember = /^\p{L}/u.test(text) && (/^.$|\d$/.test(text) || cell.names.find(text, servers) !== undefined)
    if (row === undefined || isMember) {
      const node = word.server(servers)
      if (rows.some((one) => one.node === node)) cell.refuse(`expected one row for ${node}, found two`)
      rows.push({ node })
    } else if (/^[#\d-]/.test(text)) {
      if (row.incarnation !== undefined) word.expected(`one incarnation for ${row.node}`)
      row.incarnation = Number(/^#?(\d+)$/.exec(text)?.[1])
      if (!(row.incarnation <= MAX_INCARNATION)) word.expected(`an incarnation from 0 to ${MAX_INCARNATION}`)
    } else {
      if (row.standing !== undefined) word.expected(`one state for ${row.node}`)
      row.standing = SYNONYMS.get(text) ?? word.oneOf(STANDINGS)
    }
  }
  if (rows.length === 0) cell.expected('rows such as “g3 suspect 2”')
  if (rows.some(({ standing }) => standing === undefined)) cell.note('a member without a state is alive')
  if (rows.some(({ incarnation }) => incarnation === undefined))
    cell.note(`a member without a number is in incarnation ${FIRST_INCARNATION}`)
  return Object.fromEntries(
    rows.map(({ node, standing = 'alive', incarnation = FIRST_INCARNATION }) => [node, { standing, incarnation }]),
  )
}

function violations(state: GivenState): StartViolation[] {
  return Object.entries(state.tables).flatMap(([holder, table]) =>
    Object.entries(table).flatMap(([node, row]) => {
      const path = ['tables', holder]
      const own = givenRow(state, node, node).incarnation
      if (node === holder && row.standing !== 'alive')
        return {
          path,
          text: `${holder} holds itself as ${row.standing}, which “The accused refutes” forbids: a running member is alive in its own table`,
        }
      if (row.incarnation <= own) return []
      return {
        path,
        text: `${holder} holds ${node} as ${rowText(row)} but ${node} is only in incarnation ${own}, which “Own incarnation” forbids unless ${node} has restarted: nobody else may raise it`,
      }
    }),
  )
}
