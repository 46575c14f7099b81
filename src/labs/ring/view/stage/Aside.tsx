import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { RingLabView } from '../../view-model/view-types.ts'
import { ownerColor, ownerInk } from '../colours.ts'
import { dialOf } from './Dial.tsx'
import type { Moves } from './use-moves.ts'

/** The pictures are drawn at this size, and scaled to their box. */
const [WIDTH, HEIGHT] = [416, 520]

interface Key {
  key: string
  place: number
  /** An index into the servers. */
  owner: number
}

/** Beside a simple ring: the way of its first key, the keys of each server, or what a change of servers has moved. */
export function Aside({ box, view, moves }: { box: Box; view: RingLabView; moves: Moves }) {
  const servers = view.servers.map(({ id }) => id)
  const stored = view.keys.map(({ key, place, owners }) => ({ key, place, owner: servers.indexOf(owners[0] ?? '') }))
  const asked = view.requests[0]?.key
  const first = stored[0] ?? (asked && { key: asked.key, place: asked.place, owner: -1 })
  const scale = Math.min(1, box.width / WIDTH, box.height / HEIGHT)
  const [x, y] = [box.x + (box.width - WIDTH * scale) / 2, box.y + (box.height - HEIGHT * scale) / 2]
  const count = view.circle?.at.length ?? 1
  return (
    <g className="ring-aside" transform={`translate(${x} ${y}) scale(${scale})`}>
      {moves.size > 0 && moves.before !== count ? (
        <Moved keys={stored} moved={[...moves.keys()]} before={moves.before} after={count} />
      ) : first && stored.length <= 1 ? (
        <Way of={first} server={servers[first.owner]} />
      ) : (
        <Shelves keys={stored} servers={servers} />
      )}
    </g>
  )
}

function Tag(props: { x: number; y: number; text: string; owner: number | null; isSolid?: boolean; width?: number }) {
  const { x, y, text, owner, isSolid, width = 84 } = props
  const color = owner === null ? 'var(--dim)' : ownerColor(owner)
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect
        x={-width / 2}
        y={-18}
        {...{ width, height: 36, rx: 10 }}
        style={{ fill: color }}
        opacity={isSolid ? 1 : 0.14}
      />
      <text className="mid" y={6} style={{ fontSize: 18, fontWeight: 580, fill: isSolid ? 'var(--on-strong)' : color }}>
        {text.length > 6 ? `${text.slice(0, 5)}…` : text}
      </text>
    </g>
  )
}

function ServerDisc({ x, y, r, id, index }: { x: number; y: number; r: number; id: string; index: number }) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle r={r} style={{ fill: ownerColor(index) }} />
      <text className="name mid" y={r * 0.25} style={{ fontSize: Math.max(19, r * 0.7), fill: ownerInk(index) }}>
        {id}
      </text>
    </g>
  )
}

const Way = memoByValue(function Way({ of: { key, place, owner }, server }: { of: Key; server: string | undefined }) {
  const arrow = (y: number, title: string, text: string) => (
    <g transform={`translate(90 ${y})`}>
      <path className="ring-arrow" d="M0 0v84m-10 -11l10 11 10 -11" />
      <text className="name" x={34} y={36}>
        {title}
      </text>
      <text className="note" x={34} y={62} style={{ fontSize: 18 }}>
        {text}
      </text>
    </g>
  )
  const color = owner < 0 ? 'var(--dim)' : ownerColor(owner)
  return (
    <>
      <rect x={10} y={26} width={160} height={60} rx={16} style={{ fill: color }} opacity={0.14} />
      <text className="name mid" x={90} y={66} style={{ fontSize: key.length > 7 ? 20 : 30, fill: color }}>
        {key.slice(0, 12)}
      </text>
      {arrow(102, 'Hash it', 'any name becomes a number')}
      <circle className="ring-hub" cx={90} cy={244} r={42} style={{ color }} />
      <text className="name mid" x={90} y={258} style={{ fontSize: 40 }}>
        {dialOf(place)}
      </text>
      <Presence>
        {server !== undefined && (
          <Appear key="owner" x={0} y={0}>
            {arrow(302, 'Walk clockwise', 'the first server stores it')}
            <ServerDisc x={90} y={444} r={42} id={server} index={owner} />
          </Appear>
        )}
      </Presence>
    </>
  )
})

const Shelves = memoByValue(function Shelves({ keys, servers }: { keys: readonly Key[]; servers: readonly string[] }) {
  const step = Math.min(84, 420 / servers.length)
  const height = 96 + step * servers.length
  return (
    <g transform={`translate(0 ${(HEIGHT - height) / 2})`}>
      <Card x={0} y={0} width={WIDTH} height={height} />
      <text className="name" x={24} y={48}>
        Who stores what
      </text>
      {servers.map((id, i) => {
        const own = keys.filter(({ owner }) => owner === i)
        const y = 76 + (i + 0.5) * step
        const shown =
          own.length > 4 ? [...own.slice(0, 3).map(({ key }) => key), `+${own.length - 3}`] : own.map(({ key }) => key)
        return (
          <g key={id}>
            <ServerDisc x={50} y={y} r={Math.min(26, step / 2 - 2)} id={id} index={i} />
            {shown.map((text, k) => (
              <Tag key={text} x={125 + k * 78} y={y} width={72} text={text} owner={i} />
            ))}
          </g>
        )
      })}
    </g>
  )
})

/** The keys that moved, and those that would have if a key's server were its hash on the dial modulo the number of servers. */
const Moved = memoByValue(function Moved(props: {
  keys: readonly Key[]
  moved: string[]
  before: number
  after: number
}) {
  const { keys, moved, before, after } = props
  const dealt = keys.filter(({ place }) => dialOf(place) % before !== dialOf(place) % after).map(({ key }) => key)
  const card = (y: number, title: string, text: string, which: string[], isReal: boolean) => (
    <g transform={`translate(0 ${y})`}>
      <Card x={0} y={0} width={WIDTH} height={250} />
      <text className="name" x={24} y={44}>
        {title}
      </text>
      <text className="note" x={24} y={71} style={{ fontSize: 18 }}>
        {text}
      </text>
      {keys.map(({ key, owner }, i) => (
        <Tag
          key={key}
          x={66 + (i % 4) * 94.5}
          y={114 + Math.floor(i / 4) * 46}
          text={key}
          owner={isReal && which.includes(key) ? owner : null}
          isSolid={which.includes(key)}
        />
      ))}
    </g>
  )
  return (
    <>
      {card(0, `With the ring: ${moved.length} move`, 'only those on one arc', moved, true)}
      {card(
        270,
        `Without it: ${dealt.length} would move`,
        `server = hash mod ${before}, then hash mod ${after}`,
        dealt,
        false,
      )}
    </>
  )
})
