import type { ProcessId } from '../../../../kit/index.ts'
import { Appear, hueColor, hueInk, Label, memoByValue, Plate, Presence, StatusBadge } from '../../../../ui/index.ts'
import { requestHue, short, wordsOf } from '../../narration/labels.ts'
import { CABLE, INK, paint, PAPER } from '../figures/paint.ts'
import { columnX, type Office, valueOf } from './layout.ts'

interface BookProps {
  office: Office
  id: ProcessId
  /** The numbers up to the one in focus. The digest is null if this replica has not executed it. */
  lines: readonly { number: number; digest: string | null }[]
  /** The number at which this replica differs from another loyal one. */
  split: number | null
}

/** A page of a replica's log. */
export const Book = memoByValue(function Book({ office, id, lines, split }: BookProps) {
  const { step, size, counterY, floor } = office
  const isWide = office.book === 'beside'
  const [width, height] = isWide ? [step * 0.42, Math.max(78, size * 1.2)] : [Math.min(110, step * 0.9), 78]
  const x = columnX(office, id) + (isWide ? step * 0.235 : 0) - width / 2
  const head = height > 100 ? 36 : 11
  const pitch = (height - head - 7) / lines.length
  const margin = width > 60 ? Math.max(22, width * 0.22) : 2
  const entry = { width: width - margin - (margin > 2 ? 8 : 2), height: Math.min(40, pitch * 0.86) }
  const badge = { x: (width - margin) / 2 - 4, y: -Math.min(18, pitch * 0.3), r: Math.min(12, pitch * 0.34) }
  const written = lines.flatMap(({ digest }) => (digest === null ? [] : short(digest)))
  return (
    <g
      role="img"
      aria-label={`${id} has executed ${written.join(', ') || 'nothing'}`}
      transform={`translate(${x} ${(isWide ? counterY : floor - 4) - height})`}
    >
      <Pad width={width} height={height} edge={margin > 2 ? 4 : 1} />
      {head > 20 && <Label text={`${id}’s list`} x={width / 2} y={23} size={16} weight={640} color={INK} />}
      {lines.map(({ number }, i) => (
        <g key={number} transform={`translate(0 ${head + (i + 1) * pitch})`}>
          <rect x={6} y={-pitch} width={width - 12} height={1} fill="#e3d6bd" />
          {margin > 2 && <Label text={`${number % 100}`} x={margin * 0.6} y={-pitch / 2} size={14} color="#6d6252" />}
        </g>
      ))}
      <Presence>
        {lines.map(
          ({ number, digest }, i) =>
            digest !== null && (
              <Appear key={number} x={(width + margin) / 2 - (margin > 2 ? 4 : 1)} y={head + 0.5 + (i + 0.5) * pitch}>
                <Entry {...entry} digest={digest} />
                {number === split && <StatusBadge status="down" {...badge} />}
              </Appear>
            ),
        )}
      </Presence>
    </g>
  )
})

function Pad({ width, height, edge }: Record<'width' | 'height' | 'edge', number>) {
  return (
    <>
      <rect width={width} height={height} rx={7} style={paint('awning')} />
      <rect x={edge} y={6} width={width - 2 * edge} height={height - 11} rx={3} fill={PAPER} />
      <path d={`M${width * 0.1} 3H${width * 0.95}`} stroke={CABLE} strokeWidth={11} strokeDasharray="3 10" />
    </>
  )
}

/** A request, or only its value if the whole does not fit. */
export function Entry({ width, height, digest }: { width: number; height: number; digest: string }) {
  const hue = requestHue(digest)
  const text = wordsOf(digest)
  const size = height > 26 && width > 64 ? 19 : 14
  const words = { text: [text, valueOf(text)], size, least: size, color: hueInk(hue) }
  return <Plate {...{ width, height }} {...words} rx={height / 5} fill={hueColor(hue)} />
}
