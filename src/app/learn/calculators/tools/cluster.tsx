import { range } from 'd3'
import type { Size } from '../../../../ui/use-size.ts'
import { isAnswered } from '../../../../calculators/facts.ts'
import { calculators, choose, MAX_SERVERS } from '../../../../calculators/formulas.ts'
import { YEAR } from '../../../../calculators/quantity.ts'
import { clusterTrial } from '../../../../calculators/trials.ts'
import { actions } from '../../../core/actions.ts'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { COUNT, type PictureProps, SHARE, tool } from '../tool.ts'
import { amount, counted, percent } from '../words.ts'
import { Cross, Drag, Note, Robot, Text } from './parts.tsx'
import { QUESTIONS } from '../questions.ts'

type V = { servers: number; up: number; shared: number }

const { downtime, quorum, tolerated } = calculators
const UP_STOPS = [0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.98, 0.99, 0.995, 0.999, 0.9999]

const shareDown = (servers: number, up: number, shared: number): number => shared + (1 - shared) * downtime(servers, up)
const minutes = (servers: number, up: number, shared: number): number => (shareDown(servers, up, shared) * YEAR) / 60
const barText = (m: number): string =>
  m < 0.01 && m > 0 ? '<0.01' : m < 10 ? String(Number(m.toPrecision(2))) : amount(m)
/** The size that `servers` is compared with: the odd size below it. */
const rival = (servers: number): number => Math.max(1, servers - 1 - (servers % 2))
/** The number of smallest sets of failures that stop the cluster. */
const ways = (servers: number): number => choose(servers, tolerated(servers) + 1)
const subsets = (n: number, k: number): number[][] =>
  k === 0 ? [[]] : range(n).flatMap((last) => subsets(last, k - 1).map((set) => [...set, last]))

export const cluster = tool<V>({
  id: 'cluster',
  ...QUESTIONS.cluster,
  main: 'servers',
  fields: {
    servers: { ...COUNT, label: 'Servers', initial: '4', max: MAX_SERVERS, stops: range(1, 10) },
    up: { ...SHARE, label: 'Each server is up', initial: '99 %', stops: UP_STOPS },
    shared: { ...SHARE, label: 'Shared power is off', initial: '0 %', stops: [0, 0.00001, 0.0001, 0.001, 0.01] },
  },
  Picture,
  sentence({ servers, up, shared }) {
    const own = minutes(servers, up, shared)
    const other = minutes(rival(servers), up, shared)
    const survives = `${counted(servers, 'server')} ${servers === 1 ? 'survives' : 'survive'} ${counted(tolerated(servers), 'failure')}`
    if (servers % 2 === 1 || own <= other) return `${survives}, with ${counted(own, 'minute')} of downtime a year.`
    return `${servers} servers are less safe than ${servers - 1}: they survive no more failures, and are down ${amount(own)} minutes a year instead of ${amount(other)}.`
  },
  note: ({ servers, up, shared }) =>
    `Down ${percent(shareDown(servers, up, shared))} of the time, if servers ${shared > 0 ? 'otherwise ' : ''}fail independently. Power cuts and bad releases hit several at once, and elections are not counted.`,
  take: ({ servers }) => (servers.length === 0 ? {} : { servers: servers.length }),
  needs: 'This run has no servers to count.',
  trial: {
    scenario: ({ servers }) => (servers > 9 ? 'The Raft lab runs at most 9 servers.' : clusterTrial(servers)),
    compare({ servers }, facts) {
      const cut = servers > 1 ? 2 : 0
      const answered = (from: number, count: number) => {
        const ended = facts.operations.slice(from, from + count).filter((one) => one.return !== null)
        return ended.length < count ? null : String(ended.filter((one) => isAnswered(facts, one)).length)
      }
      const most = tolerated(servers)
      return [
        { what: 'Halves that can write after a cut', formula: String(servers % 2), measured: answered(0, cut) },
        {
          what: `Crashes that a cluster of ${servers} survives`,
          formula: String(most),
          measured: answered(cut, most + 1),
        },
      ].slice(cut === 0 ? 1 : 0)
    },
  },
})

const ROBOTS_WIDTH = 330
const LEAST_BRICK = 13

function Picture(props: PictureProps<V>) {
  const { width, height, values } = props
  if (width < 1100) return <Bars {...props} />
  return (
    <>
      <Robots isDark={values.shared > 0} servers={values.servers} height={height} />
      <g transform={`translate(${ROBOTS_WIDTH},0)`}>
        <Bars {...props} width={width - ROBOTS_WIDTH} />
      </g>
    </>
  )
}

