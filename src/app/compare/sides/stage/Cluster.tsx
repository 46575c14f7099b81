import { memo, useCallback } from 'react'
import type { Status } from '../../../../kernel/types.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps, Replicas } from '../../../../ui/lab-view.ts'
import { arcOver, Blocked, Machine } from '../../../../ui/stage/figures/Machine.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { type Room, textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Wire } from '../../../../ui/stage/scene/shapes.tsx'
import { hueOf } from '../answers.ts'
import type { Situation } from '../use-situation.ts'
import { Clients } from './Clients.tsx'
import { seat, type Seating, type Sizes } from './seating.ts'
import { Verdict } from './Verdict.tsx'

interface ClusterProps extends LabProps<unknown> {
  name: string
  side: 0 | 1
  isSlim: boolean
  replicas: Replicas
  situation: Situation
}

const least = () => ({ width: 120, height: 140 })
const noIsland = () => null

/** Only requests, their answers, copies of a value, and a cut-off server's calls for votes are shown. */
const message: LookOf = ({ from, to, payload }, { spots }) => {
  if (payload?.endsWith('vote?')) return { text: 'anyone?', color: hueColor(null) }
  const value = /= (\S+)/.exec(payload ?? '')?.[1]
  const isClients = !spots.has(from) || !spots.has(to)
  if (value === undefined && !isClients) return null
  return {
    text: (value === undefined ? payload : payload?.replace(/^(set|write|put) /, '')) ?? undefined,
    color: hueColor(hueOf(value)),
    hollow: isClients && spots.has(from),
  }
}

/** One store: each server with the value that it holds, and a client on each side of the cut. */
export function Cluster({ name, side, isSlim, replicas, situation, ...props }: ClusterProps) {
  const { network, key, via } = situation
  const [servers, apart] = [situation.servers.join(' '), situation.apart.join(' ')]
  const plan = useCallback(
    (room: Room) => seat(room, { servers: servers.split(' '), apart: apart.split(' ').filter(Boolean), isSlim }),
    [servers, apart, isSlim],
  )
  const groups =
    network === 'split'
      ? [situation.apart, situation.servers.filter((id) => !situation.apart.includes(id))]
      : [situation.servers]
  const hueOfGroup = (ids: readonly string[]) => {
    const held = new Set(ids.flatMap((id) => replicas.values[id] ?? []))
    return held.size === 1 ? hueOf([...held][0]) : null
  }
  const hasAnswered = situation.isAskedSinceCut && situation.latest?.said[side].kind === 'values'
  const under = (seating: Seating) => (
    <>
      <Shelf sizes={seating.sizes} hues={groups.map(hueOfGroup)} />
      {linksOf(seating, replicas).map(
        ([a, b]) =>
          !props.world.cuts.some(({ from, to }) => from === a && to === b) && <Link key={a + b} from={a} to={b} />,
      )}
    </>
  )
  return (
    <Scene {...props} {...{ plan, message, under, least }} label={name} mostPills={isSlim ? 2 : 6} island={noIsland}>
      {({ row, sizes }) => (
        <>
          <Verdict
            wasCut={situation.wasCut}
            isPast={situation.wasCut && network === 'whole'}
            name={name}
            rule={replicas.rule}
            breaches={situation.breaches?.[side] ?? null}
            sizes={sizes}
          />
          {network === 'split' && !isSlim && <DeadEnd sizes={sizes} x={row[situation.apart.length - 1]?.x ?? 0} />}
          {row.map(({ id }) => (
            <Replica
              key={id}
              {...{ id, sizes }}
              name={key}
              values={(replicas.values[id] ?? []).join(' ')}
              status={props.world.processes.find((one) => one.id === id)?.status ?? 'up'}
              isAsked={id === via}
              isWorried={network === 'split' && situation.apart.includes(id) && !hasAnswered}
              leads={replicas.leaders?.[id] === id}
            />
          ))}
          {!isSlim && <Clients {...{ name, side, situation, sizes, row }} />}
        </>
      )}
    </Scene>
  )
}

const Link = memo(Wire)

/** The link from the last cut-off server, at `x`, to the cut. */
const DeadEnd = memo(function DeadEnd({ sizes: { floor, size, gap }, x }: { sizes: Sizes; x: number }) {
  const y = floor - size * 1.15
  return <Blocked route={arcOver({ x, y }, { x: 2 * gap - x, y }, size * 0.12)} share={0.5} />
})

/** From a leader to its followers. Without leaders, between all servers, or only neighbours if there are many. */
function linksOf({ row }: Seating, { leaders }: Replicas): (readonly [string, string])[] {
  if (leaders === null)
    return row.flatMap((a, i) => row.slice(i + 1, row.length > 3 ? i + 2 : 3).map((b) => [a.id, b.id] as const))
  return Object.entries(leaders).flatMap(([id, leader]) =>
    leader !== null && leader !== id && leaders[leader] === leader ? [[leader, id] as const] : [],
  )
}

/** The shelf, in the colour of the value that its servers agree on. A cut breaks it in two. */
const Shelf = memoByValue(function Shelf({ sizes, hues }: { sizes: Sizes; hues: readonly (number | null)[] }) {
  const { width, floor, shelf, gap, side, left } = sizes
  const half = side === 0 ? 4 : 14
  const parts =
    hues.length > 1
      ? [
          { x: left, width: gap - half - left },
          { x: gap + half, width: width - gap - half },
        ]
      : [{ x: left, width: width - left }]
  return parts.map((part, i) => (
    <g key={part.x} className="sides-shelf" style={{ color: hueColor(hues[i] ?? null) }}>
      <rect className="sides-plank" {...part} y={floor} height={shelf} rx={shelf / 4} />
    </g>
  ))
})

interface ReplicaProps {
  id: string
  sizes: Sizes
  /** The key, and its values separated by spaces. */
  name: string
  values: string
  status: Status
  isAsked: boolean
  isWorried: boolean
  leads: boolean
}

const Replica = memo(function Replica(props: ReplicaProps) {
  const { id, sizes, name, values, status, isAsked, isWorried, leads } = props
  const { size, shelf, font } = sizes
  const all = values === '' ? [] : values.split(' ')
  const texts = all.length === 0 ? ['empty', '–'] : all.length === 1 ? [values] : [all.join(' & ')]
  const room = (text: string) => Math.min(size * 0.25, (size * 0.6) / textWidth(text, 1))
  const text = texts.find((one) => room(one) >= 14) ?? (all.length > 1 ? all.join(',') : (texts.at(-1) ?? ''))
  const label = `${id}${leads ? ', leader' : ''}, ${all.length === 0 ? `has no ${name}` : `${name} = ${all.join(' and ')}`}${isAsked ? ', is asked' : ''}`
  return (
    <Server id={id} label={label} status={status}>
      <Machine
        {...{ size, text, status }}
        color={hueColor(all.length === 1 ? hueOf(values) : null)}
        fontSize={Math.max(14, room(text))}
        face={isWorried ? 'worried' : 'calm'}
        crowned={leads}
      />
      <text className="sides-name mid" y={(size + shelf) / 2 + font * 0.33} style={{ fontSize: Math.min(18, font) }}>
        {leads && size > 76 ? `${id}, leader` : id}
      </text>
    </Server>
  )
})
