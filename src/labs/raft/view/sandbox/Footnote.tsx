import { hueColor, Label, memoByValue } from '../../../../ui/index.ts'
import type { Note } from '../stage/notes.ts'
import type { Grid } from './grid.ts'

/** The words below a log, from `y` on: two lines, or one where the rows leave no room. */
export const Footnote = memoByValue(function Footnote({ note, y, grid }: { note: Note; y: number; grid: Grid }) {
  const { paper, font, foot, most, rowStep } = grid
  const size = font > 14 ? font + 2 : font
  const isLow = foot < 2 * font && foot + most * rowStep - y < 3.2 * font
  const isErased = note.rank === 'loss'
  const head = y + 1 + size * 0.85
  const color = isErased ? 'var(--bad)' : hueColor(note.hue ?? null)
  const [first, second] = [note.head, note.line].map((wordings) => wordings[1] ?? wordings[0])
  const oneLine = isErased
    ? [`${note.head[0]} erased`, `${note.head.at(-1)} erased`, 'erased', `✗${note.head.at(-1)}`, '']
    : [`${first}${note.votes ? ',' : ''} ${second}`, ...note.head.slice(1)]
  return (
    <g className={isErased ? 'raft-dropped' : undefined}>
      <Label
        className={isErased && !isLow ? 'raft-struck' : undefined}
        text={isLow ? oneLine : note.head}
        y={head}
        size={size}
        width={isErased ? paper - 6 : paper}
        weight={700}
        color={color}
      />
      {!isLow && (
        <Label text={note.line} y={head + font * 1.3} size={font} width={paper} color={isErased ? color : undefined} />
      )}
    </g>
  )
})
