import { plural, who } from '../../../kit/index.ts'
import {
  type Box,
  Card,
  Label,
  type LabProps,
  Move,
  Outdoors,
  type Layout,
  type Room,
  Scene,
  StagePart,
} from '../../../ui/index.ts'
import type { ChainView, SearchView } from '../view-model/view-types.ts'
import { describe } from './describe.ts'
import { Coin, Cube, goalOf, SHARED } from './marks.tsx'
import { Miner } from './mine/Miners.tsx'
import { leastRoom } from './mine/layout.ts'

interface BenchLayout extends Layout, Room {
  ground: number
  robot: { x: number; size: number }
  block: Box
  list: Box
  /** One dot for each try. */
  heap: Box
}

function layout(room: Room): BenchLayout {
  const { width, height, narrow } = room
  const spots = new Map()
  if (narrow) {
    const block = { x: width - 216, y: 22, width: 196, height: 132 }
    const list = { x: 10, y: 196, width: width - 20, height: 132 }
    const heap = { x: 14, y: 338, width: width - 28, height: height - 346 }
    return { ...room, spots, ground: 154, robot: { x: 60, size: 78 }, block, list, heap }
  }
  const unit = Math.min(width, 1240) / 100
  const ground = height * 0.72
  const left = (width - 100 * unit) / 2
  const tall = Math.min(ground - 36, 280)
  const block = { x: left + 21 * unit, y: ground - tall + 14, width: 25 * unit, height: tall - 14 }
  const list = { x: left + 58 * unit, y: ground - tall - 8, width: 39 * unit, height: tall }
  const heap = { x: left + 3 * unit, y: ground + 12, width: 94 * unit, height: height - ground - 20 }
  return { ...room, spots, ground, robot: { x: left + 9.5 * unit, size: 12.5 * unit }, block, list, heap }
}

const noMessages = () => null

/** One miner with the block that it hashes, its latest tries, and a dot for each try so far. */
export function Bench({ search, ...props }: LabProps<ChainView> & { search: SearchView }) {
  const { view } = props
  const { by, attempts } = search
  const status = view.nodes.find(({ id }) => id === by)?.status ?? 'up'
  const hasWon = attempts[0]?.wins === true
  return (
    <Scene
      {...props}
      className="chain"
      label={`${by} searches a nonce`}
      layout={layout}
      least={leastRoom}
      message={noMessages}
      cuts="none"
    >
      {(laid) => (
        <>
          <Outdoors width={laid.width} height={laid.height} horizon={laid.ground - 4} ground="sand" />
          <Move x={laid.robot.x} y={laid.ground - laid.robot.size / 2}>
            <Miner
              {...{ status, id: by, size: Math.round(laid.robot.size) }}
              label={describe(view, by)}
              color={SHARED}
              face={hasWon ? 'happy' : 'calm'}
              isMasked={false}
            />
          </Move>
          <Candidate search={search} box={laid.block} />
          <Arrow layout={laid} />
          <Hashes search={search} box={laid.list} goal={goalOf(view.target)} />
          <Heap box={laid.heap} tries={attempts[0]?.count ?? 0} hasWon={hasWon} />
        </>
      )}
    </Scene>
  )
}

function Candidate({ search: { height, parent, payment, attempts }, box }: { search: SearchView; box: Box }) {
  const edge = box.width / 2 - 14
  const line = box.height / 4.4
  const size = box.width > 280 ? 24 : box.width > 220 ? 20 : 16
  const name = { x: -edge, size, anchor: 'start' } as const
  const value = { x: edge, size, anchor: 'end' } as const
  return (
    <g transform={`translate(${box.x + box.width / 2} ${box.y + box.height / 2})`}>
      <Cube
        width={box.width}
        height={box.height}
        color={SHARED}
        look={attempts[0]?.wins === true ? 'valid' : 'secret'}
      />
      <Label {...name} text={`Block #${height}`} y={-1.5 * line} size={size + 2} weight={700} />
      <Label
        {...name}
        text={payment === null ? 'no payment' : `${who(payment.from)} pays ${who(payment.to)}`}
        y={-0.5 * line}
      />
      {payment !== null && <Coin x={edge - 16} y={-0.5 * line} r={size - 2} amount={payment.amount} />}
      <StagePart name="parent">
        <Label {...name} text="parent" y={0.5 * line} color="var(--dim)" />
        <Label {...value} text={parent.slice(0, 6)} className="mono" y={0.5 * line} color="var(--dim)" />
      </StagePart>
      <rect className="card" x={-edge - 7} y={1.07 * line} width={2 * edge + 14} height={0.86 * line} rx={8} />
      <Label {...name} text="nonce" y={1.5 * line} weight={700} />
      <Label {...value} text={`${attempts[0]?.nonce ?? '?'}`} className="mono" y={1.5 * line} weight={700} />
    </g>
  )
}

