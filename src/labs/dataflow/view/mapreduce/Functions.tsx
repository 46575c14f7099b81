import { greatest, group } from 'd3'
import {
  type Box,
  Card,
  column,
  curved,
  Indoors,
  inset,
  Label,
  type LabProps,
  middleOf,
  pathOf,
  type Room,
  row,
  Scene,
  useShows,
} from '../../../../ui/index.ts'
import { mapLines } from '../../protocol/batch/functions.ts'
import type { FlowView, Pair } from '../../view-model/view-types.ts'
import { least } from '../parts/layout.ts'
import { MapReduceStage } from './MapReduceStage.tsx'

const EMITS = { count: 'word, 1', length: 'len(word), 1', line: 'word, n' }
const LINES = 4
const WORDS = 3
const KEYS = 6
const FOLLOWED = 'var(--green)'

/** A function's code, above one row for each call of it. */
function panelOf(box: Box, calls: number, narrow: boolean) {
  const code = { ...box, height: narrow ? 46 : 72 }
  const body = { ...box, y: box.y + code.height + 5, height: box.height - code.height - 10 }
  return { box, code, rows: column(body, calls), size: narrow ? 14 : box.width > 540 ? 19 : 15 }
}
type Panel = ReturnType<typeof panelOf>

function layout({ width, height, narrow }: Room) {
  const all = inset({ x: 0, y: 0, width, height }, narrow ? 8 : 16)
  const map = narrow ? { ...all, height: all.height * 0.46 } : { ...all, width: all.width * 0.5 }
  const reduce = narrow
    ? { ...all, y: all.y + all.height * 0.49, height: all.height * 0.51 }
    : { ...all, x: all.x + all.width * 0.64, width: all.width * 0.36 }
  return { spots: new Map(), map: panelOf(map, LINES, narrow), reduce: panelOf(reduce, KEYS, narrow) }
}

/** The pairs of each map. A worker stores them by reducer, and here they follow the words. */
const outputsOf = (view: FlowView): Pair[][] =>
  view.tasks
    .filter(({ stage }) => stage === 'map')
    .map(({ pairs, part }) => {
      const keys = mapLines(view, { words: [view.blocks[part]?.words ?? []] }).map(([key]) => key)
      return pairs.toSorted((a, b) => keys.indexOf(a.word) - keys.indexOf(b.word))
    })

/** The programmer's view of a job: each call of map and of reduce. A text that does not fit gets the usual picture. */
export function Functions(props: LabProps<FlowView>) {
  const { blocks, tallies, map, reduce, finished } = props.view
  const hasProgram = useShows('program') || props.view.job !== null
  const hasGroups = useShows('groups')
  const hasResults = useShows('results')
  const fits = blocks.length <= LINES && tallies.length <= KEYS && blocks.every(({ words }) => words.length <= WORDS)
  if (!fits) return <MapReduceStage {...props} />
  const outputs = outputsOf(props.view)
  const groups = [...group(outputs.flat(), ({ word }) => word)].toSorted(([a], [b]) => a.localeCompare(b))
  const [commonest = ''] = greatest(groups, ([, pairs]) => pairs.length) ?? []
  const followed = map === 'length' ? `${blocks[0]?.words[0]?.length}` : commonest
  const keys = groups.map(([key]) => key)
  return (
    <Scene
      {...props}
      {...{ layout, least }}
      label="The calls of map and reduce"
      message={() => null}
      under={(_, room) => <Indoors {...room} floor={room.height - 30} panels={0} />}
    >
      {(laid, { narrow }) => (
        <>
          {!narrow && hasGroups && <Shuffle from={laid.map} to={laid.reduce} {...{ outputs, keys, followed }} />}
          <Code
            panel={laid.map}
            head="map(n, line): for each word,"
            body={`emit(${hasProgram ? EMITS[map] : '?, ?'})`}
          />
          {[...blocks.entries()].map(([i, { text }]) => (
            <MapCall
              key={i}
              box={laid.map.rows[i] as Box}
              text={`${i + 1}\u2002${text}`}
              pairs={outputs[i] ?? []}
              size={laid.map.size}
              followed={followed}
            />
          ))}
          <Code panel={laid.reduce} head="reduce(key, values):" body={`return ${hasProgram ? reduce : '?'}(values)`} />
          {hasGroups &&
            groups.map(([key, pairs], i) => (
              <ReduceCall
                key={key}
                box={laid.reduce.rows[i] as Box}
                pairs={pairs}
                size={laid.reduce.size + 1}
                followed={followed}
                result={finished && hasResults ? tallies.find(({ word }) => word === key)?.count : undefined}
              />
            ))}
        </>
      )}
    </Scene>
  )
}

