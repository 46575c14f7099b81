import { sum } from 'd3'
import type { ReactNode } from 'react'
import { Card, Label, Mark, Marks, type Point, textWidth } from '../../../../ui/index.ts'
import { paint, Play } from '../marks.tsx'
import { shownEdges } from './Arrows.tsx'
import { entriesOf, type Entry, heightOf, plainEntriesOf, type Step, stepsOf } from './entries.ts'
import type { DatabaseProps, PartProps } from './props.ts'
import { type RoomLayout, sideOf, toneOf } from './room-layout.ts'
import { runNext } from '../../view-model/database/run-next.ts'

/** Until there are dependencies, the statements take their room too. */
const extraOf = ({ database, layout }: PartProps): number =>
  layout.narrow || shownEdges(database).length > 0 ? 0 : layout.arrows.width / 2 + 6

/** Long statements get smaller type, and if they still wrap, tighter rows. */
function metricsOf({ database, layout }: PartProps) {
  const { size, small, narrow, isWard, logs } = layout
  const indent = size(48, narrow ? 24 : 34)
  const longest = Math.max(1, ...stepsOf(database).map(({ text }) => text.length))
  const fitting =
    ((logs[0]?.width ?? 0) + extraOf({ database, layout }) - indent - 6) / (longest + 1) / textWidth('0', 1, 'mono')
  const tight = narrow ? 17 : 18
  return {
    font: Math.max(small, Math.min(size(16, small), Math.floor(fitting))),
    lead: isWard ? 19 : fitting < small ? tight : size(28, tight),
    head: isWard ? 4 : narrow ? 5 : size(13, 6),
    indent,
  }
}

/** The card of each side, and the place of each statement on it. The doctors' statements stand two by two. */
function cardsOf({ database, layout }: PartProps) {
  const { font, lead, head, indent } = metricsOf({ database, layout })
  const spare = layout.narrow && shownEdges(database).length > 0 ? layout.arrows.height + 2 : 0
  const extra = extraOf({ database, layout })
  return layout.logs.map((log, side) => {
    if (layout.isWard) {
      const width = log.width / 2
      const entries = plainEntriesOf(database, side)
      const place = (i: number) => ({ x: (i % 2) * (width - 3), y: head + lead * Math.floor(i / 2) })
      return { box: { ...log, height: 2 * (head + lead) }, side, width, entries, place }
    }
    const box = { ...log, x: log.x - side * extra, width: log.width + extra, height: log.height - spare }
    const length = (box.width - indent - 6) / textWidth('0', font, 'mono')
    const entries = entriesOf(database, side, length, Math.floor((box.height - head - 4) / lead))
    const place = (i: number) => ({ x: 0, y: head + lead * sum(entries.slice(0, i), heightOf) })
    return { box, side, width: box.width, entries, place }
  })
}

/** The statements of each side, numbered in one order of time. A session's next one runs when it is pressed. */
export function Statements({ database, layout, dispatch }: PartProps & Pick<DatabaseProps, 'dispatch'>) {
  const sides = cardsOf({ database, layout })
  const metrics = metricsOf({ database, layout })
  const ids = sides.flatMap(({ entries }) => entries.filter(({ state }) => state === 'next'))
  return (
    <Marks label="Statements" ids={ids.map(({ session }) => `next ${session}`)}>
      {sides.map(({ box, side, width, entries, place }) => (
        <g key={side} transform={`translate(${box.x} ${box.y})`}>
          {layout.seats.some(({ id }) => sideOf(id) === side) && (
            <Card x={0} y={0} width={box.width} height={box.height} rx={layout.size(16, 10)} />
          )}
          {entries.map((entry, i) => (
            <Statement
              key={entry.state === 'next' ? `next ${entry.session}` : entry.key}
              {...{ database, dispatch }}
              step={entry}
              at={place(i)}
              outcome={entry.says}
            >
              <Line {...{ entry, layout, width, metrics }} />
            </Statement>
          ))}
        </g>
      ))}
    </Marks>
  )
}

interface StatementProps extends Pick<DatabaseProps, 'database' | 'dispatch'> {
  step: Step
  at: Point
  /** What a screen reader says after a statement that has run. */
  outcome: string
  children: ReactNode
}

/** A session's next statement is a button, and any other a picture. */
export function Statement({ database, dispatch, step, at, outcome, children }: StatementProps) {
  const { session: id, text, says, state } = step
  const session = database.sessions.find((one) => one.id === id)
  const isFree = session?.busy === false && session.status === 'up'
  if (state === 'next') {
    const label = isFree ? `${id}, run next: ${text}` : `${id} is busy; next: ${text}`
    const data = { 'data-next': id, 'data-free': isFree || undefined }
    return (
      <Mark
        id={`next ${id}`}
        {...{ label, at, data }}
        className="tx-next"
        onPress={() => isFree && dispatch(runNext(session))}
      >
        {children}
      </Mark>
    )
  }
  const label = `${id}: ${text}. ${state === 'later' ? 'Planned' : outcome}`
  return (
    <g role="img" aria-label={label} transform={`translate(${at.x} ${at.y})`}>
      <title>{says === '' ? text : `${text}: ${says}`}</title>
      {children}
    </g>
  )
}

interface LineProps {
  entry: Entry
  layout: RoomLayout
  width: number
  metrics: ReturnType<typeof metricsOf>
}

function Line({ entry, layout, width, metrics }: LineProps) {
  const { session, state, rows, number, answer, answerRow } = entry
  const { font, lead, indent } = metrics
  const tone = toneOf(session)
  const x = indent * 0.55
  const y = lead / 2
  const dot =
    number === null
      ? { r: 2.5, fill: paint('line-strong') }
      : { r: Math.max(8.5, lead * 0.43), fill: paint(`${tone}-soft`) }
  const code = {
    className: layout.isWard ? undefined : 'mono tx-code',
    style: { fontSize: font, fontWeight: number === null ? 400 : 500 },
  }
  const answerX = indent + (answerRow < rows.length ? textWidth(`${rows.at(-1) ?? ''} `, font, 'mono') : 0)
  const color = paint(state === 'failed' ? 'bad' : state === 'done' ? tone : 'warn')
  return (
    <>
      <rect x={3} width={width - 6} height={heightOf(entry) * lead} rx={7} fill="transparent" />
      {state === 'next' ? <Play {...{ x, y, tone }} scale={font / 16} /> : <circle cx={x} cy={y} {...dot} />}
      <Label text={`${number ?? ''}`} {...{ x, y }} size={layout.small} weight={640} />
      {[...rows.entries()].map(([i, row]) => (
        <text key={i} x={indent} y={y + font * 0.35 + i * lead} {...code}>
          <Row {...{ entry, tone }} text={row} isPlain={number === null || layout.isWard} />
        </text>
      ))}
      <Label text={answer} x={answerX} y={y + answerRow * lead} anchor="start" size={font} weight={680} color={color} />
    </>
  )
}

const KEYWORD =
  /\b([A-Z]{2,}|^T\d(?=:)|^(?:begin|read|find|write|add|update|insert|remove|commit|rollback|select|from|set|where))\b/

function Row({ entry, text, tone, isPlain }: { entry: Entry; text: string; tone: string; isPlain: boolean }) {
  if (entry.isSkipped) return <tspan textDecoration="line-through">{text}</tspan>
  if (isPlain) return text
  return [...text.split(KEYWORD).entries()].map(([i, part]) => (
    <tspan key={i} fill={i % 2 === 1 ? paint(tone) : undefined}>
      {part}
    </tspan>
  ))
}
