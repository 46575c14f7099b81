import { range } from 'd3'
import { plural, who } from '../../../kit/index.ts'
import {
  Arrow,
  type Box,
  Card,
  DiagramStage,
  Label,
  type LabProps,
  middleOf,
  Move,
  Outdoors,
  Plate,
  type Room,
  StagePart,
  Stroke,
} from '../../../ui/index.ts'
import type { ChainView, SearchView } from '../view-model/view-types.ts'
import { describe } from './describe.ts'
import { Coin, Cube, goalOf, SHARED } from './marks.tsx'
import { Miner } from './mine/Miners.tsx'
import { leastRoom } from './mine/layout.ts'

/** The heap has one dot for each try. */
function layOut({ width, height, narrow }: Room) {
  if (narrow) {
    const block = { x: width - 216, y: 22, width: 196, height: 132 }
    const list = { x: 10, y: 196, width: width - 20, height: 132 }
    const heap = { x: 14, y: 338, width: width - 28, height: height - 346 }
    return { ground: 154, robot: { x: 60, size: 78 }, block, list, heap }
  }
  const unit = Math.min(width, 1240) / 100
  const ground = height * 0.72
  const left = (width - 100 * unit) / 2
  const tall = Math.min(ground - 36, 280)
  const block = { x: left + 21 * unit, y: ground - tall + 14, width: 25 * unit, height: tall - 14 }
  const list = { x: left + 58 * unit, y: ground - tall - 8, width: 39 * unit, height: tall }
  const heap = { x: left + 3 * unit, y: ground + 12, width: 94 * unit, height: height - ground - 20 }
  return { ground, robot: { x: left + 9.5 * unit, size: 12.5 * unit }, block, list, heap }
}

/** One miner with the block that it hashes, its latest tries, and a dot for each try so far. */
export function Bench({ search, ...props }: LabProps<ChainView> & { search: SearchView }) {
  const { view } = props
  const { by, attempts } = search
  const hasWon = attempts[0]?.wins === true
  const face = hasWon ? 'happy' : 'calm'
  return (
    <DiagramStage of={props} className="chain" label={`${by} searches a nonce`} least={leastRoom}>
      {(room) => {
        const { ground, robot, block, list, heap } = layOut(room)
        return (
          <>
            <Outdoors width={room.width} height={room.height} horizon={ground - 4} ground="sand" />
            <Move x={robot.x} y={ground - robot.size / 2}>
              <Miner id={by} size={Math.round(robot.size)} label={describe(view, by)} color={SHARED} face={face} />
            </Move>
            <Candidate search={search} box={block} />
            <Hashing block={block} list={list} narrow={room.narrow} />
            <Hashes search={search} box={list} goal={goalOf(view.target)} />
            <Heap box={heap} tries={attempts[0]?.count ?? 0} hasWon={hasWon} />
          </>
        )
      }}
    </DiagramStage>
  )
}

function Candidate({ search: { height, parent, payment, attempts }, box }: { search: SearchView; box: Box }) {
  const edge = box.width / 2 - 14
  const line = box.height / 4.4
  const size = box.width > 280 ? 24 : box.width > 220 ? 20 : 16
  const name = { x: -edge, size, anchor: 'start' } as const
  const pays = payment === null ? 'no payment' : `${who(payment.from)} pays ${who(payment.to)}`
  const value = { x: edge, size, anchor: 'end' } as const
  return (
    <g transform={`translate(${box.x + box.width / 2} ${box.y + box.height / 2})`}>
      <Cube width={box.width} height={box.height} color={SHARED} look={attempts[0]?.wins ? 'valid' : 'secret'} />
      <Label {...name} text={`Block #${height}`} y={-1.5 * line} size={size + 2} weight={700} />
      <Label {...name} text={pays} y={-0.5 * line} />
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

/** An arrow from the block to its hashes. */
function Hashing({ block, list, narrow }: { block: Box; list: Box; narrow: boolean }) {
  const { x, y } = middleOf(block)
  const from = narrow ? { x, y: 162 } : { x: block.x + block.width + 18, y }
  const to = narrow ? { x, y: 188 } : { x: list.x - 10, y }
  const name = narrow
    ? ({ x: x - 16, y: 175, anchor: 'end' } as const)
    : { x: (from.x + to.x) / 2, y: y - 22, width: to.x - from.x + 10, size: 17 }
  return (
    <>
      <Arrow from={from} to={to} width={3} />
      <Label text="SHA-256" {...name} weight={640} />
    </>
  )
}

function Hashes({ search: { attempts }, box, goal }: { search: SearchView; box: Box; goal: string }) {
  const line = box.height / 5.4
  const left = box.x + 18
  const right = box.x + box.width - 18
  const size = box.width > 450 ? 23 : box.width > 380 ? 19 : 15
  const words = { x: middleOf(box).x, width: box.width - 20 }
  return (
    <>
      <Card {...box} />
      <Label {...words} text={`Wanted: a hash that ${goal}`} y={box.y + line * 0.7} size={size + 1} weight={700} />
      {attempts.length === 0 && (
        <Label {...words} text="no try yet" y={box.y + line * 3} size={size} color="var(--dim)" />
      )}
      {attempts.map(({ nonce, hash, wins }, i) => {
        const row = { y: box.y + line * (i + 1.75), size, weight: i === 0 ? 700 : 400 }
        const color = wins ? 'var(--ok)' : i === 0 ? 'var(--ink)' : 'var(--dim)'
        return (
          <g key={hash} data-wins={wins}>
            {wins && <Plate x={words.x} y={row.y} width={box.width - 18} height={line} fill="var(--green-soft)" />}
            <Label {...row} text={`nonce ${nonce}`} x={left} anchor="start" color={color} className="tabular" />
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
  const text = plural(tries, 'try', 'tries')
  const field = { width: box.width, height: box.height - 28 }
  const pitch = Math.min(14, Math.sqrt((field.width * field.height) / tries) * 0.85)
  const perRow = Math.floor(field.width / pitch)
  const at = (i: number) =>
    `M${(box.x + ((i % perRow) + 0.5) * pitch).toFixed(1)} ${(box.y + 28 + (Math.floor(i / perRow) + 0.5) * pitch).toFixed(1)}h0`
  return (
    <>
      <Label text={text} x={box.x} y={box.y + 12} anchor="start" size={20} weight={700} className="tabular" />
      <Stroke
        d={range(tries - Number(hasWon))
          .map(at)
          .join('')}
        color="var(--field)"
        width={pitch * 0.66}
      />
      {hasWon && <Stroke d={at(tries - 1)} color="var(--ok)" width={pitch * 1.2} />}
    </>
  )
}
