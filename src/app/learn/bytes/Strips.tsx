import { range, sum } from 'd3'
import { fitLine } from '../../../ui/stage/text/fit.ts'
import { Label } from '../../../ui/stage/text/Label.tsx'
import type { Size } from '../../../ui/use-size.ts'
import { type Format, FORMAT_NAMES, type Path } from '../../../wire/codec/schema.ts'
import { hexOf } from '../../../wire/inspect/decode-pasted.ts'
import { Drawing, isNarrow } from '../../frame/tools/Drawing.tsx'
import {
  bytesText,
  characterOf,
  type Encoded,
  hueOf,
  isPayload,
  isWithin,
  type Placed,
  type Strip,
  valueAt,
} from './layout.ts'

/** The bytes that are marked as waste: all but the values in JSON, the lengths in TLV, or TLV's fields that are zero. */
export type Focus = 'overhead' | 'padding' | 'defaults'

interface StripsProps {
  encoded: Encoded
  /** The number of formats that are drawn. The others are only named. */
  shown?: number
  focus?: Focus | undefined
  /** A ribbon joins this field's bytes. */
  chosen?: Path
  /** For a lab's long messages: only the chosen field has a colour, and numbers are in hex, as in the close-up. */
  isDense?: boolean
  onChoose?(path: Path): void
}

/** One strip for each format, all to one scale. Without a chosen field, the schema stands below them. */
export function Strips(props: StripsProps) {
  const { encoded, shown = 3, chosen } = props
  return (
    <>
      <Drawing label="The message in each format">{(room) => <Rows {...props} room={room} />}</Drawing>
      {shown > 1 && encoded.strips[1]?.pieces.some(({ field }) => field?.type === 'sint64') && (
        <p className="row bytes-schema">Signed numbers are zigzag-coded: 0, −1, 1, −2 travel as 0, 1, 2, 3.</p>
      )}
      {chosen === undefined && (
        <p className="row bytes-schema" style={{ visibility: shown > 1 ? undefined : 'hidden' }}>
          Schema
          {encoded.numbered.slice(0, MOST_NUMBERED).map(({ name, number }) => (
            <span key={name} className="bytes-chip" style={hueOf(encoded.fields, [name])}>
              {!encoded.fields.includes(name) && name === valueAt(encoded.message, ['type']) && 'message '}
              <strong>#{number}</strong> {name}
            </span>
          ))}
          {encoded.numbered.length > MOST_NUMBERED && `and ${encoded.numbered.length - MOST_NUMBERED} more`}
        </p>
      )}
    </>
  )
}

const MOST_NUMBERED = 8
const WIDEST_CELL = 46
/** A cell this wide has room for a character. */
const READABLE = 10
/** A strip with more bytes is drawn as one bar for each field. */
const MOST_CELLS = 1500

/** The largest cells with which all strips fit. Beside a ribbon, strips wrap only if one line is unreadable. */
function layoutOf(strips: readonly Strip[], { width, height }: Size, hasRibbon: boolean) {
  const [left, head] = isNarrow(width) ? [0, 26] : [168, 0]
  const longest = Math.max(1, ...strips.map(({ length }) => length))
  const single = Math.min(WIDEST_CELL, (width - left) / longest)
  const sized = (cell: number) => {
    const columns = Math.floor((width - left) / cell + 1e-6)
    const line = columns >= longest ? Math.max(40, cell * 1.2) : Math.max(20, cell * 1.25)
    const lines = strips.map(({ length }) => Math.max(1, Math.ceil(length / columns)))
    const hasRoles = !hasRibbon && cell >= 34 && columns >= longest
    const heights = lines.map((count) => head + Math.max(head > 0 ? 0 : 48, count * line + (hasRoles ? 20 : 0)))
    return { left, head, cell, columns, line, heights, hasRoles, spare: (height - sum(heights)) / strips.length }
  }
  const wrapped = range(38, Math.max(single, READABLE), -1).map(sized)
  const isEnough = single >= (hasRibbon ? READABLE : 26)
  const layout = (isEnough ? undefined : wrapped.find(({ spare }) => spare >= 12)) ?? sized(single)
  const tops = layout.heights.map((_, row) => sum(layout.heights.slice(0, row)) + layout.spare * (row + 0.5))
  return { ...layout, tops, isSingle: layout.columns >= longest }
}

