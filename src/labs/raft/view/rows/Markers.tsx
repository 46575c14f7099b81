import { range, sum } from 'd3'
import { type Box, Label, Move, StagePart, textWidth, useShows } from '../../../../ui/index.ts'
import type { FollowerView, ServerView } from '../../view-model/view-types.ts'
import { type Columns, xOf } from './columns.ts'
import type { RowBoxes } from './layout.ts'

const Flag = ({ height }: { height: number }) => <path className="raft-commit" d={`M0 ${height + 2}V-3l-9 3.5l9 3.5`} />
const Pointer = ({ size }: { size: number }) => (
  <path fill="var(--accent)" d={`M0 1l${size * 0.62} ${size}h${size * -1.24}z`} />
)
const SWATCHES = {
  plain: { fill: 'var(--panel)' },
  dashed: { fill: 'var(--panel)', strokeDasharray: '3 2' },
  solid: { fill: 'var(--grey)' },
}

const Swatch = ({ term = '', look = 'plain' }: { term?: string; look?: keyof typeof SWATCHES }) => (
  <>
    <rect x={-10} y={-4} width={17} height={18} rx={4} stroke="var(--grey)" {...SWATCHES[look]} />
    <Label text={term} x={-1.5} y={5} size={13} weight={700} />
  </>
)
const Bar = ({ from, to }: { from: number; to: number }) => <path className="raft-match" d={`M${from} 5H${to}`} />

type MarkersProps = { server: ServerView; progress: FollowerView | undefined; boxes: RowBoxes; columns: Columns }

const WORDS = { y: 15, size: 14, weight: 640 }

/** A server's commitIndex, and the leader's matchIndex and nextIndex for it. */
export function Markers({ server, progress, boxes: { cells, markers }, columns }: MarkersProps) {
  const commit = xOf(columns, server.commitIndex + 0.5)
  const hasWords = markers.height > 20
  const anchor = commit - cells.x > 110 ? 'end' : 'start'
  const hasProgress = [useShows('match-index'), useShows('next-index')].includes(true) && progress !== undefined
  return (
    <>
      <StagePart name="commit-index">
        {server.commitIndex >= columns.first && (
          <Move x={commit} y={cells.y}>
            <Flag height={cells.height} />
            {hasWords && !hasProgress && (
              <Label {...WORDS} text={`commitIndex ${server.commitIndex}`} y={cells.height + 14} anchor={anchor} />
            )}
          </Move>
        )}
      </StagePart>
      {progress && <Progress {...{ progress, columns, hasWords }} box={markers} />}
    </>
  )
}

export function Progress(props: { progress: FollowerView; box: Box; columns: Columns; hasWords: boolean }) {
  const { progress, box, columns, hasWords } = props
  const { id, matchIndex, nextIndex } = progress
  const match = xOf(columns, matchIndex + 0.5)
  const next = xOf(columns, nextIndex)
  const showsNext = useShows('next-index')
  const isBefore = box.x + box.width - next < 96
  const free = showsNext ? next - (isBefore ? 106 : 12) - box.x : box.width
  const beside = isBefore ? ({ x: -12, anchor: 'end' } as const) : ({ x: 12, anchor: 'start' } as const)
  return (
    <g data-progress={id} transform={`translate(0 ${box.y})`}>
      <StagePart name="match-index">
        {match > box.x && <Bar from={box.x + 4} to={match - 4} />}
        {hasWords && free > 64 && (
          <Label
            {...WORDS}
            text={[`matchIndex ${matchIndex}`, `match ${matchIndex}`]}
            x={Math.max(box.x + 4, showsNext ? 0 : match - 100)}
            anchor="start"
            width={free - 4}
            color="var(--dim)"
          />
        )}
      </StagePart>
      <StagePart name="next-index">
        <Move x={next} y={1}>
          <Pointer size={Math.min(14, box.height - 1)} />
          {hasWords && <Label {...WORDS} {...beside} y={14} text={`nextIndex ${nextIndex}`} color="var(--accent)" />}
        </Move>
      </StagePart>
    </g>
  )
}

/** Names the marks that are on stage, as many as fit. `box` is the first line. A plain log has no flag. */
export function Key(props: {
  box: Box
  font: number
  hasLeader: boolean
  isBare: boolean
  lines?: number
  isPlain?: boolean
}) {
  const { box, font, hasLeader, isBare, lines = 1, isPlain = false } = props
  const explains = isPlain && box.width > 400
  const isShaded = useShows('commits')
  const items = [
    useShows('commit-index') && !isPlain && { text: 'commitIndex', sign: <Flag height={10} /> },
    useShows('match-index') &&
      hasLeader && { text: explains ? 'confirmed (matchIndex)' : 'matchIndex', sign: <Bar from={-7} to={5} /> },
    useShows('next-index') &&
      hasLeader && { text: explains ? 'to send next (nextIndex)' : 'nextIndex', sign: <Pointer size={10} /> },
    isShaded && { text: lines > 2 ? 'committed' : 'known committed', sign: <Swatch look="solid" /> },
    isBare && { text: lines > 1 ? 'term' : 'an entry of term 2', sign: <Swatch term="2" /> },
    isShaded && { text: 'not sure yet', sign: <Swatch look="dashed" /> },
  ].filter((item) => item !== false)
  const widthOf = (some: typeof items) =>
    sum(some, ({ text }) => textWidth(text, font, 400) + (font > 13 && box.height > 20 ? 38 : 30))
  return range(lines).flatMap((line) => {
    const most = line < lines - 1 ? 2 : Infinity
    const fitting = items.filter((_, i) => i < most && widthOf(items.slice(0, i + 1)) <= box.width + 10)
    const shown = items.splice(0, fitting.length)
    const end = box.x + box.width + 16
    const y = box.y + (line + 0.5) * box.height - 5
    return shown.map(({ text, sign }, i) => (
      <g key={text} aria-hidden="true" transform={`translate(${end - widthOf(shown.slice(i))} ${y})`}>
        {sign}
        <Label text={text} x={11} y={5} size={font} anchor="start" color="var(--dim)" />
      </g>
    ))
  })
}