function Arrow({ layout: { block, list, narrow } }: { layout: BenchLayout }) {
  const from = block.x + block.width + 18
  const to = list.x - 10
  const y = block.y + block.height / 2
  const x = block.x + block.width / 2
  return narrow ? (
    <>
      <path className="chain-link" d={`M${x} 162v26m-7 -8l7 8l7 -8`} />
      <Label text="SHA-256" x={x - 16} y={175} anchor="end" weight={640} />
    </>
  ) : (
    <>
      <path className="chain-link" d={`M${from} ${y}H${to}m-9 -8l9 8l-9 8`} />
      <Label text="SHA-256" x={(from + to) / 2} y={y - 22} width={to - from + 10} size={17} weight={640} />
    </>
  )
}

function Hashes({ search: { attempts }, box, goal }: { search: SearchView; box: Box; goal: string }) {
  const line = box.height / 5.4
  const left = box.x + 18
  const right = box.x + box.width - 18
  const size = box.width > 450 ? 23 : box.width > 380 ? 19 : 15
  return (
    <>
      <Card {...box} />
      <Label
        text={`Wanted: a hash that ${goal}`}
        x={box.x + box.width / 2}
        y={box.y + line * 0.7}
        width={box.width - 20}
        size={size + 1}
        weight={700}
      />
      {attempts.length === 0 && (
        <Label text="no try yet" x={box.x + box.width / 2} y={box.y + line * 3} size={size} color="var(--dim)" />
      )}
      {attempts.map(({ nonce, hash, wins }, i) => {
        const row = { y: box.y + line * (i + 1.75), size, weight: i === 0 ? 700 : 400 }
        const color = wins ? 'var(--ok)' : i === 0 ? 'var(--ink)' : 'var(--dim)'
        return (
          <g key={hash} data-wins={wins}>
            {wins && (
              <rect
                x={left - 9}
                y={row.y - line / 2}
                width={right - left + 18}
                height={line}
                rx={8}
                style={{ fill: 'var(--green-soft)' }}
              />
            )}
            <Label {...row} text={`nonce ${nonce}`} x={left} anchor="start" color={color} className="chain-digits" />
            <Label {...row} text={`${hash.slice(0, 10)}…`} x={right - 28} anchor="end" color={color} className="mono" />
            <Label {...row} text={wins ? '✓' : '✕'} x={right} anchor="end" color={color} />
          </g>
        )
      })}
    </>
  )
}

function Heap({ box, tries, hasWon }: { box: Box; tries: number; hasWon: boolean }) {
  if (tries === 0) return null
  const field = { width: box.width, height: box.height - 28 }
  const pitch = Math.min(14, Math.sqrt((field.width * field.height) / tries) * 0.85)
  const perRow = Math.floor(field.width / pitch)
  const at = (i: number) =>
    `M${(box.x + ((i % perRow) + 0.5) * pitch).toFixed(1)} ${(box.y + 28 + (Math.floor(i / perRow) + 0.5) * pitch).toFixed(1)}h0`
  return (
    <g className="chain-heap" strokeWidth={pitch * 0.66}>
      <Label
        text={plural(tries, 'try', 'tries')}
        x={box.x}
        y={box.y + 12}
        anchor="start"
        size={20}
        weight={700}
        className="chain-digits"
      />
      <path d={Array.from({ length: tries - Number(hasWon) }, (_, i) => at(i)).join('')} />
      {hasWon && <path data-wins d={at(tries - 1)} strokeWidth={pitch * 1.2} />}
    </g>
  )
}