type Layout = ReturnType<typeof layoutOf>

function Rows({ encoded, shown = 3, focus, chosen, isDense, onChoose, room }: StripsProps & { room: Size }) {
  const { strips, fields } = encoded
  const layout = layoutOf(strips, room, chosen !== undefined && !isNarrow(room.width))
  const { left, head, tops, cell } = layout
  const spans = strips.map(({ pieces }) => (layout.isSingle && head === 0 ? spanOf(pieces, chosen, cell) : undefined))
  return strips.map((strip, row) => (
    <g
      key={strip.format}
      role="img"
      aria-label={`${FORMAT_NAMES[strip.format]}: ${row < shown ? `${strip.length} ${bytesText(strip.length)}` : 'not shown yet'}`}
      data-format={strip.format}
      transform={`translate(0 ${tops[row]})`}
    >
      <Heading strip={strip} isShown={row < shown} isAbove={head > 0} isHex={isDense && row > 0} />
      {row >= shown && <Awaited format={strip.format} layout={layout} width={room.width - left} />}
      {row < shown && (
        <g className="bytes-strip" transform={`translate(${left} ${head})`}>
          <path
            className="bytes-ribbon"
            style={hueOf(fields, chosen ?? [])}
            d={ribbon(spans[row], spans[row + 1], layout.line - 2, (tops[row + 1] ?? 0) - (tops[row] ?? 0) - 2)}
          />
          {(strip.length > MOST_CELLS ? byField(strip.pieces) : strip.pieces).map((piece) => (
            <g
              key={`${piece.offset} ${piece.role}`}
              className="bytes-piece"
              style={hueOf(fields, isDense && piece.path[0] !== chosen?.[0] ? [] : piece.path)}
              data-chosen={(chosen && isWithin(piece.path, chosen)) || undefined}
              onPointerEnter={() => piece.path.length > 0 && onChoose?.(piece.path)}
            >
              <Cells
                {...{ piece, strip, layout, fields, isDense }}
                focus={row === (focus === 'overhead' ? 0 : 1) && focus}
              />
            </g>
          ))}
        </g>
      )}
    </g>
  ))
}

const ABOUT: Record<Format, string[]> = {
  json: ['Text that people can read'],
  tlv: ['Still to come: a simple binary format of type, length and value', 'Type, length, value'],
  protobuf: ['Still to come: a widely used binary format', 'Still to come'],
}

/** The place of a format that is not shown yet. */
function Awaited({ format, layout: { left, head, line }, width }: { format: Format; layout: Layout; width: number }) {
  const height = head > 0 ? line : 48
  return (
    <g transform={`translate(${left} ${head})`}>
      <rect width={width - 2} height={height} rx={8} fill="var(--stage)" stroke="var(--line)" />
      <Label
        text={ABOUT[format]}
        x={14}
        y={height / 2}
        anchor="start"
        size={17}
        width={width - 28}
        color="var(--dim)"
      />
    </g>
  )
}

function Heading(props: { strip: Strip; isShown: boolean; isAbove: boolean; isHex: boolean | undefined }) {
  const { strip, isShown, isAbove, isHex } = props
  const { format, length } = strip
  return (
    <g style={{ opacity: isShown ? 1 : 0.7 }}>
      <text className="title" y={isAbove ? 18 : 13}>
        {FORMAT_NAMES[format]}
      </text>
      <text x={isAbove ? 150 : 0} y={isAbove ? 18 : 44}>
        <tspan className="big">{isShown ? length.toLocaleString('en') : '?'}</tspan> {bytesText(length)}
        {isHex && ', in hex'}
      </text>
    </g>
  )
}

interface CellsProps {
  piece: Placed
  strip: Strip
  layout: Layout
  fields: readonly string[]
  focus: Focus | false | undefined
  isDense: boolean | undefined
}

