import { range } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import { Appear, hueColor, hueInk, Label, memoByValue, Plate, Presence } from '../../../../ui/index.ts'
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
  senders: readonly ProcessId[]
  digest: string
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
    const words = shelves.map((one) => `${one.title}: ${one.senders.join(', ') || 'none'}`)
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
        <Label text={title} y={head / 2} size={fontSize} weight={700} color={INK} />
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
    senders: all.flatMap((one) => (senders.includes(one.id) ? one.id : [])),
    digest,
  })
  return [
    shelf('votes for', voters),
    hasFetched && executed !== null
      ? shelf('answers: sold to', reporters, executed, 1)
      : shelf('confirms for', ready.some((from) => from !== id) ? ready : []),
  ]
}

function Tokens(props: Shelf & { width: number; height: number; fontSize: number }) {
  const { title, slots, senders, digest, width, height, fontSize } = props
  const count = Math.max(slots, senders.length)
  const step = width / count
  const top = fontSize * 1.65
  const size = { width: step - 7, height: height - top - 4, rx: 6 }
  const hue = requestHue(digest)
  const place = (i: number) => ({ x: (i - (count - 1) / 2) * step, y: top + size.height / 2 })
  return (
    <>
      <Label text={title} y={fontSize * 0.92} size={fontSize - 1} color={INK} />
      {range(senders.length, count).map((i) => (
        <Plate key={i} {...place(i)} {...size} fill="none" stroke="#b9ab92" strokeWidth={1.5} dashed />
      ))}
      <Presence>
        {senders.map((id, i) => (
          <Appear key={id} {...place(i)}>
            <Plate {...size} fill={hueColor(hue)} />
            <Label text={id} size={fontSize} weight={700} color={hueInk(hue)} />
          </Appear>
        ))}
      </Presence>
    </>
  )
}
