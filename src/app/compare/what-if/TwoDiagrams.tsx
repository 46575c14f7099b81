import { type PointerEvent, useMemo, useRef } from 'react'
import { type Interval, linearScale, nearestTime, xOf } from '../../../base/space-time/time-scale.ts'
import { roomForNames } from '../../../ui/stage/text/fit-name.ts'
import { formatInstant } from '../../../base/units.ts'
import {
  type ComparedFigure,
  differenceText,
  type Pair,
  type Stride,
  strideText,
} from '../../../files/comparison/comparison.ts'
import { LaneSheet } from '../../../ui/lanes/LaneSheet.tsx'
import { roughly } from '../../../ui/lanes/roughly.ts'
import { layoutCrowd, layoutRows, MOST_LANES, type Rows } from '../../../ui/lanes/geometry/rows.ts'
import { useSize } from '../../../ui/use-size.ts'
import { useTouchDrag } from '../../../ui/use-touch-drag.ts'
import { type Column, DataTable } from '../../../ui/controls/DataTable.tsx'
import { valueText } from '../../inspect/side/metrics/format.ts'
import { PopoverButton } from '../../play/survey/PopoverButton.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { useScale } from '../../frame/controls/use-shown.ts'
import { compareCursor, lookAt, seekBoth } from '../compare-controller.ts'
import { type CompareSide, SIDES, useCompare } from '../compare-state.ts'
import { windowAround, zoomedBy } from '../compare-window.ts'
import { useCursor } from '../../frame/controls/use-cursor.ts'
import { IconButton } from '../../../ui/controls/buttons.tsx'

/** Both runs stacked on one time axis. */
export function TwoDiagrams() {
  const sides = useCompare((s) => s.sides)
  if (sides === null) return null
  return (
    <div className="compare-time">
      <Controls names={[quoted(sides[0].name), quoted(sides[1].name)]} />
      <Diagrams sides={sides} />
    </div>
  )
}

/** The names of twins are phrases, which need quotation marks within a sentence. */
const quoted = (name: string): string => (/^With|played it$/.test(name) ? `“${name}”` : name)

function Controls({ names }: { names: Pair<string> }) {
  const window = useCompare((s) => s.window)
  const until = useCompare((s) => s.until)
  const { first = null, figures = [] } = useCompare((s) => s.comparison) ?? {}
  const zoom = (by: 0.5 | 2) => lookAt(zoomedBy(window, by, compareCursor.now(), until))
  return (
    <div className="compare-controls row">
      <InWords names={names} />
      <PopoverButton title="The numbers" text="The numbers">
        {() => <Figures {...{ figures, names }} at={until} />}
      </PopoverButton>
      <Tool
        disabled={first === null ? 'there is no first difference yet' : null}
        title="Where they part"
        onClick={() => {
          if (first === null) return
          lookAt(windowAround(first.at, until))
          seekBoth(first.at)
        }}
      >
        First difference
      </Tool>
      <span className="compare-zoom">
        <IconButton icon="plus" label="Half as much time" onClick={() => zoom(0.5)} />
        <IconButton icon="minus" label="Twice as much time" onClick={() => zoom(2)} />
      </span>
    </div>
  )
}

/** The result of the last step, or else the first difference. */
function InWords({ names }: { names: Pair<string> }) {
  const stride = useCompare((s) => s.stride)
  const end = useCompare((s) => s.end)
  const until = useCompare((s) => s.until)
  const first = useCompare((s) => s.comparison?.first)
  const none = first === null ? 'All their events are the same.' : 'Both are being compared…'
  return (
    <p className="compare-words" role="status" data-differs={stride !== null && differs(stride) ? true : undefined}>
      {end === 1 && `Nothing more happens in either up to ${formatInstant(until)}, where the comparison ends. `}
      {end === -1 && 'This is the start of both. '}
      {end === null && stride !== null && strideText(stride, names)}
      {end === null && stride === null && <span className="dim">{first ? differenceText(first, names) : none}</span>}
    </p>
  )
}

const differs = ({ sides: [a, b], field }: Stride): boolean => a?.text !== b?.text || field !== null