/** The cluster with as many servers down as it survives, or during a power cut. */
function Robots({ servers, height, isDark }: { servers: number; isDark: boolean; height: number }) {
  const drawn = servers > 12 ? 0 : servers
  const width = ROBOTS_WIDTH - 50
  const columns = drawn > 9 ? 4 : drawn > 4 ? 3 : Math.min(2, drawn)
  const rows = Math.ceil(drawn / columns)
  const cell = Math.min(130, width / columns, (height - 96) / rows)
  return (
    <>
      <rect width={width + 16} height={height} rx={16} fill="var(--stage)" />
      {range(drawn).map((i) => {
        const row = Math.floor(i / columns)
        const x = 8 + width / 2 + ((i % columns) - (Math.min(columns, drawn - row * columns) - 1) / 2) * cell
        const y = (height - 56) / 2 + (row - (rows - 1) / 2) * cell
        const status = i < quorum(servers) && !isDark ? 'up' : 'down'
        return <Robot key={i} {...{ x, y, status }} size={cell * 0.72} text={`n${i + 1}`} face="happy" />
      })}
      <text className="name mid" x={8 + width / 2} y={height - 40}>
        {isDark ? 'A power cut stops all' : `${tolerated(servers) || 'None'} of ${servers} may fail`}
      </text>
      <Note text={`A majority is ${quorum(servers)}.`} x={8 + width / 2} y={height - 22} anchor="middle" />
    </>
  )
}

function Bars({ values: { servers, up, shared }, width, height, facts, isAsking, set }: PictureProps<V>) {
  const narrow = isNarrow(width)
  const count = narrow ? 4 : 7
  const first = Math.min(MAX_SERVERS - count + 1, servers < count ? 1 : servers - count + 2)
  const sizes = range(first, first + count)
  const left = narrow ? 56 : 76
  const step = (width - left) / count
  const x = (n: number) => left + (n - first + 0.5) * step
  const base = height - (narrow ? 64 : 62)
  const was = isAsking ? servers : rival(servers)
  const tall = base - 54
  const scale = tall / (Math.max(minutes(servers, up, shared), minutes(was, up, shared)) * (isAsking ? 1.6 : 1.14) || 1)
  const choice = {
    onDrag: (px: number) =>
      set('servers', Math.max(first, Math.min(first + count - 1, first + (px - left) / step - 0.5))),
  }
  return (
    <>
      <text className={narrow ? 'note' : 'title'} y={14}>
        Downtime, in minutes a year
      </text>
      <Drag x={left} y={0} width={width - left} height={height} {...choice} />
      {sizes.map((n) => (
        <g key={n} transform={`translate(${x(n)},${base})`}>
          <Column
            {...{ n, was, tall }}
            width={step - (narrow ? 6 : 14)}
            height={isAsking && n > servers ? 0 : minutes(n, up, shared) * scale}
            text={isAsking && n > servers ? '?' : barText(minutes(n, up, shared))}
            shared={((shared * YEAR) / 60) * scale}
            isLit={n === servers || n === was}
            ids={facts?.servers.length === n ? facts.servers : null}
          />
        </g>
      ))}
      {shared === 0 && servers % 2 === 0 && up > 0.9 && up < 1 && width - x(servers) - step / 2 > 270 && tall > 110 ? (
        <Reason servers={servers} x={x(servers) + step / 2} y={base - tall} height={tall / 2} />
      ) : (
        shared === 0 &&
        width > 310 &&
        (minutes(servers, up, shared) * scale) / ways(servers) >= LEAST_BRICK && <Key x={width - 108} y={9} />
      )}
      <Sizes {...{ sizes, servers, was, x }} y={base + 24} />
    </>
  )
}

interface ColumnProps extends Size {
  n: number
  was: number
  tall: number
  text: string
  isLit: boolean
  /** The part of the height that the shared power supply causes. */
  shared: number
  /** The run's servers, if it has this size. */
  ids: readonly string[] | null
}

/** The gap in a bar that is too tall for the chart. */
const BREAK = { fill: 'none', stroke: 'var(--panel)', strokeWidth: 7 }

