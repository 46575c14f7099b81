import { listOf, percent, type StartContext, type StartFinding, type StartQuestion } from '../../../../kit/index.ts'
import { successorOf } from '../../protocol/chord/ids.ts'
import { keyPlace } from '../../protocol/placement.ts'
import type { RingStart } from '../../protocol/store/positions.ts'
import { clockwise, presentCircle, ringOf } from '../../protocol/store/view.ts'
import type { Ring } from '../../types.ts'
import { inDecimal, LIMITS, readPosition } from './read.ts'

const firstFrom = (key: number, positions: readonly number[]): number =>
  successorOf(
    key,
    positions.toSorted((a, b) => a - b),
  )

export function placementFindings(
  { size, servers: positions, keys }: RingStart,
  { servers, config }: StartContext<Ring>,
): StartFinding<Ring>[] {
  if (positions.length === 0) return []
  const circle = presentCircle(ringOf(servers, config))
  const owners = keys.map(([key, at]) => {
    const [first = '', ...rest] = clockwise(circle, keyPlace(config, key), Math.max(3, config.n), {
      labVersion: Infinity,
    })
    return [
      key === `${at}` ? key : `${key} (at ${at})`,
      `${first} (at ${firstFrom(at, positions.flat())})`,
      rest.join(', '),
    ]
  })
  const tokens = positions
    .flatMap((own, i) => own.map((at) => ({ at, name: `${servers[i]} (at ${at})` })))
    .toSorted((a, b) => a.at - b.at)
  const arcs = tokens.map(({ at, name }, i) => {
    const before = tokens.at(i - 1)?.at ?? at
    return [
      name,
      `${(before + 1) % size} to ${at}`,
      percent(((at - before + size) % size || size) / size),
      tokens[(i + 1) % tokens.length]?.name ?? '',
    ]
  })
  return [
    {
      title: 'Who stores each key?',
      text: 'A key belongs to the first server at or after its position.',
      table: { columns: ['Key', 'Owner', 'Further copies go to'], rows: owners },
    },
    { title: 'Who owns which positions?', table: { columns: ['Server', 'Owns', 'Share', 'Followed by'], rows: arcs } },
  ].filter(({ table }) => table.rows.length > 0)
}

export const whatMoves: StartQuestion<Ring, RingStart> = {
  label: 'Which keys move when a server joins?',
  fields: [
    {
      name: 'joins',
      label: 'Joins at',
      says: 'The position of the new server, or one for each virtual node.',
      example: '10',
    },
  ],
  answer(given, start, context) {
    const field = inDecimal(given.field('joins'))
    const taken = start.servers.flat()
    if (taken.length === 0) return [{ title: 'Give the positions of the servers first' }]
    const added = field.words(LIMITS.tokens, 'positions').map((word) => readPosition(word, start.size))
    if (added.length === 0 || added.some((at) => taken.includes(at))) field.expected('a free position')
    const moved = start.keys.filter(([, at]) => added.includes(firstFrom(at, [...taken, ...added])))
    return [
      {
        title: `Which keys move to n${start.servers.length + 1}?`,
        text: `${listOf(
          moved.map(([key]) => key),
          { empty: 'None' },
        )}. A newcomer takes the keys after the server before it, up to its own position. The tables below show the ring before the join.`,
      },
      ...placementFindings(start, context),
    ]
  },
}
