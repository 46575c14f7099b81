import { type Micros, MS } from '../../../../kit/index.ts'
import { type Box, inset, Label, type TimeLane, TimeLanes } from '../../../../ui/index.ts'
import type { Estimate } from '../../protocol/ntp/time-keeping.ts'
import { SERVER } from './trips.ts'

/** Intervals that are all alike say nothing. */
export function disagree(estimate: Estimate | null): boolean {
  const aheads = estimate?.sources.map(({ ahead }) => ahead) ?? []
  return Math.max(...aheads) - Math.min(...aheads) > MS
}

interface IntervalsProps {
  estimate: Estimate
  name: string
  box: Box
  size?: number
  /** Labels the axis. */
  format?: (time: Micros) => string
}

const verdictOn = ({ low }: Estimate, name: string): string =>
  low === null ? 'No majority of the time servers agrees' : `${name} trusts the shaded overlap`

/** The true time lies where most intervals overlap. A server outside that range is ignored. */
export function Intervals({ estimate, name, ...rest }: IntervalsProps) {
  const { sources, low, high, liars } = estimate
  const ends = sources.flatMap(({ ahead, distance }) => [ahead - distance, ahead + distance])
  const least = Math.min(...ends)
  const most = Math.max(...ends)
  // A margin shows where the intervals end, even if all are alike.
  const margin = Math.max(0, 4 * Math.min(...sources.map(({ distance }) => distance)) - (most - least)) / 2
  const lanes = sources.map(({ server, ahead, distance }): TimeLane => {
    const color = liars.includes(server) ? 'var(--fault)' : SERVER
    const result = liars.includes(server) ? { note: '✕', color } : undefined
    return { id: server, name: server, result, spans: [{ from: ahead - distance, to: ahead + distance, color }] }
  })
  return (
    <TimeLanes
      {...rest}
      label={verdictOn(estimate, name)}
      lanes={lanes}
      domain={[least - margin, most + margin]}
      ticks={rest.format ? [least, most] : null}
      moments={[low !== null && high !== null && { at: low, to: high, color: 'var(--green)' }]}
    />
  )
}

/** The intervals on the stage's board, with their verdict below a wide one. */
export function IntervalsBoard(props: { estimate: Estimate; name: string; board: Box; size: number }) {
  const { estimate, name, board, size } = props
  const below = { x: board.width / 2, y: board.height + 28 }
  return (
    <>
      <Intervals {...{ estimate, name }} box={inset({ ...board, x: 0, y: 0 }, 24, 12)} size={size} />
      {board.width > 448 && <Label text={verdictOn(estimate, name)} {...below} size={size} color="var(--outside)" />}
    </>
  )
}
