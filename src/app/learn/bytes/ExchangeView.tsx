import type { ReactNode } from 'react'
import { Machine } from '../../../ui/stage/figures/Machine.tsx'
import { curved, pathOf } from '../../../ui/stage/scene/layout.ts'
import { fitLine } from '../../../ui/stage/text/fit.ts'
import { Label } from '../../../ui/stage/text/Label.tsx'
import { textWidth } from '../../../ui/stage/text/measure.ts'
import type { Size } from '../../../ui/use-size.ts'
import { FORMAT_NAMES } from '../../../wire/codec/schema.ts'
import type { Exchange, Filled } from '../../../wire/inspect/exchange.ts'
import { Drawing, isNarrow } from '../../frame/tools/Drawing.tsx'
import { hueOf } from './layout.ts'

/** A server's name, and the words beside it. */
type Party = readonly [id: string, title: string]

interface ExchangeViewProps {
  exchange: Exchange
  writer: Party
  reader: Party
  /** Leaves out where the fields land, for a question. */
  isPending?: boolean
  /** The inputs that take the place of a written field. */
  editor?(index: number): ReactNode
}

/** A writer's fields travel to a reader's slots. A field that finds no slot falls on the floor. */
export function ExchangeView(props: ExchangeViewProps) {
  return (
    <Drawing label="A writer and a reader">
      {(room) => {
        const layout = layoutOf(room, props.exchange)
        return (
          <g data-exchange={props.exchange.format} transform={`translate(0 ${(room.height - layout.floor - 26) / 2})`}>
            <Picture {...props} layout={layout} />
          </g>
        )
      }}
    </Drawing>
  )
}

function layoutOf({ width, height }: Size, { written, slots }: Exchange) {
  const narrow = isNarrow(width)
  const rows = Math.max(written.length, slots.length)
  const card = narrow ? width * 0.33 : Math.min(330, width * 0.3)
  const head = narrow ? 112 : Math.min(128, height * 0.25)
  const pitch = Math.min(narrow ? 84 : 80, (height - head - (narrow ? 110 : 76)) / rows)
  const y = (row: number) => head + pitch * (row + 0.5)
  const floor = Math.min(height - 26, y(rows - 0.5) + 100)
  return { width, narrow, card, head, y, floor, box: pitch - 10, font: narrow ? 14 : Math.min(22, card / 15) }
}

type Layout = ReturnType<typeof layoutOf>

const textOf = (value: unknown): string => JSON.stringify(value) ?? '–'

/** The binary formats send a signed number in zigzag code. */
function sentValue({ type, value }: Filled, format: Exchange['format']): unknown {
  if (format === 'json' || type !== 'sint64' || typeof value !== 'number') return value
  return value < 0 ? -2 * value - 1 : 2 * value
}

type PictureProps = ExchangeViewProps & { layout: Layout }

function Picture(props: PictureProps) {
  const { exchange, writer, reader, isPending, editor, layout } = props
  const { format, written, slots, error } = exchange
  const { width, card } = layout
  const names = written.map(({ name }) => name)
  const hueAt = (i: number) => hueOf(names, names.slice(i, i + 1))
  const named = (field: Filled): Filled =>
    [...written, ...slots].some(({ name, type }) => name === field.name && type !== field.type)
      ? { ...field, name: `${field.name}: ${field.type}` }
      : field
  const wrong = isPending
    ? undefined
    : (slots.find(({ fate }) => fate === 'misread') ?? slots.find(({ fate }) => fate === 'lost'))
  const fallen = isPending ? [] : written.filter(({ isSent, slot }) => isSent && slot === null)
  return (
    <>
      <Side party={writer} x={0} color="violet" face="calm" layout={layout} />
      <Side
        party={reader}
        x={width - card}
        color="teal"
        face={isPending ? 'calm' : wrong ? 'worried' : 'happy'}
        layout={layout}
      />
      <Middle {...props} hasFallen={fallen.length > 0} />
      {[...written.entries()].map(([i, field]) => (
        <g key={i} style={hueAt(i)}>
          {field.isSent && (
            <Flight {...{ field, format, layout, isPending }} row={i} heap={[fallen.indexOf(field), fallen.length]} />
          )}
          <Row field={named(field)} value={textOf(field.value)} x={0} row={i} layout={layout} editor={editor?.(i)} />
        </g>
      ))}
      {slots.map((field, i) => (
        <g
          key={field.name}
          style={hueAt(isPending ? names.length : written.findIndex(({ slot }) => slot === i))}
          data-fate={isPending ? undefined : field.fate}
        >
          <Row
            field={named(field)}
            value={isPending ? '?' : textOf(field.read)}
            x={width - card}
            row={i}
            layout={layout}
          />
        </g>
      ))}
      {wrong !== undefined && (
        <Label
          text={error === null ? `✕ ${wrong.name} should be ${textOf(wrong.value)}` : '✕ cannot read it'}
          {...{ x: width - card / 2, y: layout.y(slots.length - 0.5) + 14, from: 'first', width: card, lines: 3 }}
          {...{ size: layout.font, weight: 700, color: 'var(--bad)' }}
        />
      )}
    </>
  )
}

const TITLE = { size: 22, weight: 700 }

