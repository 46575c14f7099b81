import { percent, type StartContext, type StartFinding } from '../../../../kit/index.ts'
import { keyPlace } from '../../protocol/placement.ts'
import type { RingStart } from '../../protocol/store/positions.ts'
import { clockwise, presentCircle, ringOf } from '../../protocol/store/view.ts'
import type { Ring } from '../../types.ts'

export function placementFindings(
  { size, servers: positions, keys }: RingStart,
  { servers, config }: StartContext<Ring>,
): StartFinding<Ring>[] {
  if (positions.length === 0) return []
  const circle = presentCircle(ringOf(servers, config))
  const named = (id: string) => `${id} (at ${positions[servers.indexOf(id)]?.join(', ')})`
  const owners = keys.map(([key, at]) => {
    const [first = '', ...rest] = clockwise(circle, keyPlace(config, key), Math.max(3, config.n), { rules: Infinity })
    return [key === `${at}` ? key : `${key} (at ${at})`, named(first), rest.join(', ')]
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
