import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import { middleOf, textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Card, Pill, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { short } from '../../narration/labels.ts'
import type { Exchange, ServerView } from '../../view-model/view-types.ts'
import { wordingsOf } from '../describe.ts'
import type { ClusterPlan } from './cluster-plan.ts'
import { CLIENT_HUE } from './Pair.tsx'

/** The first wording that fits, or else the last one cut off. */
const fitting = (wordings: readonly string[], width: number): string =>
  wordings.find((text) => textWidth(text, 14) <= width) ?? short(wordings.at(-1) ?? '', Math.floor(width / 8))

/** The memory and the disk of one server, on a card that points at it. */
export function Inside({ server, plan }: { server: ServerView; plan: ClusterPlan }) {
  const { id, status, fields, disk } = server
  const { inside: box, isSmall } = plan
  const tip = plan.spots.get(id)?.x ?? -1
  const isBelow = tip > box.x + 12 && plan.servers.length > 2
  const half = { ...box, width: box.width / 2 }
  const room = half.width - (isSmall ? 50 : 12)
  const [first] = fields
  const isErased = status === 'down'
  const memory = isErased ? ['erased by the crash', 'erased'] : first ? [...wordingsOf(first), 'in use'] : ['empty']
  const saved = disk === null ? ['nothing saved', 'empty'] : [disk.replaceAll('"', ''), 'saved data']
  return (
    <g className="workbench-inside" role="img" aria-label={`Memory of ${id}: ${memory[0]}. Disk: ${saved[0]}`}>
      <Card {...box} rx={isSmall ? 12 : 18} />
      {isBelow && (
        <path
          className="card"
          d={`M${clamp(tip, box.x + 24, box.x + box.width - 24) - 12} ${box.y + 1}l12 ${isSmall ? -9 : -18} 12 ${isSmall ? 9 : 18}`}
        />
      )}
      <Store
        box={half}
        isSmall={isSmall}
        name={isSmall ? 'Memory' : `Memory of ${id}`}
        holds={fitting(memory, room)}
        isErased={isErased}
      >
        <path d="M-24 -42v84M-8 -42v84M8 -42v84M24 -42v84" strokeWidth={4} stroke="var(--line-strong)" />
        <rect x={-44} y={-34} width={88} height={68} rx={10} />
        {(isErased || first) && (
          <rect
            className="workbench-data"
            data-erased={isErased || undefined}
            x={-28}
            y={-16}
            width={56}
            height={32}
            rx={16}
          />
        )}
        <StatusBadge
          status={isErased ? 'down' : 'up'}
          x={isSmall ? 30 : 42}
          y={isSmall ? -40 : -32}
          r={isSmall ? 20 : 13}
        />
      </Store>
      <Store
        box={{ ...half, x: box.x + half.width }}
        isSmall={isSmall}
        name={isSmall ? 'Disk' : `Disk of ${id}`}
        holds={fitting(saved, room)}
      >
        <path d="M-38 -28v56a38 12 0 0 0 76 0v-56" />
        <ellipse cy={-28} rx={38} ry={12} />
        {disk !== null && <rect className="workbench-data" x={-26} y={-6} width={52} height={30} rx={15} />}
      </Store>
    </g>
  )
}

interface StoreProps {
  box: Box
  isSmall: boolean
  name: string
  holds: string
  isErased?: boolean
  /** The icon, around the origin. */
  children: React.ReactNode
}

function Store({ box, isSmall, name, holds, isErased, children }: StoreProps) {
  const { x, y } = middleOf(box)
  const text = isSmall ? { x: box.x + (box.width > 180 ? 60 : 52) } : { x, textAnchor: 'middle' as const }
  return (
    <>
      <g
        className="workbench-icon"
        transform={isSmall ? `translate(${box.x + 28} ${y}) scale(0.42)` : `translate(${x} ${box.y + 66})`}
      >
        {children}
      </g>
      <text
        className="name"
        {...text}
        y={isSmall ? y - 4 : y + 47}
        style={{ fontSize: isSmall ? (box.width > 180 ? 17 : 14) : 19 }}
      >
        {name}
      </text>
      <text className="note" data-erased={isErased || undefined} {...text} y={isSmall ? y + 15 : y + 70}>
        {holds}
      </text>
    </>
  )
}

const TOLD = { waiting: 'awaits a reply', ok: 'got its reply', failed: 'was refused', open: 'got no answer' } as const

/** One figure for all clients, with a request and its outcome. */
export function Client({
  name,
  exchange,
  plan: { client: box, isSmall },
}: {
  name: string
  exchange: Exchange | undefined
  plan: ClusterPlan
}) {
  const { x, y } = middleOf(box)
  const told = exchange === undefined ? 'has not asked' : TOLD[exchange.verdict]
  const words = exchange?.request.split(' ') ?? []
  const request = fitting(
    [words.join(' '), words.slice(words.length > 1 ? 1 : 0).join(' ')],
    box.width - (isSmall ? 56 : 20),
  )
  return (
    <g role="img" aria-label={`${name}: ${exchange?.request ?? ''} ${told}`}>
      <Person
        x={isSmall ? box.x + 17 : x}
        y={isSmall ? y + 8 : y + 24}
        size={isSmall ? 42 : 78}
        hue={CLIENT_HUE}
        hair={5}
        mood={exchange?.verdict === 'ok' ? 'happy' : exchange?.verdict === 'open' ? 'worried' : 'calm'}
      />
      <Presence>
        {exchange && (
          <Appear key="request" x={isSmall ? x + 18 : x} y={box.y + 22}>
            <Pill
              text={request}
              color={exchange.verdict === 'failed' ? 'var(--bad)' : 'var(--violet)'}
              hollow={exchange.verdict !== 'ok'}
            />
          </Appear>
        )}
      </Presence>
      {(!isSmall || exchange === undefined) && (
        <text
          className="name mid"
          x={isSmall ? x + 12 : x}
          y={isSmall ? y - 4 : y + 47}
          style={{ fontSize: isSmall ? 14 : 19 }}
        >
          {name}
        </text>
      )}
      <text className="note mid" x={x} y={isSmall ? y + 24 : y + 70}>
        {told}
      </text>
    </g>
  )
}
