import type { StartFinding, StartQuestion } from '../../../../kit/index.ts'
import { fingerStarts, fingersOf, lookupPath, nameOf, successorOf } from '../../protocol/chord/ids.ts'
import type { RingStart } from '../../protocol/store/positions.ts'
import type { Ring } from '../../types.ts'
import { inDecimal, positionText, readPosition } from './read.ts'

const textsOf = (start: RingStart, ids: readonly number[]): string[] => ids.map((id) => positionText(start, id))

function fingerTables(start: RingStart) {
  const ids = start.servers.flat().toSorted((a, b) => a - b)
  return {
    title: 'Finger tables',
    text: 'A finger is the first node at or after the node’s id plus a power of two.',
    table: {
      columns: ['Node', ...textsOf(start, fingerStarts(0, start.size)).map((step) => `+${step}`)],
      rows: ids.map((id) => textsOf(start, [id, ...fingersOf(id, ids, start.size)])),
    },
  }
}

/** The store routes without fingers, but a ring with 2^m positions and no virtual nodes could be Chord's. */
export function fingersInStore(start: RingStart): StartFinding<Ring>[] {
  const { size, servers } = start
  if (servers.length === 0 || (size & (size - 1)) !== 0 || servers.some((own) => own.length > 1)) return []
  const text = 'These servers know the whole ring. The topic Chord plays lookups along fingers.'
  return [{ ...fingerTables(start), title: 'Finger tables, if this were Chord', text, folded: 'Show the fingers' }]
}

export function chordFindings(start: RingStart): StartFinding<Ring>[] {
  const { size, servers, keys } = start
  const ids = servers.flat()
  const text = (id: number) => positionText(start, id)
  const [first = 0] = ids
  const pointingAt = (id: number) => ids.filter((other) => other !== id && fingersOf(other, ids, size).includes(id))
  const findings = [
    fingerTables(start),
    {
      title: 'Who stores each key?',
      table: {
        columns: ['Key', 'Its successor', `Nodes that handle a lookup from ${text(first)}`],
        rows: keys.map(([key, at]) => [
          key === `${at}` ? text(at) : key,
          text(successorOf(at, ids)),
          lookupPath(first, at, ids, size).map(text).join(' → '),
        ]),
      },
      runs: keys.slice(0, 4).map(([key, id]) => ({
        label: `Look up ${key === `${id}` ? text(id) : key}`,
        commands: [{ type: 'act', process: nameOf(first), action: { type: 'lookup', id } } as const],
      })),
    },
    {
      title: 'Whose fingers change if a node fails?',
      table: {
        columns: ['Fails', 'Must change a finger'],
        rows: ids.map((id) => [text(id), pointingAt(id).map(text).join(', ') || 'nobody']),
      },
    },
  ]
  return findings.filter(({ table }) => table.rows.length > 0)
}

export const lookupFrom: StartQuestion<Ring, RingStart> = {
  label: 'Which way does a lookup take from each node?',
  fields: [{ name: 'key', label: 'Key to look up', says: 'Any id of the ring.', example: '0' }],
  answer(given, start) {
    const { size, servers } = start
    const text = (id: number) => positionText(start, id)
    const ids = servers.flat()
    const id = readPosition(inDecimal(given.field('key')), size)
    return [
      {
        title: `Key ${text(id)} is stored at node ${text(successorOf(id, ids))}`,
        table: {
          columns: ['From', 'Route to the node that stores it'],
          rows: ids.map((from) => [
            text(from),
            [...lookupPath(from, id, ids, size), successorOf(id, ids)].map(text).join(' → '),
          ]),
        },
        runs: ids.map((from) => ({
          label: `From ${text(from)}`,
          commands: [{ type: 'act', process: nameOf(from), action: { type: 'lookup', id } }],
        })),
      },
      fingerTables(start),
    ]
  },
}
