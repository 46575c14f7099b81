import {
  arcOver,
  Arrow,
  type Box,
  Card,
  DiagramStage,
  Indoors,
  Label,
  Plate,
  type Point,
  type Room,
  StagePart,
  useShows,
} from '../../../../../ui/index.ts'
import type { DatabaseView } from '../../../view-model/view-types.ts'
import { paint } from '../../marks.tsx'
import { type Step, wordingsOf } from '../entries.ts'
import type { DatabaseProps } from '../props.ts'
import { colorOf, toneOf } from '../room-layout.ts'
import { nameIn } from '../speech.ts'
import { accessesOf, type Conflict, conflictsOf } from './conflicts.ts'

/** The width of an arrow's line. */
const ARROW = 3.5

const least = (narrow: boolean) => (narrow ? { width: 350, height: 390 } : { width: 800, height: 280 })

/** The boxes of the schedule and the graph. */
function boxesIn({ width, height, narrow }: Room, hasGraph: boolean): [Box, Box] {
  const edge = narrow ? 6 : 18
  const all = { x: edge, y: edge, width: width - 2 * edge, height: height - 2 * edge }
  if (narrow)
    return [
      { ...all, height: all.height - (hasGraph ? 176 : 0) },
      { ...all, y: height - edge - 170, height: 170 },
    ]
  const wide = all.width * (hasGraph ? 0.56 : 0.7)
  return [
    { ...all, x: hasGraph ? edge : (width - wide) / 2, width: wide },
    { ...all, x: wide + 2 * edge, width: all.width - wide - edge },
  ]
}

/** The reads and writes in a column for each session, their conflicts, and the precedence graph. */
export function Precedence(props: DatabaseProps) {
  const { database } = props
  const steps = accessesOf(database)
  const sessions = [...new Set(steps.map(({ session }) => session))].toSorted()
  const shown = { database, sessions, conflicts: conflictsOf(steps) }
  const hasGraph = useShows('graph')
  return (
    <DiagramStage of={props} label="The schedule and its conflicts" className="tx-stage" least={least}>
      {(room) => {
        const [schedule, graph] = boxesIn(room, hasGraph)
        const size = room.narrow ? 15 : Math.min(24, room.width / 50)
        return (
          <>
            <Indoors {...room} floor={room.height - 34} panels={0} />
            <Schedule {...shown} {...{ steps, size }} box={schedule} />
            <StagePart name="graph">
              <Graph {...shown} size={size} box={graph} />
            </StagePart>
          </>
        )
      }}
    </DiagramStage>
  )
}

interface PanelProps {
  database: DatabaseView
  sessions: readonly string[]
  conflicts: readonly Conflict[]
  box: Box
  /** The size of the type. */
  size: number
}

