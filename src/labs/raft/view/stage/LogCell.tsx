import { m } from 'framer-motion'
import { memo, useContext, useState } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import { AskWhy } from '../../../../ui/ask-why.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Mark } from '../../../../ui/stage/Mark.tsx'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { plainText } from '../../narration/labels.ts'

/** The measures of the log card. `width` and `height` are those of one cell. */
export interface Grid {
  card: Box
  pad: number
  top: number
  left: number
  step: number
  rowStep: number
  columns: number
  width: number
  height: number
  narrow: boolean
}

/** Primitive props only, so that an unchanged cell skips rendering. */
interface LogCellProps {
  server: ProcessId
  index: number
  row: number
  grid: Grid
  /** Null while the place is empty. */
  term: number | null
  text: string
  committed: boolean
  down: boolean
  /** The term of this entry or, for an empty place, of the server's last one. */
  lastTerm: number
}

/** One place in a log. An entry is dashed until it is committed, and falls out if a later leader replaces it. */
export const LogCell = memo(function LogCell(props: LogCellProps) {
  const { server, index, row, grid, term, text, committed, down, lastTerm } = props
  const ask = useContext(AskWhy)
  const [shown, setShown] = useState({ term, text })
  const [dropped, setDropped] = useState<string | null>(null)
  if (shown.term !== term) {
    setShown({ term, text })
    setDropped(shown.term !== null && lastTerm > shown.term ? shown.text : null)
  }
  if (term === null && dropped === null) return null
  const at = { x: (index - 1) * grid.step + grid.width / 2, y: grid.top + row * grid.rowStep + grid.height / 2 }
  const label = `${server}, entry ${index}: ${text}, term ${term}, ${committed ? '' : 'not '}committed. Why?`
  const data = {
    'data-entry': `${server}:${index}`,
    'data-term': term ?? 0,
    'data-committed': committed,
    'data-down': down || undefined,
  }
  return (
    <g transform={`translate(${at.x} ${at.y})`} style={{ color: hueColor(term) }}>
      {term !== null && (
        <Mark
          id={`${server}:${index}`}
          className="raft-cell"
          label={label}
          data={data}
          onPress={() => ask?.({ type: 'item', process: server, name: String(index) })}
        >
          <title>{label}</title>
          <Face text={dropped === null ? text : ''} grid={grid} />
        </Mark>
      )}
      {dropped !== null && (
        <m.g
          className="raft-dropped"
          initial={{ y: 0, rotate: 0, opacity: 1 }}
          animate={{ y: grid.height * 0.45, rotate: 12, opacity: 0 }}
          transition={{ delay: 1, duration: 0.7, ease: 'easeIn' }}
          onAnimationComplete={() => setDropped(null)}
        >
          <Face text={dropped} grid={grid} />
        </m.g>
      )}
    </g>
  )
})

function Face({ text, grid }: { text: string; grid: Grid }) {
  const { width, height } = grid
  const { lines, size } = fitted(plainText(text), grid)
  return (
    <>
      <rect x={1 - width / 2} y={1 - height / 2} width={width - 2} height={height - 2} rx={Math.min(11, height / 4)} />
      {lines.map((line, i) => (
        <text
          key={line}
          className="mid"
          y={size * (0.35 + 1.15 * (i - (lines.length - 1) / 2))}
          style={{ fontSize: size }}
        >
          {line}
        </text>
      ))}
    </>
  )
}

/** The largest type that fits: on one line, else on two, else shortened. */
function fitted(text: string, { width, height, narrow }: Grid): { lines: string[]; size: number } {
  const [room, least] = [width - 6, narrow ? 13 : 14]
  const size = Math.floor(Math.min(19, height * 0.48, (width - 16) / textWidth(text, 1)))
  if (textWidth(text, least) <= room) return { lines: [text], size: Math.max(least, size) }
  if (height < 36 && text.endsWith('(learner)')) return { lines: ['learner'], size: least }
  const space = text.lastIndexOf(' ')
  const lines =
    height >= 36 && space > 0 ? [text.slice(0, space), text.slice(space + 1)] : [text.replaceAll(' = ', '=')]
  const shorten = (line: string): string =>
    textWidth(line, least) <= room || line.length < 3 ? line : shorten(`${line.slice(0, -2)}…`)
  return { lines: lines.map((line) => shorten(line.replaceAll(/[()]/g, ''))), size: least }
}
