import { Bubble, inset, Label, Machine, middleOf, Server, Stroke } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import { isToldToAbort } from '../../view-model/shop/focus.ts'
import { CHALK, paint } from '../marks.tsx'
import { WOOD } from './art.tsx'
import { type PartProps, statusOf } from './Counter.tsx'
import { describeInShop } from './describe.ts'
import type { FloorLayout } from './floor-layout.ts'

/** The coordinator and its log, on a beam that spans the counter. */
export function Desk({ shop, ticket, layout }: PartProps) {
  const { desk, size, narrow, small } = layout
  const status = statusOf(shop, 'desk')
  const isDown = status === 'down'
  const { width, height } = desk
  const beam = narrow ? 7 : size(38, 24)
  const base = height / 2 - beam
  const robot = narrow ? 40 : (height - beam) / 1.2
  // The participants of two-phase commit cannot read the log of a crashed coordinator.
  const isShut = isDown && shop.commit === 'twoPhase'
  const logged = isShut ? 'commit? abort?' : (ticket?.log ?? 'empty')
  const title = isShut ? 'Log: out of reach' : ticket ? `Log: ${nameOf(ticket.customer)}’s order` : 'Log on disk'
  const role = shop.commit === 'saga' ? 'orchestrator' : 'coordinator'
  const protocol = shop.commit === 'saga' ? 'Saga' : 'Two-phase commit'
  const state = isDown ? 'crashed' : status
  const text = { x: 56 - width / 2, anchor: 'start', size: small } as const
  const job = status !== 'up' ? state : shop.commit === 'saga' ? 'saga orchestrator' : '2PC coordinator'
  const sign = `${protocol}: the order desk is the ${role}${status === 'up' ? '' : ` (${state})`}`
  const place = { x: narrow ? 27 - width / 2 : 0, y: base - robot / 2 }
  const bar = { x: -width / 2, width, height: beam, rx: beam / 3 }
  return (
    <Server id="desk" label={`${describeInShop(shop, 'desk')}, the ${role}`}>
      <Machine {...place} size={robot} color="var(--teal)" text={robot > 58 ? 'desk' : ''} />
      {narrow ? (
        <>
          <Label {...text} text="Order desk" y={-17} size={18} weight={700} />
          <Label {...text} text={job} y={2.5} color={paint(isDown ? 'fault' : 'dim')} weight={isDown ? 680 : 400} />
          <Label {...text} text={`log: ${logged}`} y={19.5} weight={660} />
        </>
      ) : (
        <g transform={`translate(0 ${base})`}>
          <rect className="tx-fades" {...bar} fill={paint(isDown ? 'tx-off' : 'tx-paint')} />
          <rect x={-width / 2 - 4} width={width + 8} height={beam / 6} rx={beam / 10} fill={WOOD} />
          <Label text={sign} y={beam * 0.57} size={size(18, small)} weight={660} color={CHALK} />
          <Log {...{ layout, robot, isShut, logged, title }} hasCommit={ticket?.hasCommit} />
        </g>
      )}
    </Server>
  )
}

/** The coordinator's question while it collects the votes, and then its decision. */
export function Question({ shop, ticket, layout: { desk, size, narrow } }: PartProps) {
  const isAsking = ticket?.desk?.course === 'voting' && ticket.cells.some(({ second }) => second === 'due')
  const isAborting =
    ticket?.desk === null && (ticket.why !== null || ticket.cells.some((cell) => isToldToAbort(ticket, cell)))
  const text = ticket?.hasCommit ? 'Commit!' : isAsking ? 'Can you commit?' : isAborting ? 'Abort!' : undefined
  if (text === undefined || shop.commit === 'saga' || statusOf(shop, 'desk') !== 'up' || narrow) return null
  const to = { x: desk.x - size(60, 36), y: desk.y - size(22, 12) }
  return <Bubble {...{ to, text }} side="left" size={size(21, 14)} hue={6} />
}

interface LogProps {
  layout: FloorLayout
  title: string
  logged: string
  hasCommit: boolean | undefined
  isShut: boolean
  /** The size of the robot beside it. */
  robot: number
}

const COVER = '#8a4b3c'

/** A ring binder that stands on the beam. */
function Log({ layout: { size }, title, logged, hasCommit, isShut, robot }: LogProps) {
  const width = size(206, 148)
  const height = Math.max(48, robot * 0.92)
  const rim = size(6, 3)
  const color = paint(isShut ? 'tx-chalk' : hasCommit ? 'green' : hasCommit === false ? 'dim' : 'ink')
  const page = { x: 2 * rim, y: rim, width: width - 3 * rim, height: height - 2 * rim }
  const rings = [0.22, 0.5, 0.78].map((share) => `M${-rim / 2},${height * share}h${rim * 3}`).join('')
  return (
    <g transform={`translate(${robot * 0.62 + size(26, 14)} ${-height})`}>
      <rect {...{ width, height }} rx={rim * 1.4} fill={COVER} />
      {!isShut && <rect {...page} rx={rim / 2} fill={paint(hasCommit ? 'green-soft' : 'panel')} />}
      {!isShut && <path d={`M${4 * rim},${height * 0.45}H${width - 3 * rim}`} stroke={paint('line-strong')} />}
      <Stroke d={rings} color="#aab4c4" width={rim * 0.8} />
      <Label
        text={title}
        x={middleOf(page).x}
        y={height * 0.36 - 5}
        size={size(15, 14)}
        color={isShut ? color : paint('dim')}
      />
      <Label
        text={logged}
        box={inset(page, 2.5 * rim)}
        y={height * 0.69}
        size={size(22, 15)}
        weight={700}
        color={color}
      />
    </g>
  )
}
