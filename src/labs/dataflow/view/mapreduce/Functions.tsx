import { greatest, group } from 'd3'
import {
  type Box,
  Card,
  column,
  curved,
  DiagramStage,
  Indoors,
  inset,
  Label,
  type LabProps,
  middleOf,
  pathOf,
  Plate,
  type Room,
  row,
  Stroke,
  useShows,
} from '../../../../ui/index.ts'
import { mapLines } from '../../protocol/batch/functions.ts'
import type { FlowView, Pair } from '../../view-model/view-types.ts'
import { least } from '../parts/layout.ts'
import { MapReduceStage } from './MapReduceStage.tsx'
import { BRIGHT_CHALK, CHALK } from '../parts/marks.tsx'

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

function panelsIn({ width, height, narrow }: Room) {
  const all = inset({ x: 0, y: 0, width, height }, narrow ? 8 : 16)
  const map = narrow ? { ...all, height: all.height * 0.46 } : { ...all, width: all.width * 0.5 }
  const reduce = narrow
    ? { ...all, y: all.y + all.height * 0.49, height: all.height * 0.51 }
    : { ...all, x: all.x + all.width * 0.64, width: all.width * 0.36 }
  return { map: panelOf(map, LINES, narrow), reduce: panelOf(reduce, KEYS, narrow) }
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
  const resultOf = (key: string) =>
    finished && hasResults ? tallies.find(({ word }) => word === key)?.count : undefined
  return (
    <DiagramStage of={props} label="The calls of map and reduce" least={least}>
      {(room) => {
        const { map: from, reduce: to } = panelsIn(room)
        return (
          <>
            <Indoors {...room} floor={room.height - 30} panels={0} />
            {!room.narrow && hasGroups && <Shuffle {...{ from, to, outputs, keys, followed }} />}
            <Code panel={from} head="map(n, line): for each word," body={`emit(${hasProgram ? EMITS[map] : '?, ?'})`} />
            {[...blocks.entries()].map(([i, { text }]) => (
              <MapCall key={i} panel={from} index={i} text={text} pairs={outputs[i] ?? []} followed={followed} />
            ))}
            <Code panel={to} head="reduce(key, values):" body={`return ${hasProgram ? reduce : '?'}(values)`} />
            {hasGroups &&
              groups.map(([key, pairs], index) => (
                <ReduceCall key={key} panel={to} {...{ index, pairs, followed }} result={resultOf(key)} />
              ))}
          </>
        )
      }}
    </DiagramStage>
  )
}

function Code({ panel: { box, code, size }, head, body }: { panel: Panel; head: string; body: string }) {
  const line = { className: 'mono', anchor: 'start', size } as const
  return (
    <>
      <Card {...box} rx={8} />
      <rect className="df-board" {...code} rx={8} />
      <Label {...line} text={head} x={code.x + 14} y={code.y + code.height * 0.3} color={CHALK} />
      <Label {...line} text={body} x={code.x + 38} y={code.y + code.height * 0.69} color={BRIGHT_CHALK} weight={700} />
    </>
  )
}

interface CallProps {
  panel: Panel
  /** Its row. */
  index: number
  pairs: readonly Pair[]
  /** The key that stands out. */
  followed: string
}

function Pill({ isFollowed, ...plate }: { box: Box; text: string; size: number; isFollowed: boolean }) {
  const look = isFollowed ? { fill: FOLLOWED, color: 'var(--on-strong)' } : { fill: 'var(--blue-soft)' }
  return <Plate {...plate} {...look} rx={plate.box.height / 2} weight={600} />
}

function MapCall({ panel: { rows, size }, index, text, pairs, followed }: CallProps & { text: string }) {
  const box = rows[index] as Box
  const { y } = middleOf(box)
  const height = Math.min(42, box.height - 5)
  const area = { x: box.x + box.width * 0.42, y: y - height / 2, width: box.width * 0.57, height }
  const cells = row(area, WORDS).map((cell) => inset(cell, size > 15 ? 4 : 1, 0))
  return (
    <>
      <Label
        text={`${index + 1}\u2002${text}`}
        {...{ y, size }}
        x={box.x + size / 2}
        anchor="start"
        width={box.width * 0.4}
      />
      {cells.map((cell, i) => {
        const { word, count } = pairs[i] ?? {}
        if (word === undefined)
          return pairs.length === 0 && <rect key={cell.x} className="df-empty" {...cell} rx={height / 2} />
        return <Pill key={cell.x} box={cell} text={`${word}, ${count}`} size={size} isFollowed={word === followed} />
      })}
    </>
  )
}

function ReduceCall({ panel, index, pairs, result, followed }: CallProps & { result: number | undefined }) {
  const box = panel.rows[index] as Box
  const size = panel.size + 1
  const { word } = pairs[0] as Pair
  const { y } = middleOf(box)
  const isFollowed = word === followed
  const line = { y, anchor: 'start', size, weight: 700, color: isFollowed ? FOLLOWED : undefined } as const
  const side = Math.min(36, box.height - 4, (box.width * 0.54) / pairs.length - 3)
  const cellOf = (i: number) => ({
    x: box.x + box.width * 0.27 + i * (side + 3),
    y: y - side / 2,
    width: side,
    height: side,
  })
  return (
    <g data-word={word}>
      <Label {...line} text={word} x={box.x + 14} width={box.width * 0.22} />
      {[...pairs.entries()].map(([i, { count }]) => (
        <Pill key={i} box={cellOf(i)} text={`${count}`} {...{ size, isFollowed }} />
      ))}
      {result !== undefined && <Label {...line} text={`→ ${result}`} x={box.x + box.width * 0.84} />}
    </g>
  )
}

type ShuffleProps = { from: Panel; to: Panel; outputs: readonly Pair[][]; keys: readonly string[]; followed: string }

function Shuffle({ from, to, outputs, keys, followed }: ShuffleProps) {
  const left = from.box.x + from.box.width
  const right = to.box.x
  const gap = { ...from.code, x: left + 5, width: right - left - 10 }
  return (
    <>
      <Label text={'shuffle:\ngroup by key'} lines={2} box={gap} size={17} weight={640} />
      {[...outputs.entries()].flatMap(([line, pairs]) =>
        [...pairs.entries()].map(([i, { word }]) => {
          const start = { x: left, y: middleOf(from.rows[line] as Box).y + (i - 1) * 8 }
          const end = { x: right, y: middleOf(to.rows[keys.indexOf(word)] as Box).y }
          const look =
            word === followed ? { color: FOLLOWED, width: 7, opacity: 0.9 } : { color: 'var(--blue)', opacity: 0.4 }
          return <Stroke key={`${line} ${i}`} d={pathOf(curved(start, end))} {...look} />
        }),
      )}
    </>
  )
}
