import { m } from 'framer-motion'
import type { EdgeView, RingView } from '../../view-model/view-types.ts'
import { fit, Label, paint } from '../Label.tsx'
import { pointAt, showsReasons, type Space } from './space.ts'

/** The dependencies around the table. An arrow points to the transaction that must come later. */
export function Arrows({ ring, isFinal, space }: { ring: RingView; isFinal: boolean; space: Space }) {
  const label = `Dependencies: ${ring.edges.flatMap(({ says }) => says).join('; ') || 'none'}`
  return (
    <g role="img" aria-label={label}>
      {ring.edges.map((edge) => {
        const tone = !edge.inCycle || ring.prevented !== null ? 'dim' : isFinal ? 'bad' : 'warn'
        return <Arrow key={`${edge.from} ${edge.to}`} {...{ edge, ring, tone, space }} />
      })}
    </g>
  )
}

function Arrow({ edge, ring, tone, space }: { edge: EdgeView; ring: RingView; tone: string; space: Space }) {
  const { size } = space
  const points = arcOf(edge, ring, space)
  const [before, end, middle] = [
    points.at(-4),
    points.at(-1),
    points[Math.floor(points.length * (ring.nodes.length > 2 ? 0.36 : 0.5))],
  ]
  if (before === undefined || end === undefined || middle === undefined) return null
  const turn = (Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI
  const isBroken = ring.prevented !== null && edge.inCycle && ring.nodes.some(({ state }) => state === 'aborted')
  return (
    <g className="tx-edge" data-in-cycle={edge.inCycle || undefined} data-closes={edge.closes || undefined}>
      <title>{edge.says.join('; ')}</title>
      <m.path
        key={String(isBroken)}
        className="tx-line-art"
        d={`M${points
          .slice(0, -2)
          .map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`)
          .join('L')}`}
        stroke={paint(tone)}
        strokeWidth={tone === 'dim' ? size(3, 2.5) : size(5, 3.5)}
        {...(isBroken ? { strokeDasharray: '2 9' } : { initial: { pathLength: 0 }, animate: { pathLength: 1 } })}
      />
      <path
        d="M0,0l-13,-7v14z"
        fill={paint(tone)}
        transform={`translate(${end.x} ${end.y}) rotate(${turn}) scale(${size(17, 11) / 10})`}
      />
      <g transform={`translate(${middle.x} ${middle.y})`}>
        <Reason {...{ edge, ring, tone, space }} isBelow={middle.y > space.ring.y} />
      </g>
    </g>
  )
}

/** Along the ring to a neighbour. An arrow that would meet another, or pass a transaction, swerves inwards. */
function arcOf({ from, to }: EdgeView, { nodes, edges }: RingView, space: Space) {
  const { length } = nodes
  const [a = 0, b = 0] = [from, to].map((id) => nodes.findIndex((node) => node.id === id))
  const forwards = (b - a + length) % length
  const steps = forwards <= length / 2 ? forwards : forwards - length
  const angle = (share: number): number => ((a + steps * share) / length) * 2 * Math.PI
  const isFree = steps === 1 || (steps === -1 && !edges.some((other) => other.from === to && other.to === from))
  const swerve = isFree ? 0 : steps === -1 ? 0.1 : 0.22
  const ends = [0, 1].map((share) => pointAt(space, angle(share)))
  return Array.from({ length: 161 }, (_, i) =>
    pointAt(space, angle(i / 160), 1 - swerve * Math.sin((Math.PI * i) / 160) ** 0.6),
  ).filter(({ x, y }) => ends.every((one) => Math.hypot(one.x - x, one.y - y) > space.ring.radius + 8))
}

function Reason(props: { edge: EdgeView; ring: RingView; tone: string; space: Space; isBelow: boolean }) {
  const { edge, ring, tone, space, isBelow } = props
  const { size, small } = space
  const isPair = ring.nodes.length === 2
  const text = isPair
    ? `${ring.nodes.find(({ id }) => id === edge.from)?.name} must come first`
    : fit(edge.kinds[0] ?? '', 10)
  const font = isPair ? size(20, 15) : size(15, small)
  const [width, height] = [text.length * font * 0.55 + 22, font * 1.9]
  const lead = size(22, 18)
  const reasons =
    isPair && showsReasons(space)
      ? edge.says.flatMap((reason) => (space.ring.rx < 250 ? reason.split(/ (?=before T\d \w)/) : reason)).slice(0, 2)
      : []
  return (
    <>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={height / 2}
        fill={paint('panel')}
        stroke={paint(tone)}
        strokeWidth={2}
      />
      <Label y={font * 0.35} size={font} weight={680} tone={tone}>
        {text}
      </Label>
      {[...reasons.entries()].map(([i, reason]) => (
        <Label
          key={i}
          y={
            isBelow
              ? -height / 2 - size(24, 18) - (reasons.length - 1 - i) * lead
              : height / 2 + size(13, 9) + (i + 1) * lead
          }
          size={size(17, small)}
          tone="dim"
        >
          {fit(reason, 40)}
        </Label>
      ))}
    </>
  )
}
