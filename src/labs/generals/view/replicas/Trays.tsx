import { range } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import { Appear, hueColor, hueInk, memoByValue, Presence } from '../../../../ui/index.ts'
import { requestHue, wordsOf } from '../../narration/labels.ts'
import { INK, paint, PAPER } from '../figures/paint.ts'
import { columnX, type Office } from './layout.ts'
import type { Progress } from '../../view-model/progress.ts'
import { hasRemarks } from './Remarks.tsx'

interface TraysProps {
  office: Office
  all: readonly Progress[]
  quorum: number
}

/** One phase in a tray. It has at least `slots` places. */
interface Shelf {
  title: string
  slots: number
  tokens: readonly { text: string; digest: string }[]
}

/** Whether the wall has room for a tray above each replica. */
export const hasTrays = (office: Office): boolean => hasRemarks(office) && office.rows.pitch >= 66

/** What each loyal replica has counted. */
export const Trays = memoByValue(function Trays(props: TraysProps) {
  const { office, all } = props
  const { step, scale, rows, headY } = office
  const width = Math.min(step * 0.88, 230 * scale + 30)
  const height = 2 * rows.pitch - 10 * scale
  const head = 36 * scale
  const top = Math.max(rows.top, headY - Math.max(68, 84 * scale) - height)
  const fontSize = scale > 0.85 ? 17 : 14
  const pitch = (height - head - 4 * scale) / 2
  return all.map((of) => {
    const { id, isLoyal, told } = of
    if (told === '' || !isLoyal) return null
    const title = `${id} has counted`
    const shelves = countedBy(of, props)
    const words = shelves.map((one) => `${one.title}: ${one.tokens.map(({ text }) => text).join(', ') || 'none'}`)
    const box = { x: -width / 2, width, height, rx: 10 * scale }
    return (
      <g
        key={id}
        role="img"
        aria-label={[title, ...words].join('. ')}
        transform={`translate(${columnX(office, id)} ${top})`}
      >
        <rect {...box} y={3} style={paint('shade')} />
        <rect {...box} fill={PAPER} stroke="#d9c7a5" />
        <path
          d={`M${box.x} ${head}V${box.rx}q0 ${-box.rx} ${box.rx} ${-box.rx}H${-box.x - box.rx}q${box.rx} 0 ${box.rx} ${box.rx}V${head}z`}
          fill="#bfe0e6"
        />
        <text className="name mid" y={head / 2 + fontSize * 0.36} style={{ fontSize, fill: INK }}>
          {title}
        </text>
        {shelves.map((shelf, i) => (
          <g key={shelf.title} transform={`translate(0 ${head + i * pitch})`}>
            <Tokens {...shelf} width={width - 16 * scale} height={pitch} fontSize={fontSize} />
          </g>
        ))}
      </g>
    )
  })
})

/** Its own confirm appears with the first that it receives. A copied sale rests on answers instead of confirms. */
function countedBy(of: Progress, { all, quorum }: TraysProps): Shelf[] {
  const { id, told, voters, ready, hasFetched, reporters, executed } = of
  const shelf = (what: string, senders: readonly ProcessId[], digest = told, slots = quorum) => ({
    title: `${what} ${wordsOf(digest)}`,
    slots,
    tokens: all.filter((one) => senders.includes(one.id)).map((one) => ({ text: one.id, digest })),
  })
  return [
    shelf('votes for', voters),
    hasFetched && executed !== null
      ? shelf('answers: sold to', reporters, executed, 1)
      : shelf('confirms for', ready.some((from) => from !== id) ? ready : []),
  ]
}

function Tokens(props: Shelf & { width: number; height: number; fontSize: number }) {
  const { title, slots, tokens, width, height, fontSize } = props
  const count = Math.max(slots, tokens.length)
  const step = width / count
  const top = fontSize * 1.65
  const size = { width: step - 7, height: height - top - 4 }
  const box = { ...size, x: -size.width / 2, y: -size.height / 2, rx: 6 }
  const place = (i: number) => ({ x: (i - (count - 1) / 2) * step, y: top + size.height / 2 })
  return (
    <>
      <text className="mid" y={fontSize * 1.25} style={{ fontSize: Math.max(14, fontSize - 1), fill: INK }}>
        {title}
      </text>
      {range(tokens.length, count).map((i) => (
        <g key={i} transform={`translate(${place(i).x} ${place(i).y})`}>
          <rect {...box} fill="none" stroke="#b9ab92" strokeWidth={1.5} strokeDasharray="5 4" />
        </g>
      ))}
      <Presence>
        {tokens.map(({ text, digest }, i) => (
          <Appear key={text} {...place(i)}>
            <rect {...box} style={{ fill: hueColor(requestHue(digest)) }} />
            <text className="name mid" y={fontSize * 0.36} style={{ fontSize, fill: hueInk(requestHue(digest)) }}>
              {text}
            </text>
          </Appear>
        ))}
      </Presence>
    </>
  )
}