function Code({ panel: { box, code, size }, head, body }: { panel: Panel; head: string; body: string }) {
  const line = { className: 'mono', anchor: 'start', size } as const
  return (
    <>
      <Card {...box} rx={8} />
      <rect className="df-board" {...code} rx={8} />
      <Label {...line} text={head} x={code.x + 14} y={code.y + code.height * 0.3} color="#f4f7f2" />
      <Label {...line} text={body} x={code.x + 38} y={code.y + code.height * 0.69} color="#ffd970" weight={700} />
    </>
  )
}

interface CallProps {
  box: Box
  pairs: readonly Pair[]
  size: number
  /** The key that stands out. */
  followed: string
}

function Pill({ box, text, size, isFollowed }: { box: Box; text: string; size: number; isFollowed: boolean }) {
  return (
    <>
      <rect {...box} rx={box.height / 2} fill={isFollowed ? FOLLOWED : 'var(--blue-soft)'} />
      <Label
        {...{ text, size }}
        {...middleOf(box)}
        width={box.width - 2}
        weight={600}
        color={isFollowed ? 'var(--on-strong)' : undefined}
      />
    </>
  )
}

function MapCall({ box, text, pairs, size, followed }: CallProps & { text: string }) {
  const { y } = middleOf(box)
  const height = Math.min(42, box.height - 5)
  const cells = row({ x: box.x + box.width * 0.42, y: y - height / 2, width: box.width * 0.57, height }, WORDS)
  return (
    <>
      <Label {...{ text, y, size }} x={box.x + size / 2} anchor="start" width={box.width * 0.4} />
      {[...cells.entries()].map(([i, cell]) => {
        const pair = pairs[i]
        const place = inset(cell, size > 15 ? 4 : 1, 0)
        if (pair === undefined)
          return pairs.length === 0 && <rect key={i} className="df-empty" {...place} rx={height / 2} />
        return (
          <Pill
            key={i}
            box={place}
            text={`${pair.word}, ${pair.count}`}
            size={size}
            isFollowed={pair.word === followed}
          />
        )
      })}
    </>
  )
}

function ReduceCall({ box, pairs, result, size, followed }: CallProps & { result: number | undefined }) {
  const { word } = pairs[0] as Pair
  const { y } = middleOf(box)
  const isFollowed = word === followed
  const line = { y, anchor: 'start', size, weight: 700, color: isFollowed ? FOLLOWED : undefined } as const
  const side = Math.min(36, box.height - 4, (box.width * 0.54) / pairs.length - 3)
  return (
    <g data-word={word}>
      <Label {...line} text={word} x={box.x + 14} width={box.width * 0.22} />
      {[...pairs.entries()].map(([i, { count }]) => (
        <Pill
          key={i}
          box={{ x: box.x + box.width * 0.27 + i * (side + 3), y: y - side / 2, width: side, height: side }}
          text={`${count}`}
          {...{ size, isFollowed }}
        />
      ))}
      {result !== undefined && <Label {...line} text={`→ ${result}`} x={box.x + box.width * 0.84} />}
    </g>
  )
}

function Shuffle({
  from,
  to,
  outputs,
  keys,
  followed,
}: {
  followed: string
  from: Panel
  to: Panel
  outputs: readonly (readonly Pair[])[]
  keys: readonly string[]
}) {
  const left = from.box.x + from.box.width
  const right = to.box.x
  return (
    <>
      <Label
        text={'shuffle:\ngroup by key'}
        lines={2}
        x={(left + right) / 2}
        y={middleOf(from.code).y}
        width={right - left - 10}
        size={17}
        weight={640}
      />
      {[...outputs.entries()].flatMap(([line, pairs]) =>
        [...pairs.entries()].map(([i, { word }]) => {
          const start = { x: left, y: middleOf(from.rows[line] as Box).y + (i - 1) * 8 }
          const end = { x: right, y: middleOf(to.rows[keys.indexOf(word)] as Box).y }
          return (
            <path
              key={`${line} ${i}`}
              className="df-way"
              d={pathOf(curved(start, end))}
              {...(word === followed
                ? { stroke: FOLLOWED, style: { opacity: 0.9 } }
                : { stroke: 'var(--blue)', style: { strokeWidth: 2 } })}
            />
          )
        }),
      )}
    </>
  )
}
