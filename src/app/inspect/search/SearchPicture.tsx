import type { ReactNode } from 'react'
import type { SearchGraph, SearchProgress, SearchResult } from '../../../search/types.ts'
import { NUMBERS } from '../../../ui/numbers.ts'
import { textWidth } from '../../../ui/stage/text/measure.ts'
import type { Size } from '../../../ui/use-size.ts'
import { Drawing } from '../../frame/tools/Drawing.tsx'
import { DepthAxis } from './DepthAxis.tsx'
import { cloudOf, planeOf } from './layout.ts'
import { cloudBreadth, StateCloud } from './StateCloud.tsx'
import { graphGap, isFault, StateGraph } from './StateGraph.tsx'
import { counted } from '../words.ts'
import './picture.css'

interface Props {
  progress: SearchProgress
  graph: SearchGraph | null
  result: SearchResult | null
  isBusy?: boolean
  chosen?: number | null
  onChoose?: ((state: number | null) => void) | undefined
}

/** The states by the number of steps that lead to them: as a graph if they are few, and else as blocks of dots. */
export function SearchPicture(props: Props) {
  const { progress, result } = props
  const label = `${counted(progress.states, 'state')}. After 0, 1, 2 and more steps: ${progress.byDepth.join(', ')}`
  return (
    <div className="search-picture" data-verdict={result?.verdict.type} aria-busy={props.isBusy}>
      <Drawing label={label}>{(room) => <Marks {...props} room={room} />}</Drawing>
    </div>
  )
}

/** The height of the count and the key above the states. */
const HEAD = 44

function Marks({ progress, graph, result, chosen = null, onChoose, room }: Props & { room: Size }) {
  const { byDepth, states, waiting } = progress
  const plane = planeOf({ ...room, height: room.height - HEAD }, byDepth.length)
  const cloud = cloudOf(byDepth, plane)
  const graphBreadth = (count: number) => (count - 1) * graphGap(count, byDepth, plane) + 20
  const verdict = result?.verdict
  const found = verdict && 'trace' in verdict ? { steps: verdict.trace.steps.length, ending: verdict.type } : null
  const keys: KeyItem[] =
    graph === null
      ? [
          {
            text: `= ${cloud.unit > 1 ? 'up to ' : ''}${counted(cloud.unit, 'state')}`,
            mark: <circle className="state" r={4} />,
          },
          waiting > 0 && { text: 'not followed yet', mark: <circle className="state" data-waiting="" r={4} /> },
        ]
      : [
          { text: 'a step', mark: <path className="state-edge" d="M-12,0H6" /> },
          graph.edges.some(isFault) && {
            text: 'a fault',
            mark: <path className="state-edge" data-fault="" d="M-12,0H6" />,
          },
          graph.states.some(({ mark }) => mark === 'end') && {
            text: 'nothing left to do',
            mark: <circle className="state" data-mark="end" r={5} />,
          },
        ]
  return (
    <>
      <text y={26}>
        <tspan className="big tabular">{NUMBERS.format(states)}</tspan>
        <tspan className="note" dx={7}>
          {states === 1 ? 'state' : 'states'}
        </tspan>
      </text>
      <Key items={keys} right={room.width} isStacked={room.width < 560} />
      <g transform={`translate(0,${HEAD})`}>
        <DepthAxis
          {...{ byDepth, plane }}
          breadthOf={(count) => (graph === null ? cloudBreadth(count, cloud) : graphBreadth(count))}
        />
        {graph === null ? (
          <StateCloud {...{ progress, plane, cloud, found }} />
        ) : (
          <StateGraph {...{ graph, plane, byDepth, chosen, onChoose }} ending={found?.ending ?? null} />
        )}
      </g>
    </>
  )
}

type KeyItem = { text: string; mark: ReactNode } | false

function Key({ items, right, isStacked }: { items: readonly KeyItem[]; right: number; isStacked: boolean }) {
  const shown = items.filter((item) => item !== false)
  const widths = shown.map(({ text }) => textWidth(text, 14, 400) + 44)
  const xOf = (i: number) => right + 30 - (isStacked ? Math.max(...widths) : widths.slice(i).reduce((a, b) => a + b))
  return (
    <g className="search-key" aria-hidden="true">
      {shown.map(({ text, mark }, i) => (
        <g key={text} transform={`translate(${xOf(i)},${isStacked ? 8 + 18 * i : 20})`}>
          {mark}
          <text className="note" x={13} dy="0.35em">
            {text}
          </text>
        </g>
      ))}
    </g>
  )
}
