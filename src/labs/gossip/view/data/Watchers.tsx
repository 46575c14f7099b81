import { capitalize, listOf, plural, type ProcessId } from '../../../../kit/index.ts'
import {
  Arrow,
  circle,
  clamp,
  edgeOf,
  Label,
  type LabProps,
  type Layout,
  middleOf,
  type Room,
  type Standing,
  Tag,
} from '../../../../ui/index.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import { MAX_TABLE } from '../../protocol/state.ts'
import type { GossipView, HeartbeatsView } from '../../view-model/view-types.ts'
import { PlainScene, Robot } from './parts.tsx'

function layoutOf({ width, height, narrow }: Room, processes: readonly Standing[]) {
  const ids = processes.slice(0, MAX_TABLE).map(({ id }) => id)
  const r = clamp(Math.min(height, width) / (6 + ids.length), 20, 40)
  const [edge, top, foot, size, tagRoom] = narrow
    ? [34, 84, 36, 13, 104]
    : [190, 68, 14, height > 380 ? 18 : 15, Math.max(180, width / 2 - height * 0.8)]
  const box = { x: edge, y: top, width: width - 2 * edge, height: height - top - foot }
  const spots = circle(box, ids, r, 1.8)
  const middle = middleOf(box)
  const tags = [...spots.values()].map(({ x, y }) => {
    if (narrow) return { x, y: y + (y < middle.y ? -r - 22 : r + 16) }
    return x < middle.x - 1
      ? ({ x: x - r - 12, y, anchor: 'end' } as const)
      : ({ x: x + r + 12, y: y - r / 2, anchor: 'start' } as const)
  })
  return { spots, r, size, tags, tagRoom }
}

const DOT = { color: 'var(--gossip-ping)' }

/** An arrow from each server to those that get its heartbeats, and what they have noticed. */
export function Watchers(props: LabProps<GossipView>) {
  const { view, world } = props
  const { start, detector } = world.config as GossipConfig
  const senders = view.heartbeats?.senders ?? []
  const isDown = (id: ProcessId) => view.servers.some((one) => one.id === id && one.status === 'down')
  const sent = senders.flatMap(({ watchers }) => watchers).length
  const fact =
    senders.length < view.servers.length
      ? `the first ${senders.length} of ${view.servers.length} servers`
      : `${plural(sent, 'heartbeat')} per period${senders.some(({ id }) => isDown(id)) ? ' if all run' : ''}`
  const title = `${start ? 'Your detector' : capitalize(detector)}: ${fact}`
  return (
    <PlainScene {...props} label="Who sends heartbeats to whom" layout={layoutOf} message={() => DOT}>
      {({ spots, r, size, tags, tagRoom }, { width }) => (
        <>
          <Label text={title} x={width / 2} y={25} size={size + 4} width={width - 16} weight={700} />
          <Routes {...{ senders, spots, isDown }} />
          {view.servers.slice(0, MAX_TABLE).map((server) => (
            <Robot key={server.id} {...{ view, server }} size={2 * r} named />
          ))}
          {senders.map((sender, i) => {
            const verdict = verdictOf(sender, isDown)
            const data = { 'data-tag': sender.id }
            return verdict && <Tag key={sender.id} {...verdict} {...tags[i]} {...{ size, data }} width={tagRoom} />
          })}
        </>
      )}
    </PlainScene>
  )
}

type RoutesProps = Pick<HeartbeatsView, 'senders'> & Pick<Layout, 'spots'> & { isDown(id: ProcessId): boolean }

function Routes({ senders, spots, isDown }: RoutesProps) {
  return senders.flatMap(({ id, watchers }) =>
    watchers.map((to) => {
      const a = spots.get(id)
      const b = spots.get(to)
      const look = isDown(id) ? { color: 'var(--gossip-unlit)', dashed: true } : DOT
      return a && b && <Arrow key={id + to} from={edgeOf(a, b, 12)} to={edgeOf(b, a, 12)} width={2.5} {...look} />
    }),
  )
}

function verdictOf({ id, watchers, accusers }: HeartbeatsView['senders'][number], isDown: (id: ProcessId) => boolean) {
  const who = listOf(accusers)
  const color = 'var(--gossip-amber)'
  if (!isDown(id)) return accusers.length === 0 ? null : { text: [`! dead to ${who}`, '! false alarm'], color }
  if (accusers.length > 0) return { text: [`✓ noticed by ${who}`, '✓ noticed'], color: 'var(--ok)' }
  return watchers.every(isDown)
    ? { text: ['! nobody notices', '! unnoticed'], color }
    : { text: 'crashed', color: 'var(--dim)', hollow: true }
}
