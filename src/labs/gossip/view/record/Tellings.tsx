import { range } from 'd3'
import {
  type Box,
  clamp,
  flow,
  Label,
  StagePart,
  Stroke,
  textWidth,
  useInputs,
  useShows,
} from '../../../../ui/index.ts'
import type { GossipView, RecordView, RoundCount } from '../../view-model/view-types.ts'
import { colourOf, newestColour } from '../colours.ts'
import { serverOf } from '../describe.ts'
import type { PartProps } from '../picture-props.ts'
import { inStep } from '../theory.ts'
import { type Axis, axisOf, xOfColumn, xOfLearner } from './axis.ts'
import { Curve } from './Curve.tsx'
import { Heal, untilHeal } from './Heal.tsx'
import { type NumberRow, Numbers, SpokenNumbers } from './Numbers.tsx'
import { LEAST_ROW, rowsOf, Tree } from './Tree.tsx'

const LINE = 19
const INDENT = 58
const DASHES = ['6 5', '1 5', '10 4 1 4']

type Props = PartProps & { record: RecordView; box: Box }

/**
 * Chooses between the tree of who told whom and a comparison with earlier or rival news. Large clusters have no tree. A
 * story shows both the tree and the comparison if its panel is tall enough.
 */
export function contentOf({ view, layout, picture, record, box, guide }: Props) {
  const fitsOneChart = box.height < 320 || guide !== 'beats'
  const loser = picture === 'rounds' || record.hasOtherSettings ? null : record.loser
  const isCompared = loser !== null || picture === 'rounds' || (fitsOneChart && record.hasOtherSettings)
  const hasTree = layout.isGroup && box.height > 190 && !isCompared
  const showsAllEarlierNews =
    picture === 'rounds' || (record.hasOtherSettings && guide !== 'beats' && box.height >= 320)
  const earlier = (loser ? [{ ...loser, known: loser.held }] : record.earlier)
    .filter(({ known }) => known.length > 0)
    .slice(0, showsAllEarlierNews ? undefined : hasTree && fitsOneChart ? 0 : 1)
    .map((one, i) => ({ ...one, color: `var(${colourOf(view, one.id)})`, dash: DASHES[i] ?? '' }))
  return { hasTree, loser, earlier }
}

/** Chooses the rows and keys that fit the panel, and places them. */
function planOf(props: Props, showsCalls: boolean, sharedColumns: number) {
  const { view, layout, record, box, guide } = props
  const { hasTree, loser, earlier } = contentOf(props)
  const isTiny = box.height < 120
  const isLow = box.height < 320
  const all = view.servers.length
  const indent = isTiny ? 46 : INDENT
  const plot = { x: box.x + indent, width: box.width - indent }
  const expected = sharedColumns || clamp(inStep(all, view.rumours[0]?.pace?.fanout ?? 2).length, 4, hasTree ? 6 : 11)
  const axis = axisOf(record, Math.max(expected, ...earlier.map(({ known }) => known.length)), plot)
  const columns = [...record.rounds, ...record.late]
  const [known, ...calls] = countRows(columns, record.pace)
  const before = earlier.slice(0, props.picture === 'rounds' ? undefined : 1).map(({ known: counts, color }) => ({
    title: loser ? 'rival' : 'before',
    cells: counts.slice(0, loser ? undefined : axis.early).map(String),
    color,
  }))
  // A race or a comparison is about who knows, so it leaves out the calls.
  const omitsCalls = before.length > 0 && (loser !== null || (layout.isGroup && guide !== 'beats'))
  const rows = isTiny ? [known] : [known, ...before, ...(omitsCalls || !showsCalls ? [] : calls)]
  const entries = [
    ...(earlier.length > 0 ? [{ name: record.name, color: 'currentColor', dash: '' }, ...earlier] : []),
    ...(hasTree && record.learners.some((one) => one.byAntiEntropy) ? [antiEntropyKey(box.width > 400 && !isLow)] : []),
  ]
  const keys = flow(isTiny ? [] : entries, ({ name }) => textWidth(name, 14, 600) + 25, box.width, 14)
  const top = box.y + LINE + 4
  const bottom = box.y + box.height - LINE * ((keys.at(-1)?.line ?? -1) + 1)
  const foot = bottom - LINE * rows.length - 4
  const branches = hasTree ? Math.max(all * 0.54, rowsOf(nodesOf(view, record, axis), axis.pitch)) : 0
  const belowTree = omitsCalls ? 0 : curveHeight(foot - top - 6, branches, isLow ? 15 : 18)
  const tall = hasTree ? belowTree : foot - top - (isTiny ? 0 : 10)
  return { isTiny, hasTree, loser, earlier, plot, axis, columns, rows, keys, top, bottom, foot, tall }
}

