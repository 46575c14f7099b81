import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, Label, memoByValue } from '../../../../ui/index.ts'
import type { Learner } from '../../view-model/view-types.ts'
import { NIGHT } from '../colours.ts'
import { lineTo } from '../stage/pointed.ts'

type Node = Learner & { x: number; hasForgotten: boolean }

/** A server's first listener shares its row if there is room. Each other one begins a row below. */
function arranged(nodes: readonly Node[], width: number) {
  const places = nodes.map(({ x }) => ({ x, row: 0 }))
  let row = -1
  const visit = (teller: number, left: number) => {
    let isFirst = teller >= 0
    for (const [i, node] of nodes.entries()) {
      if (node.teller !== teller) continue
      if (!isFirst || node.x - left < width + 2) row++
      const x = Math.max(node.x, left + width * 0.3)
      places[i] = { x, row }
      isFirst = false
      visit(i, x)
    }
  }
  visit(-1, -Infinity)
  return { places, rows: row + 1 }
}

const NAMED = 32
const DOT = 9
export const LEAST_ROW = 13

const widthOf = (pitch: number): number => (pitch > 50 ? NAMED + 6 : NAMED)

/** How many rows the tree takes with its names. */
export const rowsOf = (nodes: readonly Node[], pitch: number): number => arranged(nodes, widthOf(pitch)).rows

const EDGE = { fill: 'none', stroke: `color-mix(in srgb, currentColor 66%, ${NIGHT})`, strokeWidth: 1.6 }
const SYNC = { stroke: 'var(--ok)', strokeDasharray: '4 4' }
const TRACED = { stroke: '#fff', strokeWidth: 3 }

interface TreeProps {
  nodes: readonly Node[]
  /** The width of a column. */
  pitch: number
  box: Box
  pointed: ProcessId | null
}

/** Who first told whom. Each edge is one delivered message. Without room, the names shrink to dots. */
export const Tree = memoByValue(function Tree({ nodes, pitch, box, pointed }: TreeProps) {
  const isNamed = box.height / rowsOf(nodes, pitch) >= LEAST_ROW
  const width = isNamed ? widthOf(pitch) : DOT
  const { places, rows } = arranged(nodes, width)
  const step = Math.min(30, box.height / rows)
  const height = isNamed ? Math.min(22, Math.max(14, step - 2)) : DOT
  const at = (i: number) => ({ x: places[i]?.x ?? 0, y: box.y + step * ((places[i]?.row ?? 0) + 0.5) })
  const line = lineTo(nodes, pointed)
  const edges = [...nodes.entries()].filter(([, { teller }]) => teller >= 0)
  const told = edges.map(([, { id, teller }]) => `${nodes[teller]?.id} told ${id}`)
  return (
    <g className="gossip-tree" role="img" aria-label={told.join(', ') || 'Nobody has been told yet'}>
      {edges
        .toSorted(([a], [b]) => Number(line.includes(a)) - Number(line.includes(b)))
        .map(([i, { id, teller, byAntiEntropy }]) => {
          const a = at(teller)
          const b = at(i)
          const d = a.y === b.y ? `M${a.x} ${a.y}H${b.x}` : `M${a.x - width * 0.3} ${a.y}V${b.y - 5}q0 5 5 5H${b.x}`
          const look = { ...EDGE, ...(byAntiEntropy && SYNC), ...(line.includes(i) && TRACED) }
          return <path key={i} d={d} {...look} data-branch={`${nodes[teller]?.id} ${id}`} />
        })}
      {[...nodes.entries()].map(([i, { id, hasForgotten }]) => {
        const fill = line.includes(i) ? '#fff' : hasForgotten ? '#9a9bb0' : 'currentColor'
        return (
          <g
            key={i}
            transform={`translate(${at(i).x} ${at(i).y})`}
            data-about={id}
            data-forgot={hasForgotten || undefined}
          >
            <rect
              x={-width / 2}
              y={-height / 2}
              {...{ width, height, fill }}
              rx={Math.min(6, height / 2)}
              stroke={NIGHT}
            />
            {isNamed && <Label text={id} y={-1} size={14} weight={680} color="#2a2140" />}
          </g>
        )
      })}
    </g>
  )
})
