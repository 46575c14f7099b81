import { fit, type Frame } from './frame.ts'

interface RowHeadingsProps {
  frame: Frame
  pitch: number
  title: string
  note: string
  verdict: string
  count: string
}

/** A row's name at the left and its outcome at the right; on a phone, both above the row. */
export function RowHeadings({ frame, pitch, title, note, verdict, count }: RowHeadingsProps) {
  const { isNarrow, isTight, margin, width, font, side } = frame
  const x = margin + (isTight ? 10 : side >= 240 ? 28 : 16)
  const hasNotes = !isNarrow && pitch >= (isTight ? 44 : 56)
  const yOf = (second: string) => (isNarrow ? 23 - pitch / 2 : hasNotes && second !== '' ? -3 : 7)
  const below = font.small + (isTight || pitch < 64 ? -1 : 5)
  const large = side >= 240 && pitch >= 56 ? font.large - 2 : 17
  const room = isNarrow ? 170 : side - x + 6
  return (
    <>
      <text className="name" x={x} y={yOf(note)} style={{ fontSize: large }}>
        {title}
      </text>
      <text className="paxos-verdict-mark name end" x={width - x} y={yOf(count)} style={{ fontSize: large }}>
        {verdict}
      </text>
      {hasNotes && (
        <>
          <text className="note" x={x} y={below} style={{ fontSize: font.small }}>
            {fit([note, ''], room, font.small)}
          </text>
          <text className="note end" x={width - x} y={below} style={{ fontSize: font.small }}>
            {fit([count, ''], room, font.small)}
          </text>
        </>
      )}
    </>
  )
}