/** The curve takes the room that the tree's rows leave. The rows shrink first. A curve that is still too flat is left out. */
function curveHeight(room: number, rows: number, leastRow: number): number {
  // The names would not fit anyway, and dots need little room.
  if (room < rows * LEAST_ROW) return room * 0.4
  const height = Math.max(Math.min(180, room - rows * 18), Math.min(100, room - rows * leastRow))
  return height < 2 * leastRow ? 0 : height
}

/** The tree, the curve and the counts of the newest news, on one axis. */
export function Tellings(props: Props) {
  const { view, layout, pointed, box } = props
  const { record, healedIn } = untilHeal(props)
  const sharedColumns = useInputs((inputs) => Number(inputs['columns'] ?? 0))
  const plan = planOf({ ...props, record }, useShows('waste'), sharedColumns)
  const { isTiny, hasTree, loser, earlier, plot, axis, columns, rows, keys, top, bottom, foot, tall } = plan
  const all = columns.map(({ of }) => of)
  const most = Math.max(...all, ...earlier.flatMap(({ known }) => known))
  const head = { ...headRow(record, range(axis.early)), y: box.y + LINE / 2 }
  const lines = [head, ...rows.map((row, i) => ({ ...row, y: foot + 4 + LINE * (i + 0.5) }))]
  const ceiling = foot - (tall * (all[0] ?? 0)) / most
  const tree = { ...plot, y: top, height: foot - tall - top - 6 }
  const total = layout.isCanvas ? 'all' : `${all[0] === view.rumours[0]?.of ? 'all' : 'of'} ${all[0]}`
  return (
    <g style={{ color: `var(${newestColour(view)})` }}>
      <Columns {...{ record, axis }} box={{ ...box, height: bottom - box.y }} />
      {healedIn !== null && <Heal x={xOfColumn(axis, healedIn + 0.5)} {...{ top, foot, isTiny }} />}
      {hasTree && <Tree nodes={nodesOf(view, record, axis)} pitch={axis.pitch} pointed={pointed} box={tree} />}
      <StagePart name="curve">
        {tall > 0 && (
          <Curve
            known={columns.map((one) => one.known)}
            {...{ all, most, earlier, axis }}
            isRace={loser !== null}
            box={{ ...plot, y: foot - tall, height: tall }}
          />
        )}
        {tall > 0 && !isTiny && (
          <Label text={total} className="note" anchor="start" x={box.x} y={ceiling + 2} size={14} />
        )}
      </StagePart>
      <Numbers rows={lines} axis={axis} left={box.x} last={columns.length - 1} />
      {keys.map(({ entry, x, line }) => (
        <Key key={entry.name} {...entry} x={box.x + x} y={bottom + LINE * (line + 0.6)} width={box.width} />
      ))}
    </g>
  )
}

const Key = ({ name, color, dash, x, y, width }: Record<'name' | 'color' | 'dash', string> & Omit<Box, 'height'>) => (
  <g data-key={name} transform={`translate(${x} ${y})`}>
    <Stroke d="M1 0h18" color={color} width={2.2} dash={dash} />
    <Label text={name} anchor="start" x={25} width={width - 25} size={14} color={color} weight={600} />
  </g>
)

