import { fitText, hueColor, type Point, type Size, Stroke, textWidth } from '../../../../ui/index.ts'

export interface ParcelLook {
  word: string
  /** The colour of its tape, or of its wrapping once it is `done`. */
  hue?: number | null
  /** `open` is not committed, `faded` is on a broker that is down, `aborted` will never count, and `done` is processed by a group. */
  state?: 'solid' | 'open' | 'faded' | 'lost' | 'aborted' | 'done' | 'marker'
  /** Its flaps are open. */
  isUnsealed?: boolean
  /** Shows a tick. */
  isAcknowledged?: boolean
  /** Shows a hatched edge: a power failure would lose it. */
  isInMemory?: boolean
}

export type ParcelProps = ParcelLook & Size & Partial<Point>

/** A record, around its point. */
export function Parcel({ height, ...look }: ParcelProps) {
  const { word, hue = null, state = 'solid' } = look
  const width = Math.min(look.width, Math.max(height * 2.2, textWidth(word, 14) + 16))
  const lid = Math.round(height * (height < 30 ? 0.08 : 0.17))
  const side = width * 0.07
  const x = -width / 2
  const y = lid - height / 2
  const top = -height / 2
  const isOpen = look.isUnsealed === true
  const place = `translate(${look.x ?? 0} ${look.y ?? 0})`

  const tape = Math.min(8, width * 0.1)
  const { lines, size } = fitText(word, {
    width: width - (width > 70 ? 14 : 2),
    size: Math.min(24, height * 0.44),
    lines: height >= 50 ? 2 : 1,
  })
  const drop = word === '' ? height * 0.28 : lines.length > 1 ? 0 : lid * 0.7
  const corner = { x: width / 2, y: top + 6, r: height > 40 ? 13 : 10 }
  const seal = `M${-tape} ${y + drop}V${y}l2 ${-lid}H${tape - 2}l2 ${lid}v${drop}l${-tape} -2z`
  const label = { x: x + width * 0.13, y: height * 0.2, width: width * 0.32, height: height * 0.16 }
  const baseline = (i: number) => (lid + drop) / 2 + size * (0.28 + 1.1 * (i - (lines.length - 1) / 2))
  const flap = (way: number) =>
    `M${way * x} ${y}l${-way * 3} ${-lid * 1.3}h${way * width * 0.36}l${way * width * 0.12} ${lid * 1.3}z`
  return (
    <g className="kafka-parcel" data-state={state} transform={place} style={{ color: hueColor(hue) }}>
      <rect className="kafka-carton" {...{ x, y, width }} height={height - lid} rx={2} />
      <path
        className="kafka-lid"
        d={isOpen ? flap(1) + flap(-1) : `M${x} ${y + 1}l${lid} ${-lid - 1}H${-x - lid}l${lid} ${lid + 1}z`}
      />
      <path d={`M${-x} ${y}V${-top}H${x}v-3H${-x - side}V${y}z`} fill="#3a2008" opacity={0.13} />
      {!isOpen && <path className="kafka-tape" d={seal} />}
      {word === '' && <rect {...label} rx={2} fill="#fffaf0" />}
      {lines.map((line, i) => (
        <text key={line} y={baseline(i)} style={{ fontSize: size }}>
          {line}
        </text>
      ))}
      {look.isInMemory && <path className="kafka-in-memory" d={`M${x + 6} ${-top - 2}h${width - 12}`} />}
      {state === 'lost' ? <Alarm {...corner} /> : look.isAcknowledged && <Tick {...corner} />}
    </g>
  )
}

/** Marks a record that has gone wrong. */
const Alarm = ({ x, y, r }: Point & { r: number }) => (
  <g className="kafka-alarm" transform={`translate(${x} ${y}) scale(${r / 12})`}>
    <path d="M0-12L12 9H-12z" />
    <path d="M0-4v5M0 6v.1" />
  </g>
)

/** The seal of a receipt. */
export const Tick = ({ x, y, r }: Point & { r: number }) => (
  <g transform={`translate(${x} ${y}) scale(${r / 12})`}>
    <circle r={12} fill="#1f8a4c" stroke="#fffaf0" strokeWidth={2} />
    <Stroke d="M-5.5 .5l4 4 7 -9" color="#fff" width={2.6} />
  </g>
)
