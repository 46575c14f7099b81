import { Appear, Label, Stroke, useAnswers } from '../../../../ui/index.ts'
import type { DatabaseView, EdgeView } from '../../view-model/view-types.ts'
import { paint } from '../marks.tsx'
import type { PartProps } from './props.ts'
import { sideOf } from './room-layout.ts'
import { nameIn } from './speech.ts'

/** The dependencies appear when a transaction has ended, or at once if the database tracks them. Those of a cycle are first. */
export const shownEdges = ({ ring: { nodes, edges }, level, method }: DatabaseView): readonly EdgeView[] =>
  (level === 'serializable' && method === 'versions') ||
  nodes.some(({ state }) => state === 'committed' || state === 'aborted')
    ? edges.toSorted((a, b) => Number(b.inCycle) - Number(a.inCycle) || a.from.localeCompare(b.from))
    : []

/** Why one transaction must come before another, by the kind of their first dependency. */
function reasonOf({ types: [type] }: EdgeView, first: string, second: string, isUndone: boolean): string {
  if (type === 'rw') return `${first} missed ${second}’s change`
  if (type !== 'ww') return `${second} saw ${first}’s change`
  return `${second} ${isUndone ? 'would overwrite' : 'overwrote'} ${first}`
}

/** The dependencies, between the lists of statements. An arrow points to the transaction that must come later. */
export function Arrows({ database, layout }: PartProps) {
  const { ring, graph } = database
  const { arrows: box, narrow, size, small } = layout
  const edges = shownEdges(database)
  const isBroken = useAnswers().findLast(({ verdict }) => verdict === 'wrong')?.promise === 'broken'
  const shown = edges.slice(0, narrow ? 2 : Math.floor(box.height / 33))
  const [width, pitch] = narrow
    ? [box.width / 2 - 6, 0]
    : [box.width - size(24, 0), Math.min(size(68, 50), box.height / shown.length)]
  const name = (id: string) => nameIn(database, ring.nodes.find((node) => node.id === id)?.name ?? id)
  const isAborted = ring.prevented !== null && ring.nodes.some(({ state }) => state === 'aborted')
  const isTall = pitch >= 62
  return (
    <g role="img" aria-label={`Dependencies: ${edges.flatMap(({ says }) => says).join('; ') || 'none'}`}>
      {shown.map((edge, i) => {
        const isBad = edge.inCycle && ring.prevented === null && graph.anomaly?.final === true
        const tone = !isBad ? 'dim' : isBroken ? 'bad' : 'warn'
        const x = narrow ? box.x + (i + 0.5) * (box.width / 2) : box.x + box.width / 2
        const y = box.y + box.height / 2 + (narrow ? 10 : (i - (shown.length - 1) / 2) * pitch + (isTall ? 0 : 10))
        const isUndone = ring.nodes.some(({ id, state }) => id === edge.to && state === 'aborted')
        const reason = reasonOf(edge, name(edge.from), name(edge.to), isUndone)
        const order = `so ${name(edge.from)} must come first`
        const words = { size: size(16, small), weight: 600, color: paint(tone) }
        const line = { color: paint(tone), width: 3 }
        return (
          <Appear key={`${edge.from} ${edge.to}`} x={x} y={y}>
            <g className="tx-edge" data-in-cycle={edge.inCycle || undefined} data-closes={edge.closes || undefined}>
              <title>{edge.says.join('; ')}</title>
              <g transform={`scale(${sideOf(edge.from) === 0 ? 1 : -1} 1)`}>
                <Stroke {...line} d={`M${-width / 2},0h${width}`} dash={isAborted && edge.inCycle && '1 8'} />
                <Stroke {...line} d={`M${width / 2 - 9},-7l9,7 -9,7`} />
              </g>
              <Label {...words} text={reason} y={-19} />
              {isTall && <Label {...words} text={order} y={20} />}
            </g>
          </Appear>
        )
      })}
    </g>
  )
}
