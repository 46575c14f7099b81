import {
  type Given,
  type Micros,
  ms,
  type ProcessId,
  SECOND,
  type StartFinding,
  type StartModel,
} from '../../../kit/index.ts'
import { DEFAULT_CONFIG } from '../protocol/config.ts'
import { ageOf, isRise } from '../protocol/counters.ts'
import type { GivenCounters, GivenState } from '../protocol/given-state.ts'
import { MAX_TABLE } from '../protocol/state.ts'
import type { Gossip } from '../types.ts'
import { timeText } from '../view-model/words.ts'
import { readTime } from './start-heartbeats.ts'

const MOST = 999_999

export const COUNTER_DIALOG = {
  says: 'Give the servers’ tables of heartbeat counters. The first table receives each of the others.',
  limits: `Up to ${MAX_TABLE} servers, counters and whole seconds up to ${MOST}, and timeouts of up to an hour.`,
  fields: [
    {
      name: 'counters',
      label: 'Heartbeat table',
      says: 'A member, its counter, and the second at which that last rose: “g2 14 62, g3 9 58”. Other members have no row.',
      perServer: true,
    },
    {
      name: 'clocks',
      label: 'Clock',
      says: 'The second that the server’s own clock shows. By default, the latest in its table.',
      perServer: true,
      size: 'short',
    },
    {
      name: 'fail',
      label: 'Failure time',
      says: 'Seconds from the last rise until a row fails; 10 by default.',
      size: 'short',
    },
    {
      name: 'cleanup',
      label: 'Cleanup time',
      says: 'Further seconds until it is removed; by default as many again.',
      size: 'short',
    },
  ],
  examples: [
    {
      label: 'Two heartbeat tables',
      servers: 4,
      start: {
        counters: { g1: 'g1 20 70, g2 13 66, g3 18 67, g4 9 63', g2: 'g1 17 41, g2 16 45, g3 18 44, g4 11 40' },
        clocks: { g1: 70, g2: 45 },
        fail: 10,
        cleanup: 10,
      },
    },
  ],
  opens: { speed: 1 },
} as const satisfies Partial<StartModel<Gossip, GivenState>>

export function readCounters(given: Given, servers: readonly ProcessId[]): GivenCounters {
  const field = given.field('counters')
  const fail = given.field('fail')
  const cleanup = given.field('cleanup')
  const tables = field.perServer(servers, (cell) => readTable(cell, servers))
  if (Object.keys(tables).length === 0) field.expected('a table for some server, such as “g2 14 62, g3 9 58”')
  const latest = (id: ProcessId) => Math.max(0, ...Object.values(tables[id] ?? {}).map(({ at }) => at))
  const clocks = given
    .field('clocks')
    .perServer(servers, (cell, id) => SECOND * cell.integer(latest(id) / SECOND, MOST, 'a second'), 'word')
  for (const id of Object.keys(tables).filter((one) => clocks[one] === undefined))
    given.field('clocks').note(`took ${timeText((clocks[id] = latest(id)))} for ${id}`)
  const failTime = fail.isEmpty ? DEFAULT_CONFIG.failTime : readTime(fail, ms(10))
  for (const one of [fail, cleanup]) if (one.isEmpty) one.note(`took ${timeText(failTime)}`)
  return { tables, clocks, failTime, cleanupTime: cleanup.isEmpty ? failTime : readTime(cleanup, 0) }
}

function readTable(cell: Given, servers: readonly ProcessId[]): GivenCounters['tables'][string] {
  const words = cell.words(5 * MAX_TABLE, 'words').filter(({ text }) => !/^(?:at|s)$/i.test(text))
  const table: GivenCounters['tables'][string] = {}
  do {
    const [member, count, at] = words.splice(0, 3)
    if (!member || !count || !at) return cell.expected('a member, a counter and a second in each row, as in “g2 14 62”')
    const node = member.server(servers)
    if (node in table) cell.refuse(`expected one row for ${node}, found two`)
    table[node] = { count: count.integer(0, MOST, 'a counter'), at: SECOND * at.integer(0, MOST, 'a second') }
  } while (words.length > 0)
  return table
}

const mapValues = <A, B>(all: Record<string, A>, change: (value: A) => B) =>
  Object.fromEntries(Object.entries(all).map(([key, value]) => [key, change(value)]))

export const writeCounters = ({ tables, clocks, failTime, cleanupTime }: GivenCounters) => ({
  counters: mapValues(tables, (table) =>
    Object.entries(table)
      .map(([node, { count, at }]) => `${node} ${count} ${at / SECOND}`)
      .join(', '),
  ),
  clocks: mapValues(clocks, (clock) => clock / SECOND),
  fail: failTime / SECOND,
  cleanup: cleanupTime / SECOND,
})

/** The first table after it has merged each other one, and as it stands. */
export function counterFindings(given: GivenCounters, servers: readonly ProcessId[]): StartFinding<Gossip>[] {
  const [holder = '', ...senders] = Object.keys(given.tables)
  const now = given.clocks[holder] ?? 0
  const rowOf = (id: ProcessId, node: ProcessId) => {
    const row = given.tables[id]?.[node]
    return row && { ...row, state: id === node ? 'alive' : ageOf(row.at, given.clocks[id] ?? 0, given).state }
  }
  const cells = (node: ProcessId, { count, at }: { count: number; at: Micros }) => [
    `${count} at ${timeText(at)}`,
    ...[0, given.cleanupTime].map((more) => (node === holder ? 'never' : timeText(at + given.failTime + more))),
  ]
  const rowsAfter = (sender: ProcessId | null) =>
    servers.flatMap((node) => {
      const own = rowOf(holder, node)
      const theirs = sender === null ? undefined : rowOf(sender, node)
      const sent = theirs?.state === 'alive' ? theirs.count : null
      const rises = sent !== null && isRise(sent, own)
      const row = rises ? { count: sent, at: now } : own
      const verdict = sent === null ? 'not sent' : `${sent}: ${rises ? 'taken' : 'not higher'}`
      return row ? [[node, ...(sender === null ? [] : [verdict]), ...cells(node, row)]] : []
    })
  const ends = ['Fails at', 'Removed at']
  return [
    ...senders.map((sender) => ({
      title: `What if ${sender}’s table reaches ${holder} at ${timeText(now)}?`,
      text: `${holder} takes each higher counter, with the time on its own clock. Failed rows are not sent.`,
      table: { columns: ['Member', `From ${sender}`, 'Row afterwards', ...ends], rows: rowsAfter(sender) },
      runs: [
        {
          label: `Send ${sender}’s table`,
          commands: [{ type: 'act', process: sender, action: { type: 'sendTable', to: holder } }],
        },
      ] as const,
    })),
    {
      title: `What if nothing reaches ${holder}?`,
      table: { columns: ['Member', 'Row', ...ends], rows: rowsAfter(null) },
    },
  ]
}
