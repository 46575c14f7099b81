import { who } from '../../../base/names.ts'
import { max, median, range, type ScaleLinear, scaleLinear } from 'd3'
import { type Micros, SECOND } from '../../../base/units.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { Machine } from '../../../ui/stage/figures/Machine.tsx'
import { distance, type Point } from '../../../ui/stage/geometry.ts'
import { Label } from '../../../ui/stage/text/Label.tsx'
import type { Size } from '../../../ui/use-size.ts'
import { isNarrow } from '../../frame/tools/Drawing.tsx'
import { Curves } from './Curves.tsx'
import { msText, type Request, summaryOf } from './requests.ts'

interface RequestDotsProps {
  room: Size
  world: WorldView
  leader: string | null
  requests: readonly Request[]
  /** The end of the time axis. */
  until: Micros
  has(part: string): boolean
  /** The request whose log is open. */
  chosen: Request | undefined
  pick(id: string): void
  /** The p99 in ms above which a second is marked. */
  alert: number | undefined
}

/** A request that takes this many times the median is slow. */
const SLOW = 2.5
const MOST_DOTS = 2000

/** One dot for each request, with the average and the p99 as lines. The servers stand behind a curtain. */
export function RequestDots({ room, world, leader, requests, until, has, chosen, pick, alert }: RequestDotsProps) {
  const { width, height } = room
  const narrow = isNarrow(width)
  const booth = chosen ? null : narrow ? { width, height: 104 } : { width: Math.min(270, width * 0.22), height }
  const [left, top] = booth === null ? [0, 0] : narrow ? [0, booth.height + 12] : [booth.width + 28, 0]
  const usual = median(requests, ({ ms }) => ms) ?? 100
  const right = width - (chosen ? 8 : narrow ? 72 : 110)
  const x = scaleLinear([0, until], [left + 58, right])
  const y = scaleLinear([0, Math.max(7 * usual, max(requests, ({ ms }) => ms) ?? 0)], [height - 24, top + 40]).nice(4)
  const shifts = shiftsOf(
    requests.filter(({ ms }) => ms > SLOW * usual),
    ({ end, ms }) => ({ x: x(end), y: y(ms) }),
  )
  return (
    <>
      {booth && <Booth {...booth} {...{ world, leader }} isOpen={has('servers')} />}
      <Label
        text={['Latency: each dot is one request', 'Latency']}
        x={left}
        y={top + 12}
        width={width - left}
        {...TITLE}
      />
      <Axes {...{ x, y, height }} />
      {requests.slice(-MOST_DOTS).map(({ id, end, ms }) => (
        <circle
          key={id}
          className="latency-dot"
          cx={x(end) + (shifts.get(id) ?? 0)}
          cy={y(ms)}
          r={ms > SLOW * usual ? 8 : narrow ? 3 : 4.5}
          data-slow={ms > SLOW * usual || undefined}
          data-chosen={id === chosen?.id || undefined}
          {...(chosen &&
            ms > SLOW * usual && { role: 'button', tabIndex: 0, 'aria-label': `A request of ${msText(ms)}` })}
          onClick={() => pick(id)}
          onFocus={() => pick(id)}
        />
      ))}
      {(has('curves') || has('alert')) && <Curves {...{ requests, x, y, alert }} />}
      {requests.length > 0 && <Metrics {...{ requests, has, x, y, narrow }} />}
    </>
  )
}

type Scale = ScaleLinear<number, number>

function Axes({ x, y, height }: { x: Scale; y: Scale; height: number }) {
  const [left = 0, right = 0] = x.range()
  return (
    <>
      {y.ticks(4).map((ms) => (
        <g key={ms} transform={`translate(0,${y(ms)})`}>
          <path d={`M${left},0H${right}`} stroke={ms === 0 ? 'var(--field)' : 'var(--line)'} />
          <Label text={msText(ms)} x={left - 6} anchor="end" {...NOTE} />
        </g>
      ))}
      {x.ticks(4).map((at) => (
        <Label key={at} text={`${at / SECOND} s`} x={x(at)} y={height - 8} {...NOTE} />
      ))}
    </>
  )
}