function Schedule({ database, sessions, conflicts, steps, box, size }: PanelProps & { steps: readonly Step[] }) {
  const axis = box.x + size * 1.6
  const head = box.y + size * 1.3
  const top = box.y + size * 2.4
  const bottom = box.y + box.height - 10
  const across = (box.width - size * 2.4) / sessions.length
  const down = (bottom - top) / steps.length
  const width = Math.min(size * 8, across * 0.68)
  const height = Math.min(size * 2.1, down - 3)
  const xOf = (session: string) => box.x + size * 2.4 + (sessions.indexOf(session) + 0.5) * across
  const at = (step: Step, side = 0): Point => ({
    x: xOf(step.session) + side * (width / 2 + 4),
    y: top + (steps.indexOf(step) + 0.5) * down,
  })
  const said = steps.map((step) => `${nameIn(database, step.session)}: ${wordingsOf(step)[0]}`)
  return (
    <g role="img" aria-label={`Schedule. ${said.join('; ')}`}>
      <Card {...box} rx={14} />
      <Label text="time" x={axis} y={head} size={size * 0.75} color={paint('dim')} />
      <Arrow from={{ x: axis, y: top }} to={{ x: axis, y: bottom - 4 }} color={paint('line-strong')} width={ARROW} />
      {sessions.map((id) => (
        <g key={id} transform={`translate(${xOf(id)} 0)`}>
          <Label text={nameIn(database, id)} y={head} size={size * 1.1} weight={700} color={colorOf(id)} />
          <path d={`M0 ${top}V${bottom}`} stroke={paint(`${toneOf(id)}-soft`)} strokeWidth={5} />
        </g>
      ))}
      {steps.map((step) => {
        const tone = toneOf(step.session)
        const [full = ''] = wordingsOf(step)
        const text = sessions.length > 2 ? full.replace(/ = .*/, '') : full
        const look = { rx: height / 2, fill: paint(`${tone}-soft`), stroke: paint(tone), strokeWidth: 1.5, weight: 600 }
        return <Plate key={step.number} {...at(step)} {...{ width, height, text, size }} {...look} />
      })}
      <StagePart name="arrows">
        {conflicts.map(({ from, to }) => {
          const way = Math.sign(xOf(to.session) - xOf(from.session))
          const ends = { from: at(from, way), to: at(to, -way) }
          return <Arrow key={`${from.number} ${to.number}`} {...ends} color={colorOf(from.session)} width={ARROW} />
        })}
      </StagePart>
    </g>
  )
}

/** Arrows to the right arch above the nodes, and arrows to the left below them. */
function Graph({ database, sessions, conflicts, box, size }: PanelProps) {
  const x = box.x + box.width / 2
  const y = box.y + box.height / 2
  const r = size * 1.75
  const xOf = (id: string) => box.x + ((sessions.indexOf(id) + 0.5) * box.width) / sessions.length
  const edges = sessions.flatMap((from) =>
    sessions.flatMap((to) => {
      const rows = conflicts.flatMap((one) => (one.from.session === from && one.to.session === to ? one.row : []))
      return rows.length === 0 ? [] : { from, to, rows: [...new Set(rows)].join(' and ') }
    }),
  )
  const order = database.graph.order?.map((id) => nameIn(database, id.slice(0, 2))).join(', then ')
  const verdict = order ? `✓ No cycle: ${order}` : '⚠\uFE0E A cycle: no order of turns fits'
  const foot = { x, y: box.y + box.height - size * 1.3, width: box.width - 16 }
  const said = edges.map(({ from, to }) => `${nameIn(database, from)} before ${nameIn(database, to)}`)
  return (
    <g role="img" aria-label={`Precedence graph. ${said.join('; ')}. ${verdict}`}>
      <Card {...box} rx={14} />
      <Label text="Precedence graph" {...{ x, size }} y={box.y + size * 1.3} weight={700} />
      {edges.map(({ from, to, rows }) => {
        const way = Math.sign(xOf(to) - xOf(from))
        const middle = (xOf(from) + xOf(to)) / 2
        const color = colorOf(from)
        const level = y - way * r * 0.75
        const rise = way * Math.min(box.height - 150, Math.abs(xOf(to) - middle) * 0.7)
        const end = (id: string, side: number) => ({ x: xOf(id) + side * r * 0.85, y: level })
        const words = { x: middle, y: level - rise / 2 - way * size * 0.85, size: size * 0.9 }
        return (
          <g key={from + to}>
            <Arrow route={arcOver(end(from, way), end(to, -way), rise / 2)} color={color} width={ARROW} />
            <Label text={`on ${rows}`} {...words} weight={640} color={color} />
          </g>
        )
      })}
      {sessions.map((id) => (
        <g key={id} transform={`translate(${xOf(id)} ${y})`}>
          <circle r={r} fill={colorOf(id)} />
          <Label text={nameIn(database, id)} size={size * 1.1} weight={700} color={paint('on-strong')} />
        </g>
      ))}
      <Label text={verdict} {...foot} size={size} weight={700} color={paint(order ? 'green' : 'warn')} />
    </g>
  )
}
