import { range } from 'd3'
import { type CSSProperties, useLayoutEffect, useRef } from 'react'
import { formatDuration, type Micros } from '../../../../base/units.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { useStage } from '../../../../ui/stage/stage-context.ts'
import type { Size } from '../../../../ui/use-size.ts'
import type { Verdict } from '../../protocol/monitoring.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { Mask } from '../Scenery.tsx'

type MarkProps = Pick<PersonView, 'id' | 'status' | 'traitor'> & Size & { label: string }
export type Tiles = readonly { id: string; verdict: Verdict }[]

/** A server's lights, its heartbeats and its bars have one colour. */
export const colorOf = (id: string): string => hueColor([2, 1, 7, 3][Number(id.slice(1)) % 4] ?? null)
const tinted = (id: string) => ({ '--server': colorOf(id) }) as CSSProperties

const SIGNS: Readonly<Record<Verdict, string>> = { up: '✓', down: '✕', unclear: '?' }

/** A monitor's screen. Each server has a row: how long it has been silent, and what the monitor believes. */
export const Monitor = memoByValue(function Monitor(props: MarkProps & { tiles: Tiles; timeout: Micros }) {
  const { id, status, traitor, width, height, label, tiles, timeout } = props
  const isLarge = width > 340 && height / tiles.length > 50
  const [heading, pad] = isLarge ? [70, 24] : [28, 9]
  const columns = Math.ceil((tiles.length * 17) / (height - heading - 6))
  const rows = Math.ceil(tiles.length / columns)
  const row = { width: (width - 2 * pad) / columns, height: (height - heading - pad / 2) / rows }
  return (
    <Server id={id} label={label} status={status}>
      <g className="generals-screen" data-is={status}>
        <rect className="glass" x={-width / 2} y={-height / 2} width={width} height={height} rx={14} />
        <text
          className="name mid"
          y={status === 'down' ? 6 : (isLarge ? 34 : 21) - height / 2}
          style={{ fontSize: isLarge ? 21 : 14 }}
        >
          Monitor {id} {status === 'up' ? '' : status === 'down' ? 'is off' : `is ${status}`}
        </text>
        {status !== 'down' && (
          <g transform={`translate(${pad - width / 2} ${heading - height / 2})`}>
            {isLarge && (
              <text className="note" x={44} y={-6} style={{ fontSize: 15 }}>
                time since last heartbeat (limit {formatDuration(timeout)})
              </text>
            )}
            {tiles.map((tile, i) => (
              <g
                key={tile.id}
                transform={`translate(${Math.floor(i / rows) * row.width} ${((i % rows) + 0.5) * row.height})`}
              >
                <Row {...tile} {...{ isLarge, timeout }} monitor={id} width={row.width} />
              </g>
            ))}
          </g>
        )}
      </g>
      {traitor !== null && <Mask x={30 - width / 2} y={16 - height / 2} size={1.3} />}
      {status === 'paused' && <StatusBadge status={status} x={width / 2 - 4} y={4 - height / 2} />}
    </Server>
  )
})

function Row(props: Tiles[number] & { monitor: string; timeout: Micros; width: number; isLarge: boolean }) {
  const { id, verdict, monitor, timeout, width, isLarge } = props
  const [start, end] = isLarge ? [44, width - 92] : [28, width - 64]
  const hasBar = end - start > 24
  const fontSize = isLarge ? 19 : 14
  return (
    <g className="generals-tile" data-verdict={verdict} style={tinted(id)}>
      <text className="name" y={fontSize * 0.36} style={{ fontSize }}>
        {id}
      </text>
      {hasBar && (
        <Silence {...{ monitor, timeout }} about={id} x={start} width={end - start} height={isLarge ? 24 : 8} />
      )}
      <text className="title" x={hasBar ? end + fontSize * 0.6 : start} y={fontSize * 0.36} style={{ fontSize }}>
        {SIGNS[verdict]} {hasBar ? verdict : ''}
      </text>
    </g>
  )
}

/** A bar that fills from the last report until the timeout. It follows the clock outside React. */
function Silence(props: Size & { monitor: string; about: string; timeout: Micros; x: number }) {
  const { monitor, about, timeout, x, width, height } = props
  const { cursor, timers } = useStage()
  const bar = useRef<SVGRectElement>(null)
  useLayoutEffect(() => {
    const fill = () => {
      const remaining = (timers.dueAt(monitor, `fresh ${about}`) ?? 0) - cursor.now()
      bar.current?.setAttribute('width', (width * clamp(1 - remaining / timeout, 0, 1)).toFixed())
    }
    fill()
    const stops = [cursor.subscribe(fill), timers.subscribe(fill)]
    return () => stops.forEach((stop) => stop())
  }, [cursor, timers, monitor, about, timeout, width])
  const box = { x, y: -height / 2, height, rx: height / 4 }
  return (
    <>
      <rect {...box} width={width} style={{ fill: 'var(--grey-soft)' }} />
      <rect {...box} ref={bar} className="bar" />
    </>
  )
}

/** A server rack. Its lights and its plate show what is true. */
export const Rack = memoByValue(function Rack({ id, status, traitor, width, height, label }: MarkProps) {
  const truth = status === 'down' ? 'crashed' : status !== 'up' ? status : traitor === null ? 'running' : 'lying'
  const [isWide, hasWord] = [width > 130, width > 58]
  const plate = isWide ? 40 : hasWord ? 42 : 24
  const count = Math.max(1, Math.floor((height - plate - 6) / 26))
  const [pitch, inner] = [(height - plate - 6) / count, width - Math.min(20, width * 0.2)]
  return (
    <Server id={id} label={label} status={status}>
      <g className="generals-rack" data-is={status} style={tinted(id)}>
        <rect className="case" x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
        <text className="name mid" y={(isWide ? 27 : 18) - height / 2} style={{ fontSize: isWide ? 21 : 14 }}>
          {id}
          {hasWord && (
            <tspan {...(isWide ? { dx: 7 } : { x: 0, dy: 17 })} style={{ fontSize: isWide ? 17 : 14, fontWeight: 450 }}>
              {truth}
            </tspan>
          )}
        </text>
        {range(count).map((i) => (
          <g key={i} transform={`translate(0 ${plate - height / 2 + (i + 0.5) * pitch})`}>
            <rect className="unit" x={-inner / 2} y={2.5 - pitch / 2} width={inner} height={pitch - 5} rx={4} />
            {hasWord && <path d={`M${10 - inner / 2} -3h${inner * 0.4}m0 6h${-inner * 0.4}`} />}
            <circle cx={hasWord ? inner / 2 - 12 : 0} r={4.5} />
            {isWide && <circle cx={inner / 2 - 27} r={4.5} />}
          </g>
        ))}
      </g>
      {traitor !== null && <Mask x={0} y={height * 0.15} size={Math.min(2.6, width / 44)} />}
      {status === 'paused' && <StatusBadge status={status} x={width / 2 - 4} y={4 - height / 2} r={hasWord ? 12 : 8} />}
    </Server>
  )
})