/** A bar. If there is room, it is built from one brick for each smallest set of failures that stops the cluster. */
function Column({ n, was, tall, width, height, text, isLit, shared, ids }: ColumnProps) {
  const isOver = height > tall + 1
  const shown = isOver ? tall + 8 : Math.max(1.5, height)
  const each = height / ways(n)
  const hasBricks = isLit && shared === 0 && each >= LEAST_BRICK
  const fill = `var(--${isLit ? (n === was ? 'blue' : 'violet') : 'line-strong'})`
  return (
    <>
      <g pointerEvents="none">
        {!hasBricks && (
          <rect
            className="calc-glide"
            x={-width / 2}
            y={-shown}
            width={width}
            height={shown}
            rx={Math.min(8, shown / 2)}
            fill={fill}
          />
        )}
        {shared > 0 && height > 0 && (
          <rect
            x={-width / 2}
            y={-shared}
            width={width}
            height={shared}
            rx={4}
            fill="var(--gold-soft)"
            stroke="var(--gold)"
          />
        )}
        {shared > 24 && height > 0 && (
          <text className="mid" y={5 - shared / 2}>
            power
          </text>
        )}
        {isOver && <path d={`M${-width / 2},${34 - shown}${`l${width / 6},-9 ${width / 6},9`.repeat(3)}`} {...BREAK} />}
        <text className={isLit ? 'big mid' : 'note mid'} y={-shown - 8}>
          {text}
        </text>
      </g>
      {hasBricks &&
        subsets(n, tolerated(n) + 1).map((down, i) => (
          <Brick key={down.join()} {...{ n, was, down, width, ids, i }} height={each} />
        ))}
    </>
  )
}

type BrickProps = Pick<ColumnProps, 'n' | 'was' | 'width' | 'height' | 'ids'> & { down: number[]; i: number }

function Brick({ n, was, down, width, height, ids, i }: BrickProps) {
  const pitch = Math.min(24, (width - 6) / n)
  const r = Math.min(pitch * 0.36, height * 0.28)
  const names = down.map((k) => ids?.[k] ?? '')
  const crash = () => actions.dispatchAll(names.map((process) => ({ type: 'crash', process })))
  const label = `Crash ${names.join(' and ')} in the run`
  return (
    <g
      className="calc-brick"
      transform={`translate(0,${-(i + 0.5) * height + 1.5})`}
      style={{ animationDelay: `${i * 50}ms` }}
      pointerEvents={ids === null ? 'none' : undefined}
      {...(ids !== null && { role: 'button', tabIndex: 0, onClick: crash })}
      onKeyDown={(event) => event.key === 'Enter' && crash()}
    >
      {ids !== null && <title>{label}</title>}
      <rect
        x={-width / 2}
        y={1.5 - height / 2}
        width={width}
        height={height - 3}
        rx={Math.min(9, height / 4)}
        fill={`var(--${down.some((k) => k >= was) ? 'violet' : 'blue'}-soft)`}
      />
      {range(n).map((k) => {
        const x = (k - (n - 1) / 2) * pitch
        if (down.includes(k)) return <Cross key={k} x={x} y={0} r={r * 0.68} />
        return <circle key={k} cx={x} r={r} fill={`var(--${k < was ? 'blue' : 'violet'})`} />
      })}
    </g>
  )
}

function Reason({ servers, x, y, height }: { servers: number; x: number; y: number; height: number }) {
  return (
    <g transform={`translate(${x},${y})`} pointerEvents="none">
      <path d={`M2,3h10V${height}h-10`} fill="none" stroke="var(--violet)" strokeWidth={2} />
      <text className="name" x={28} y={22} style={{ fill: 'var(--violet)', fontSize: 20 }}>
        Twice as many ways to fail
      </text>
      <Text text={`Any ${counted(servers / 2, 'failure')} can stop either.`} x={28} y={42} />
      <Text text={`That is ${ways(servers)} ways, not ${ways(servers - 1)}.`} x={28} y={63} />
      <Key x={28} y={88} />
      <circle cx={156} cy={88} r={6.5} fill="var(--violet)" />
      <Note text="the extra server" x={168} y={88} />
    </g>
  )
}

function Key({ x, y }: { x: number; y: number }) {
  return (
    <g transform={`translate(${x},${y})`}>
      <circle cx={7} r={6.5} fill="var(--blue)" />
      <Cross x={60} y={0} r={4.5} />
      <Note text="up" x={19} />
      <Note text="down" x={71} />
    </g>
  )
}

interface SizesProps {
  sizes: number[]
  servers: number
  was: number
  x(n: number): number
  y: number
}

/** The sizes, and the failures that each survives. */
function Sizes({ sizes, servers, was, x, y }: SizesProps) {
  return (
    <g transform={`translate(0,${y})`} pointerEvents="none">
      <circle className="calc-glide" r={17} fill="var(--accent)" style={{ transform: `translateX(${x(servers)}px)` }} />
      <Note text="servers" />
      <Note text="may fail" y={30} />
      {sizes.map((n) => (
        <g key={n} transform={`translate(${x(n)},0)`}>
          <text className="title mid" y={6} style={n === servers ? { fill: 'var(--accent-ink)' } : {}}>
            {n}
          </text>
          <text className={n === servers || n === was ? 'title mid' : 'note mid'} y={35}>
            {tolerated(n)}
          </text>
        </g>
      ))}
    </g>
  )
}
