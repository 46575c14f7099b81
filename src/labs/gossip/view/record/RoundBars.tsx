import { capitalize } from '../../../../kit/index.ts'
import { type Box, Label, middleOf, row, StagePart, useShows } from '../../../../ui/index.ts'
import { paceText } from '../../view-model/words.ts'
import { newestColour } from '../colours.ts'
import type { PartProps } from '../picture-props.ts'
import { countsByRound } from './spread-counts.ts'

/** The record of a lesson on growth: one rumour's counts and their factors. */
export function RoundBars({ view, at, layout: { record: panel, room } }: PartProps) {
  const [rumour] = view.rumours
  const brief = `${capitalize(paceText(rumour?.pace ?? null))}: servers ${useShows('missing', false) ? 'still missing' : 'that know'}`
  const titles = useShows('tenfold', false)
    ? [`${brief}, on a logarithmic scale`, `${brief}, log scale`]
    : [`${brief} after each round`, brief]
  const size = room.narrow ? 13 : panel.width > 700 ? 16 : 14
  const box = { x: panel.x + 68, y: panel.y + 44, width: panel.width - 78, height: panel.height - 48 }
  return (
    <>
      <rect className="gossip-card" {...panel} rx={16} />
      <Label
        text={titles}
        anchor="start"
        x={panel.x + 14}
        y={panel.y + 22}
        size={size + 3}
        width={panel.width - 28}
        weight={700}
      />
      {rumour && (
        <Bars
          {...{ box, size }}
          counts={countsByRound(rumour, view.settings.pace.round, at)}
          all={rumour.of}
          color={`var(${newestColour(view)})`}
        />
      )}
    </>
  )
}

interface Props {
  /** The servers that know after each round, of `all`. */
  counts: readonly number[]
  all: number
  color: string
  box: Box
  size: number
}

const MISSING = 'var(--gossip-named)'

/** A bar for each round, and its factor over the round before. A linear scale of missing servers skips the early rounds. */
function Bars({ counts, all, color, box, size }: Props) {
  const isLog = useShows('tenfold', false)
  const isMissing = useShows('missing', false)
  const values = counts.map((n) => (isMissing ? all - n : n))
  const half = counts.findLastIndex((n) => n < all / 2)
  const first = isMissing && !isLog ? Math.max(0, Math.min(half, counts.length - 7)) : 0
  const bars = [...values.entries()].slice(first).slice(-Math.floor(box.width / (size * 2.7)))
  const most = Math.max(1, ...bars.map(([, n]) => n))
  const base = box.y + box.height - size * 3.4
  const heightOf = (n: number) =>
    n === 0 ? 0 : Math.max(2, (base - box.y - size * 1.8) * (isLog ? Math.log(2 * n) / Math.log(2 * most) : n / most))
  const cells = row(box, bars.length).map((cell, i) => ({ ...cell, round: bars[i]?.[0] ?? 0, n: bars[i]?.[1] ?? 0 }))
  return (
    <>
      <path d={`M${box.x} ${base}h${box.width}`} stroke="var(--gossip-unlit)" />
      <Label text="Round" anchor="end" x={box.x - 8} y={base + size} size={size} />
      {cells.map(({ round, n, ...cell }) => (
        <g key={round} transform={`translate(${middleOf(cell).x} ${base})`}>
          <rect
            x={-cell.width * 0.38}
            y={-heightOf(n)}
            width={cell.width * 0.76}
            height={heightOf(n)}
            rx={4}
            fill={isMissing ? MISSING : color}
          />
          <Label
            text={n.toLocaleString('en')}
            y={-heightOf(n) - size}
            size={Math.min(size + 5, cell.width / 3.2)}
            weight={700}
          />
          <Label text={`${round}`} y={size} size={size} />
        </g>
      ))}
      <StagePart name="factors">
        <Label text="Factor" anchor="end" x={box.x - 8} y={base + size * 2.5} {...{ size, color }} weight={640} />
        {cells.slice(1).map(({ round, n, ...cell }) => (
          <Label
            key={round}
            text={`×${(n / (values[round - 1] || 1)).toFixed(1)}`}
            x={middleOf(cell).x}
            y={base + size * 2.5}
            {...{ size, color }}
            weight={640}
          />
        ))}
      </StagePart>
    </>
  )
}