/** The format's name above the wires, and the floor below them. */
function Middle({ exchange, isPending, hasFallen, layout }: PictureProps & { hasFallen: boolean }) {
  const { format, error } = exchange
  const { width, card, narrow, floor } = layout
  const key = format === 'json' ? 'name' : 'number'
  return (
    <>
      <Label
        text={FORMAT_NAMES[format]}
        x={width / 2}
        y={layout.head - 48}
        from="last"
        {...TITLE}
        width={width - 2 * card}
        lines={2}
      />
      <Label
        text={isPending ? '' : [`finds a field by its ${key}`, `by ${key}`]}
        x={width / 2}
        y={layout.head - 22}
        width={width - 2 * card}
      />
      {hasFallen && (
        <path
          d={`M${narrow ? 0 : card},${floor}H${width - (narrow ? 0 : card)}`}
          stroke="var(--line-strong)"
          strokeWidth={3}
        />
      )}
      {hasFallen && (
        <Label
          text={error === null ? `unknown ${key}: skipped` : 'refused'}
          x={width / 2}
          y={floor + 16}
          weight={620}
        />
      )}
    </>
  )
}

function Side(props: { party: Party; x: number; color: string; face: 'calm' | 'happy' | 'worried'; layout: Layout }) {
  const { party, x, color, face, layout } = props
  const { card, head, narrow } = layout
  const size = narrow ? 60 : head * 0.74
  return (
    <g transform={`translate(${x + (narrow ? card / 2 : size * 0.6)} ${head - size / 2 - (narrow ? 30 : 4)})`}>
      <Machine size={size} color={`var(--${color})`} text={party[0]} face={face} status="up" />
      {narrow ? (
        <Label text={party[1]} y={size / 2 + 14} weight={650} width={card} />
      ) : (
        <Label text={party[1]} x={size * 0.7} anchor="start" {...TITLE} width={card - size * 1.3} lines={2} />
      )}
    </g>
  )
}

/** A field of a schema, with its value. */
function Row(props: { field: Filled; value: string; x: number; row: number; layout: Layout; editor?: ReactNode }) {
  const { field, value, x, row, layout, editor } = props
  const { card, box, font, narrow } = layout
  const [first, second] = narrow ? [-box / 5, box / 5] : [0, 0]
  const common = { size: font, anchor: 'start' } as const
  return (
    <g className="bytes-slot" transform={`translate(${x} ${layout.y(row)})`}>
      <rect y={-box / 2} width={card} height={box} rx={12} />
      {editor === undefined ? (
        <>
          <Label className="bytes-number" text={`#${field.number}`} x={narrow ? 7 : 14} y={second} {...common} />
          <Label
            text={field.name}
            x={narrow ? 7 : 22 + font * 1.7}
            y={first}
            {...common}
            weight={650}
            width={card - (narrow ? 10 : 110)}
          />
          <Label
            text={value}
            x={card - (narrow ? 8 : 16)}
            y={second}
            size={font * 1.2}
            anchor="end"
            weight={700}
            width={narrow ? 66 : 110}
            className="bytes-read"
          />
        </>
      ) : (
        <foreignObject y={-box / 2} width={card} height={box} style={{ fontSize: font }}>
          {editor}
        </foreignObject>
      )}
    </g>
  )
}

interface FlightProps {
  field: Exchange['written'][number]
  format: Exchange['format']
  row: number
  /** Its place among the fields on the floor, and their number. */
  heap: readonly [number, number]
  isPending: boolean | undefined
  layout: Layout
}

/** What travels of one field, and its way to a slot or to the floor. */
function Flight({ field, format, row, heap: [place, count], isPending, layout }: FlightProps) {
  const { width, card, narrow, floor, y } = layout
  const room = width - 2 * card
  const font = narrow ? 14 : Math.min(20, room / 20)
  const key = fitLine(
    format === 'json' ? `"${field.name}":` : `#${field.number}`,
    room * (narrow ? 0.85 : 0.5),
    font,
    'mono',
  )
  const value = fitLine(textOf(sentValue(field, format)), room * (narrow ? 0.8 : 0.3), font, 'mono')
  const [own, other] = [key, value].map((text) => textWidth(text, font, 'mono') + font * 0.8) as [number, number]
  const [wide, high] = narrow ? [Math.max(own, other), font * 3.2] : [own + other, font * 1.9]
  const from = { x: card, y: y(row) }
  const rest = { x: width / 2 + (place - (count - 1) / 2) * Math.min(200, width * 0.3), y: floor - high / 2 - 9 }
  const route = curved(from, { x: width - card - 3, y: y(isPending ? row : (field.slot ?? row)) })
  const at = place >= 0 ? rest : route(field.slot === row || isPending ? 0.5 : narrow ? 0.5 : 0.3)
  const end = route(isPending ? 0.5 : 1)
  return (
    <g className="bytes-flight" data-fallen={place >= 0 || undefined}>
      {place >= 0 ? (
        <path d={`M${from.x},${from.y}Q${rest.x},${from.y} ${rest.x},${rest.y}`} />
      ) : (
        <path d={`${pathOf(route, 0, isPending ? 0.5 : 1)}M${end.x - 9},${end.y - 7}l9,7 -9,7`} />
      )}
      <g style={{ transform: `translate(${at.x}px, ${at.y}px) rotate(${place >= 0 ? -6 : 0}deg)`, fontSize: font }}>
        <rect x={-wide / 2} y={-high / 2} width={wide} height={high} rx={8} />
        <rect
          data-value
          {...(narrow
            ? { x: -wide / 2, y: 0, width: wide, height: high / 2 }
            : { x: own - wide / 2, y: -high / 2, width: other, height: high })}
          rx={8}
        />
        <text x={narrow ? 0 : -other / 2} y={font * 0.35 - (narrow ? high / 4 : 0)}>
          {key}
        </text>
        <text className="on" x={narrow ? 0 : own / 2} y={font * 0.35 + (narrow ? high / 4 : 0)}>
          {value}
        </text>
      </g>
    </g>
  )
}
