import { capitalize } from '../../../../kit/index.ts'
import { type Box, inset, Label, StagePart, useShows } from '../../../../ui/index.ts'
import { paceText } from '../../view-model/words.ts'
import { newestColour, NIGHT } from '../colours.ts'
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
  const color = `var(${newestColour(view)})`
  const box = { x: panel.x + 68, y: panel.y + 44, width: panel.width - 78, height: panel.height - 48 }
  return (
    <>
      <rect {...panel} rx={16} fill={NIGHT} />
      <Label text={titles} box={inset(panel, 14)} y={panel.y + 22} anchor="start" size={size + 3} weight={700} />
      {rumour && (
        <Bars {...{ box, size, color }} counts={countsByRound(rumour, view.settings.pace.round, at)} all={rumour.of} />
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
  const pitch = box.width / bars.length
  const cells = bars.map(([round, n], i) => ({ round, n, x: box.x + pitch * (i + 0.5), height: heightOf(n) }))
  const fill = isMissing ? MISSING : color
  const factor = { y: base + size * 2.5, size, color, weight: 640 }
  return (
    <>
      <path d={`M${box.x} ${base}h${box.width}`} stroke="var(--gossip-unlit)" />
      <Label text="Round" anchor="end" x={box.x - 8} y={base + size} size={size} />
      {cells.map(({ round, n, x, height }) => (
        <g key={round} transform={`translate(${x} ${base})`}>
          <rect x={-pitch * 0.38} y={-height} width={pitch * 0.76} {...{ height, fill }} rx={4} />
          <Label text={n.toLocaleString('en')} y={-height - size} size={Math.min(size + 5, pitch / 3.2)} weight={700} />
          <Label text={`${round}`} y={size} size={size} />
        </g>
      ))}
      <StagePart name="factors">
        <Label text="Factor" anchor="end" x={box.x - 8} {...factor} />
        {cells.slice(1).map(({ round, n, x }) => (
          <Label key={round} text={`×${(n / (values[round - 1] || 1)).toFixed(1)}`} x={x} {...factor} />
        ))}
      </StagePart>
    </>
  )
}