function Metrics(props: Pick<RequestDotsProps, 'requests' | 'has'> & { x: Scale; y: Scale; narrow: boolean }) {
  const { requests, has, x, y, narrow } = props
  const [left = 0, right = 0] = x.range()
  const { average, p99 } = summaryOf(requests)
  const lines = [
    { name: 'average', ms: average, color: 'var(--ink)', at: y(average) },
    { name: 'p99', ms: p99, color: 'var(--orange)', at: Math.min(y(p99), y(average) - 50) },
  ]
  return lines
    .filter(({ name }) => has(name))
    .map(({ name, ms, color, at }) => (
      <g key={name} pointerEvents="none">
        <path d={`M${left},${y(ms)}H${right}L${right + 8},${at}`} fill="none" stroke={color} strokeWidth={2.5} />
        <Label text={name} x={right + 12} y={at - 12} anchor="start" weight={620} color={color} />
        <Label text={msText(ms)} x={right + 12} y={at + 10} {...TITLE} size={narrow ? 16 : 25} color={color} />
      </g>
    ))
}

/** Moves a slow dot aside if it would hide one before it. */
function shiftsOf(slow: readonly Request[], placeOf: (request: Request) => Point): Map<string, number> {
  const taken: Point[] = []
  const shifts = new Map<string, number>()
  for (const request of slow.slice(-MOST_SHIFTED)) {
    const { x, y } = placeOf(request)
    const shift = [0, 17, -17].find((dx) => taken.every((other) => distance(other, { x: x + dx, y }) > 13)) ?? 0
    taken.push({ x: x + shift, y })
    shifts.set(request.id, shift)
  }
  return shifts
}

const MOST_SHIFTED = 50
const TITLE = { anchor: 'start', size: 17, weight: 680 } as const
const NOTE = { size: 14, color: 'var(--dim)' }
const FOLDS = 8

function Booth(props: Size & { world: WorldView; leader: string | null; isOpen: boolean }) {
  const { width, height, world, leader, isOpen } = props
  const servers = world.processes.filter(({ role }) => role === 'server').slice(0, 9)
  const columns = width > 2 * height ? servers.length : 2
  const rows = Math.ceil(servers.length / columns)
  const cell = Math.min(width / columns, (height - 24) / rows)
  return (
    <>
      <rect width={width} height={height} rx={14} fill="var(--stage)" />
      {isOpen &&
        servers.map(({ id, status }, i) => {
          const row = Math.floor(i / columns)
          const across = (i % columns) - (Math.min(columns, servers.length - row * columns) - 1) / 2
          const at = `${width / 2 + across * cell},${height / 2 + 14 + (row - (rows - 1) / 2) * cell}`
          return (
            <g
              key={id}
              role="img"
              aria-label={`${who(id)} is ${status}`}
              data-server={id}
              data-status={status}
              transform={`translate(${at})`}
            >
              <Machine size={cell * 0.7} color="var(--blue)" text={who(id)} status={status} crowned={id === leader} />
            </g>
          )
        })}
      <g className="latency-curtain" style={{ transform: `scaleY(${isOpen ? 12 / height : 1})` }}>
        {range(FOLDS).map((i) => (
          <path
            key={i}
            d={`M${(i * width) / FOLDS},0v${height - 12}q${width / FOLDS / 2},22 ${width / FOLDS},0V0z`}
            fill={`color-mix(in oklch, var(--violet) ${i % 2 === 0 ? 100 : 86}%, var(--panel))`}
          />
        ))}
      </g>
      <rect x={-4} y={-3} width={width + 8} height={9} rx={4.5} fill="var(--gold)" />
      {!isOpen && (
        <Label
          text={`${servers.length} servers`}
          x={width / 2}
          y={height / 2}
          size={22}
          weight={700}
          color="var(--on-strong)"
        />
      )}
    </>
  )
}