/** In pixels, at the default font size. */
const AXIS = 18
const NAMES = 76
/** The height of one run's lanes. Smaller in a short window, to leave room for the stages. */
const roomNow = (): number => (matchMedia('(max-height: 800px)').matches ? 66 : 92)

function Diagrams({ sides }: { sides: Pair<CompareSide> }) {
  const place = useRef<HTMLDivElement>(null)
  const head = useRef<HTMLDivElement>(null)
  useTouchDrag(place)
  const width = useSize(place)?.width ?? 0
  const scale = useScale()
  const window = useCompare((s) => s.window)
  const first = useCompare((s) => s.comparison?.first ?? null)
  const left = Math.max(NAMES, 24 + roomForNames(13, 180)) * scale
  const time = useMemo(() => linearScale(window, left, Math.max(left + 1, width)), [window, width, left])
  useCursor(compareCursor, (now) => {
    if (head.current === null) return
    head.current.style.transform = `translateX(${xOf(time, now)}px)`
    head.current.hidden = now < window.from || now > window.to
  })
  const seek = (event: PointerEvent<HTMLDivElement>) =>
    seekBoth(nearestTime(time, event.clientX - event.currentTarget.getBoundingClientRect().left))
  const isIn = first !== null && first.at >= window.from && first.at <= window.to
  return (
    <div
      ref={place}
      className="compare-diagrams"
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        seek(event)
      }}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
    >
      {width > 0 &&
        SIDES.map((i) => (
          <Diagram key={i} side={sides[i]} {...{ window, width, left }} axis={i === 0 ? AXIS * scale : 0} />
        ))}
      {isIn && (
        <div
          className="compare-mark"
          data-mark="parting"
          data-late={first.at > (window.from + 2 * window.to) / 3 || undefined}
          style={{ left: xOf(time, first.at) }}
        >
          <span>{formatInstant(first.at)}: they part</span>
        </div>
      )}
      <div ref={head} className="compare-head" />
    </div>
  )
}

interface DiagramProps {
  side: CompareSide
  window: Interval
  width: number
  left: number
  axis: number
}

function Diagram({ side, ...place }: DiagramProps) {
  const { name, lanes, counts } = side
  const scale = useScale()
  const names = namesOf(side)
  const room = roomNow() * scale
  const rows = useMemo(() => rowsOf(names.split(' '), room, scale), [names, room, scale])
  return (
    <figure>
      <figcaption>{name}</figcaption>
      <LaneSheet lanes={lanes} counts={counts} rows={rows} {...place} />
      {counts !== null && (
        <p className="compare-note dim">Messages are added up in columns of {roughly(counts.column)}</p>
      )}
    </figure>
  )
}

/** The server ids as one string, which changes only when the servers do. */
function namesOf({ value, frame }: CompareSide): string {
  const all = frame?.world.processes ?? value.setup.processes.map(({ id, beside = null }) => ({ id, beside }))
  return all
    .filter(({ beside }) => beside === null)
    .map(({ id }) => id)
    .join(' ')
}

function rowsOf(servers: readonly string[], room: number, scale: number): Rows {
  return servers.length > MOST_LANES
    ? layoutCrowd(null, servers.length, room, scale)
    : layoutRows(servers, [], room, scale)
}

/** Omits figures that neither run has. */
function Figures({ figures, names, at }: { figures: readonly ComparedFigure[]; names: Pair<string>; at: number }) {
  const known = figures.filter(({ values }) => values.some((value) => value !== null))
  return (
    <DataTable
      className="compare-figures"
      dense
      caption={`By ${formatInstant(at)}`}
      columns={[
        { cell: ({ label }) => label },
        ...SIDES.map(
          (i): Column<ComparedFigure> => ({
            title: names[i],
            align: 'end',
            cell: ({ values, unit }) => figureText(values[i], unit),
          }),
        ),
      ]}
      rows={known}
      rowKey={({ label }) => label}
      rowMarks={({ values }) => ({ 'data-differs': values[0] !== values[1] || undefined })}
    />
  )
}

const figureText = (value: number | null, unit: ComparedFigure['unit']): string =>
  value === null ? '–' : valueText(value, unit)