function Cells({ piece, strip, layout: { cell, columns, line, hasRoles }, fields, focus, isDense }: CellsProps) {
  const { offset, bytes, role, path } = piece
  const height = line - 4
  if (strip.length > MOST_CELLS)
    return <rect data-value x={offset * cell} width={bytes.length * cell} height={height} />
  const isField = path[0] !== 'type' || fields.includes('type')
  const isZero = () => strip.pieces.some((one) => one.path[0] === path[0] && one.role === 'value' && !one.value)
  return (
    <>
      {Array.from(bytes, (_, i) => {
        const isValue = isField && isPayload(piece, i)
        const letter = letterOf(piece, i, strip.format === 'json', isDense)
        const isWaste = focus === 'overhead' ? !isValue : focus === 'padding' ? role === 'length' : focus && isZero()
        const at = offset + i
        const font = Math.max(14, Math.min(22, cell * 0.52, (cell * 1.3) / letter.length))
        return (
          <g key={at} transform={`translate(${(at % columns) * cell} ${Math.floor(at / columns) * line})`}>
            <rect
              data-value={isValue || undefined}
              data-waste={isWaste || undefined}
              width={cell - Math.min(3, cell / 9)}
              height={height}
              rx={cell / 6}
            />
            {cell >= READABLE && letter.length * font * 0.6 < cell && (
              <text x={cell * 0.46} y={height / 2 + font * 0.35} style={{ fontSize: font }}>
                {letter}
              </text>
            )}
          </g>
        )
      })}
      {hasRoles && role !== 'syntax' && bytes.length > 0 && (
        <text className="bytes-role" x={(offset + bytes.length / 2) * cell - 1} y={line + 12}>
          {fitLine([role === 'name' ? 'field name' : role, role, role.slice(0, 3)], bytes.length * cell + 2, 14, 400)}
        </text>
      )}
    </>
  )
}

/** A character of text, the field's number in a header, or else the byte's number. */
function letterOf({ bytes, role, field }: Placed, i: number, isText: boolean, isHex = false): string {
  const byte = bytes[i] as number
  if (isText || (role === 'value' && field?.type === 'string'))
    return byte >= 0xc0 ? leadingCharacter(bytes, i) : characterOf(byte)
  if ((role === 'tag' || role === 'type') && i === 0) return `#${field?.number}`
  return isHex ? hexOf([byte]) : String(byte)
}

/** A character of several bytes stands in the box of its first. */
const leadingCharacter = (bytes: Placed['bytes'], i: number): string =>
  String.fromCodePoint(new TextDecoder().decode(Uint8Array.from(bytes.slice(i, i + 4))).codePointAt(0) ?? 0)

type Span = readonly [from: number, to: number] | undefined

function spanOf(pieces: readonly Placed[], chosen: Path | undefined, cell: number): Span {
  const own = chosen === undefined ? [] : pieces.filter(({ path }) => isWithin(path, chosen))
  const first = own[0]
  const last = own.at(-1)
  return first && last && [first.offset * cell, (last.offset + last.bytes.length) * cell - 2]
}

function ribbon(above: Span, below: Span, top: number, bottom: number): string {
  if (above === undefined || below === undefined) return ''
  const middle = (top + bottom) / 2
  const curve = (from: number, to: number, y: number) => `C${from} ${middle} ${to} ${middle} ${to} ${y}`
  return `M${above[0]} ${top}${curve(above[0], below[0], bottom)}H${below[1]}${curve(below[1], above[1], top)}Z`
}

function byField(pieces: readonly Placed[]): Placed[] {
  const changes = pieces.filter(({ path }, i) => i === 0 || pieces[i - 1]?.path[0] !== path[0])
  // A long list has a part for each item.
  const starts = changes.filter((_, i) => i % Math.ceil(changes.length / MOST_CELLS) === 0)
  const last = pieces.at(-1) as Placed
  return starts.map(({ offset, path }, i) => {
    const end = starts[i + 1]?.offset ?? last.offset + last.bytes.length
    return { offset, path: path.slice(0, 1), role: 'value', bytes: new Uint8Array(end - offset) }
  })
}
