import { formatDuration, type Micros } from '../../../../kit/index.ts'
import { Label, pathThrough, type Point, polar, Stroke } from '../../../../ui/index.ts'

/** A run begins at nine o'clock. */
const OPENING = 9 * 3600
const DAY = 24 * 3600

const secondOf = (time: Micros): number => (((OPENING + Math.floor(time / 1e6)) % DAY) + DAY) % DAY

export function timeOfDay(time: Micros): string {
  const second = secondOf(time)
  const two = (part: number) => String(Math.floor(part) % 60).padStart(2, '0')
  return `${Math.floor(second / 3600)}:${two(second / 60)}:${two(second)}`
}

/** A server's clock: a face with a second hand over the time, or with `r` of 0 only the time. */
export function Clock({ now, offset, x, y, r }: Point & { now: Micros; offset: Micros; r: number }) {
  const color = offset === 0 ? 'var(--ink)' : 'var(--fault)'
  const hand = (length: number) => polar({ x: 0, y: 0 }, (secondOf(now) / 30 - 0.5) * Math.PI, length)
  const error = `${formatDuration(Math.abs(offset))} ${offset > 0 ? 'fast' : 'slow'}`
  return (
    <g className="ring-clock" transform={`translate(${x} ${y})`}>
      {r > 0 && (
        <>
          <circle r={r} fill="var(--panel)" stroke={color} strokeWidth={2.5} />
          <Stroke d={`M0 ${-r}v4M${r} 0h-4M0 ${r}v-4M${-r} 0h4`} color={color} width={1.5} />
          <Stroke d={pathThrough([hand(-3), hand(r - 5)])} color={color} width={2.5} />
        </>
      )}
      <Label text={timeOfDay(now)} y={r > 0 ? r + 14 : 0} size={r > 0 ? 19 : 15} weight={700} color={color} />
      {offset !== 0 && r > 0 && <Label text={error} y={-r - 12} weight={700} color={color} />}
    </g>
  )
}
