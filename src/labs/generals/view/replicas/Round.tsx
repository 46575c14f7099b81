import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { requestHue, short } from '../../narration/labels.ts'
import type { CellView } from '../../view-model/view-types.ts'
import { crossing, type Lanes, pointOn } from './plan.ts'

interface RoundProps {
  lanes: Lanes
  /** One sequence number at each replica. */
  cells: readonly CellView[]
  quorum: number
}

const replicasOf = ({ ids }: Lanes) => ids.slice(1, -1)

/** The proposal that a backup has voted for. It differs from its log if it has fetched another request since. */
const proposalOf = ({ votes }: CellView, id: string): string | undefined =>
  votes.find(({ type, by }) => type === 'Prepare' && by.includes(id))?.digest

/** The messages that the replicas have received for one number, in the colours of their requests. */
export const Traces = memoByValue(function Traces({ lanes, cells }: Omit<RoundProps, 'quorum'>) {
  const replicas = replicasOf(lanes)
  const paths = new Map<number | null, Set<string>>()
  const add = (digest: string, phase: number, from: string, to: string) => {
    const hue = requestHue(digest)
    if (from !== to)
      paths.set(hue, (paths.get(hue) ?? new Set<string>()).add(pathOf(crossing(lanes, phase, from, to), 0, 1, 1)))
  }
  for (const [i, id] of replicas.entries()) {
    const cell = cells[i] as CellView
    const primary = replicas[cell.view % replicas.length] as string
    const proposal = proposalOf(cell, id)
    const [client] = /^c\d+/.exec(cell.digest) ?? []
    if (proposal !== undefined) add(proposal, 1, primary, id)
    if (client !== undefined && id === primary) add(cell.digest, 0, client, id)
    for (const { type, digest, by } of cell.votes)
      for (const from of by) add(digest, type === 'Prepare' ? 2 : 3, from, id)
  }
  return [...paths].map(([hue, all]) => (
    <path
      key={hue}
      className="generals-trace"
      d={[...all].join('')}
      stroke={hueColor(hue)}
      strokeWidth={replicas.length > 7 ? 1 : 2.5}
    />
  ))
})

/** On each lane: the request that the replica was told, and its counts of prepares and commits. */
export const Counts = memoByValue(function Counts({ lanes, cells, quorum }: RoundProps) {
  const { pitch, narrow, bounds } = lanes
  const size = narrow
    ? { width: Math.min(60, pitch - 3), height: 24 }
    : { width: lanes.width >= 1000 ? 78 : 62, height: Math.min(34, pitch - 4) }
  const marks = replicasOf(lanes).flatMap((id, i) => {
    const cell = cells[i] as CellView
    if (cell.digest === '') return []
    const told = proposalOf(cell, id) ?? cell.digest
    const count = (type: string) =>
      cell.votes.find((vote) => vote.type === type && vote.digest === told)?.by.length ?? 0
    // The pre-prepare counts as the primary's prepare.
    const tallies = [count('Prepare') + 1, count('Commit')].map((n, k) => ({
      phase: k + 3,
      text: size.width < 50 ? `${n}` : n >= quorum ? (size.width > 70 ? `${n} votes` : `✓ ${n}`) : `${n} of ${quorum}`,
      isDone: n >= quorum,
    }))
    const request = { phase: 2, text: size.width < 50 ? '' : short(told), isDone: true }
    return [request, ...tallies.slice(0, count('Commit') > 0 ? 2 : 1)].map((mark) => ({
      ...mark,
      id,
      hue: requestHue(told),
    }))
  })
  return (
    <Presence>
      {marks.map(({ id, phase, ...chip }) => (
        <Appear key={`${id} ${phase}`} {...pointOn(lanes, id, bounds[phase] ?? 0)}>
          <Chip {...size} {...chip} />
        </Appear>
      ))}
    </Presence>
  )
})

interface ChipProps {
  width: number
  height: number
  text: string
  hue: number | null
  /** Solid instead of pale. */
  isDone: boolean
}

export function Chip({ width, height, text, hue, isDone }: ChipProps) {
  const fontSize = height > 28 && width > 70 ? 16 : 14
  return (
    <>
      <rect
        className="generals-chip"
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={Math.min(10, height / 3)}
        style={{ fill: isDone ? hueColor(hue) : hueSoft(hue), stroke: hueColor(hue) }}
      />
      <text className={isDone ? 'title mid on' : 'title mid'} y={fontSize * 0.36} style={{ fontSize }}>
        {text.length * fontSize * 0.5 > width ? text.replaceAll(' ', '').slice(0, Math.floor(width / 8)) : text}
      </text>
    </>
  )
}
