import { fitLine, hueColor, hueInk, Label, Plate } from '../../../../ui/index.ts'
import type { Frame } from './frame.ts'

interface RowHeadingsProps {
  frame: Frame
  pitch: number
  title: string
  verdict: string
  count: string
  /** Whether the count follows the verdict where it has no line of its own. */
  joinsCount?: boolean
  /** The parts of a bar under the outcome. */
  steps?: readonly { text: string; hue: number }[]
}

const UNIT = 82
const NONE: readonly never[] = []

/** A row's name at the left and its outcome at the right, cut into the stone. */
export function RowHeadings({ frame, pitch, title, verdict, count, joinsCount, steps = NONE }: RowHeadingsProps) {
  const { style, isTight, inset, width, font, side } = frame
  // With few servers, the words can keep clear of the ivy and of the stone's shaded edge.
  const least = frame.columns <= 3 && inset >= 40 ? 26 : 10
  const x = inset + (isTight ? least : side - inset > 170 ? 38 : inset > 40 ? 26 : 16)
  const right = width - Math.min(x, inset + 28)
  const note = style.countIn !== 'note' || pitch < 42 ? '' : fitLine([count, ''], side - x + 6, font.small)
  const hasSteps = steps.length > 0 && pitch >= 56 && side - (width - right) + 12 >= 2 * UNIT - 4
  const large = isTight || side < 230 ? 17 : pitch >= 90 ? font.large : 20
  const outcome = style.countIn === 'verdict' && count && joinsCount ? `${verdict}: ${count}` : verdict
  const rise = hasSteps ? 6 + large * 0.35 : note ? 3 + large * 0.35 : 0
  const bold = { size: large, weight: 700 }
  return (
    <>
      <Label {...bold} text={title} className="paxos-carved" anchor="start" x={x} />
      <Label {...bold} text={outcome} className="paxos-verdict-mark" anchor="end" x={right} y={-rise} />
      <Label text={note} className="note" anchor="end" x={right} y={font.small * 0.65 + 1} size={font.small} />
      {(hasSteps ? steps : []).map(({ text, hue }, k) => {
        const box = { x: right + 4 - (steps.length - k) * UNIT, y: 2, width: UNIT - 4, height: 21 }
        return <Plate key={text} {...{ text, box }} rx={10.5} fill={hueColor(hue)} size={14} color={hueInk(hue)} />
      })}
    </>
  )
}