export function SpokenTellings({ view: { record } }: { view: GossipView }) {
  if (record === null) return null
  const columns = [...record.rounds, ...record.late]
  const rounds = columns.map(({ round }) => round)
  return <SpokenNumbers rows={[headRow(record, rounds), ...countRows(columns, record.pace)]} />
}

const antiEntropyKey = (isRoomy: boolean) => ({
  name: isRoomy ? 'anti-entropy: two servers compare all they know' : 'anti-entropy',
  color: 'var(--ok)',
  dash: '3 5',
})

const nodesOf = (view: GossipView, record: RecordView, axis: Axis) =>
  record.learners.map((one, i, all) => ({
    ...one,
    x: xOfLearner(axis, record, one),
    hasForgotten: !serverOf(view, one.id)?.knows || all.findLastIndex(({ id }) => id === one.id) > i,
  }))

const headRow = ({ inRounds, interval, round, doneIn }: RecordView, rounds: readonly number[]): NumberRow => ({
  title: inRounds ? 'round' : 'time',
  cells: rounds.map((i) =>
    inRounds || i === 0
      ? `${i}`
      : i === round && doneIn === null
        ? 'now'
        : `${Number(((i * interval) / 1e6).toFixed(3))} s`,
  ),
  color: 'var(--ink)',
})

/** The rows count messages that carry the news. Those are not the calls if a pull can find nothing, or if pings carry it too. */
function countRows(
  columns: readonly RoundCount[],
  { mode, inStep: isInStep }: RecordView['pace'],
): [NumberRow, ...NumberRow[]] {
  const areCalls = mode === 'push' || (mode === 'memberlist' && isInStep)
  const totals = columns.map(({ of }) => `${of}`)
  const callsIn = ({ useful, repeated, lost }: RoundCount) => useful + repeated + lost
  const row = (title: string, color: string, count: (one: RoundCount) => number): NumberRow => ({
    title,
    color,
    cells: columns.map((one) => (callsIn(one) > 0 ? `${count(one)}` : '')),
  })
  return [
    { title: 'know', color: 'currentColor', isBold: true, cells: columns.map(({ known }) => `${known}`) },
    ...(new Set(totals).size > 1 ? [{ title: 'of', color: 'var(--dim)', cells: totals }] : []),
    row(areCalls ? 'calls' : 'copies', 'var(--ink)', callsIn),
    {
      ...row('wasted', 'var(--ink)', ({ repeated }) => repeated),
      shares: columns.map((one) => (callsIn(one) > 0 ? one.repeated / callsIn(one) : null)),
    },
    ...(columns.some(({ lost }) => lost > 0) ? [row('lost', 'var(--gossip-lost)', ({ lost }) => lost)] : []),
  ]
}

/** Marks the present round, and the break before those who learned the news later. */
function Columns({ record, axis, box }: { record: RecordView; axis: Axis; box: Box }) {
  const { rounds, late, round, inRounds } = record
  const present = inRounds ? [...rounds, ...late].findIndex((one) => one.round === round) : -1
  const { pitch } = axis
  const column = { x: xOfColumn(axis, present) - pitch / 2, y: box.y - 2, width: pitch, height: box.height + 3 }
  const x = (xOfColumn(axis, axis.early - 1) + xOfColumn(axis, axis.early)) / 2
  const zigzag = `M${x - 2} ${box.y}${'l4 6l-4 6'.repeat(box.height / 12)}`
  return (
    <>
      {present >= 0 && <rect className="gossip-present" {...column} rx={8} />}
      {late.length > 0 && <path d={zigzag} fill="none" stroke="var(--gossip-unlit)" strokeWidth={1.5} />}
      {late.length > 0 && box.x + box.width - x > 32 && (
        <Label text="later" anchor="start" x={x + 9} y={box.y + LINE / 2} size={13} weight={500} />
      )}
    </>
  )
}
