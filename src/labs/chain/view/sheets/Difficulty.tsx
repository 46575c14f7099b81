import { SECOND } from '../../../../kit/index.ts'
import { type Box, column, inset, Label, useShows } from '../../../../ui/index.ts'
import { SHARED } from '../marks.tsx'
import { type Period, periodsOf } from './periods.ts'
import { Sheet, type SheetProps } from './Sheet.tsx'

/** Two periods of the difficulty, each with the hashes that were valid and the time that its blocks took. */
export function Difficulty(props: SheetProps) {
  const { window, spacing } = props.view.config
  const hasNext = useShows('target')
  const planned = (window * spacing) / SECOND
  const periods = periodsOf(props.view).slice(0, hasNext ? 2 : 1)
  const highest = Math.max(...periods.map(({ target }) => target))
  const longest = Math.max(planned * 1.1, ...periods.map(({ seconds }) => seconds))
  const title = hasNext
    ? 'New target = old target × time taken ÷ time planned'
    : 'A hash is valid if it is below the target'
  return (
    <Sheet of={props} title={title}>
      {({ width, height, narrow }) =>
        column({ x: 0, y: 0, width, height }, 2).map((cell, i) => {
          const period = periods[i]
          const box = inset(cell, narrow ? 10 : 20, 10)
          const [hashes, time] = narrow
            ? (column(box, 2) as [Box, Box])
            : [
                { ...box, width: box.width * 0.36 },
                { ...box, x: box.x + box.width * 0.41, width: box.width * 0.59 },
              ]
          const factor = period && `old × ${(period.target / (periods[0]?.target ?? 1)).toFixed(2)}`
          return (
            <g key={cell.y}>
              <rect className="chain-tunnel" {...inset(cell, 0, 4)} rx={12} />
              <Hashes
                box={hashes}
                name={i === 0 ? 'Old target' : `New target: ${factor ?? '?'}`}
                valid={period && (0.3 * period.target) / highest}
              />
              <Time box={time} period={period} {...{ window, planned, longest }} />
            </g>
          )
        })
      }
    </Sheet>
  )
}

/** A bar, with a heading above it and a note below. */
function rowsOf({ x, y, width, height }: Box) {
  const bar = { x, y: y + height * 0.33, width, height: height * 0.36 }
  const size = height > 95 ? 20 : 15
  return {
    bar,
    heading: { x, y: y + height * 0.15, width, size, anchor: 'start', weight: 700 } as const,
    note: { y: y + height * 0.86, size: size - 3, color: 'var(--dim)' },
    mark: (at: number) => <path d={`M${x + at} ${bar.y - 3}v${bar.height + 6}`} stroke="var(--ink)" strokeWidth={3} />,
  }
}

const HIGHER = ['hashes go far higher →', 'far higher →']

/** The lowest hashes on a number line. `valid` is the share of the line below the target. */
function Hashes({ box, name, valid }: { box: Box; name: string; valid: number | undefined }) {
  const { bar, heading, note, mark } = rowsOf(box)
  const edge = bar.width * (valid ?? 0)
  const inside = { y: bar.y + bar.height / 2, size: note.size, weight: 640 }
  const fading = `M${bar.x + bar.width - 40} ${inside.y}h40`
  return (
    <>
      <Label {...heading} text={name} />
      <rect {...bar} width={bar.width - 44} fill="var(--grey-soft)" />
      <path d={fading} stroke="var(--grey-soft)" strokeWidth={bar.height} strokeDasharray="12 5 7 6 3 9" />
      {valid !== undefined && (
        <>
          <rect {...bar} width={edge} fill={SHARED} />
          {mark(edge)}
          <Label {...inside} text={['valid', '✓']} x={bar.x + edge / 2} width={edge} color="var(--on-strong)" />
          <Label {...inside} text="too high …" width={bar.width - edge - 8} x={bar.x + (edge + bar.width) / 2} />
          <Label {...note} text="target" x={bar.x + edge} color="var(--ink)" />
        </>
      )}
      <Label {...note} text="0" x={bar.x} anchor="start" />
      <Label {...note} text={HIGHER} width={bar.width * 0.58} x={bar.x + bar.width} anchor="end" />
    </>
  )
}

function Time(props: { box: Box; period: Period | undefined } & Record<'window' | 'planned' | 'longest', number>) {
  const { box, period, window, planned, longest } = props
  const { bar, heading, note, mark } = rowsOf(box)
  const scale = bar.width / longest
  const side = bar.height / 3
  const { seconds, times = [] } = period ?? {}
  const title = seconds === undefined ? `The next ${window} blocks` : `${window} blocks took ${Math.round(seconds)} s`
  const block = { width: side, height: side, rx: 2, fill: SHARED, stroke: 'var(--panel)' }
  return (
    <>
      <Label {...heading} text={title} />
      <rect {...bar} width={planned * scale} fill="none" stroke="var(--field)" strokeDasharray="5 4" />
      <rect {...bar} width={(seconds ?? 0) * scale} fill="var(--green-soft)" />
      {[...times.entries()].map(([n, time]) => (
        <rect key={n} {...block} x={bar.x + time * scale - side / 2} y={bar.y + (n % 3) * side} />
      ))}
      {mark(planned * scale)}
      <Label {...note} text="0 s" x={bar.x} anchor="start" />
      <Label {...note} text={`planned: ${planned} s`} x={bar.x + planned * scale} anchor="end" color="var(--ink)" />
    </>
  )
}
