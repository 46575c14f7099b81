import { memo, useCallback } from 'react'
import type { Status } from '../../../../kernel/types.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps, Replicas } from '../../../../ui/lab-view.ts'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import type { Room } from '../../../../ui/stage/scene/layout.ts'
import { StagePart, useShows } from '../../../../ui/stage/parts.tsx'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { hueOf, withUnit } from '../answers.ts'
import { type SidesState, useSides } from '../sides-state.ts'
import { majorityOf, type Situation } from '../use-situation.ts'
import { Clients } from './Clients.tsx'
import { Ballots, Cables, Fog, Stuck, Tally } from './Network.tsx'
import { gapOf, quorumOrder, seat, type Seating, type Sizes } from './seating.ts'
import { Shop } from './Shop.tsx'
import { ValueTag } from './ValueTag.tsx'
import { Verdict } from './Verdict.tsx'
import { Wait } from './Wait.tsx'

interface ClusterProps extends LabProps<unknown> {
  name: string
  side: 0 | 1
  isSlim: boolean
  comparesLeaders: boolean
  replicas: Replicas
  situation: Situation
}

/** A story asks a question too, but has no conclusion. */
const isStory = ({ plan }: SidesState): boolean => plan?.question !== undefined && plan.conclusion === undefined

const least = () => ({ width: 120, height: 140 })
const noIsland = () => null

/** Only requests, their answers, copies of a value, and a cut-off server's calls for votes are shown. */
const message: LookOf = ({ type, from, to, payload, written, endsAt, arrivesAt }, layout) => {
  const { spots, toWall, row, sizes } = layout as Seating
  const route = endsAt < arrivesAt && spots.has(to) ? toWall(from) : undefined
  // Copies of one message would pile up at the wall, so only that for the server right behind it is shown.
  const behind = row.findIndex(({ x }) => x > sizes.gap)
  if (route !== undefined && to !== row[behind]?.id && to !== row[behind - 1]?.id) return null
  if (type === 'RequestVote' || type === 'PreVote')
    return route ? { text: 'anyone?', color: hueColor(null), route } : null
  const isClients = !spots.has(from) || !spots.has(to)
  if ((written === undefined && !isClients) || type === 'NotLeader') return null
  return {
    text: written ? `${written.key} = ${written.value}` : (payload ?? undefined),
    color: hueColor(hueOf(written?.value)),
    hollow: isClients && spots.has(from),
    route,
  }
}

/** While the far side of the cut is hidden, so are its messages. */
const nearMessage: LookOf = (flight, layout) => {
  const { spots, sizes } = layout as Seating
  return [flight.from, flight.to].some((id) => (spots.get(id)?.x ?? Infinity) < sizes.gap)
    ? message(flight, layout)
    : null
}

/** One store: each server with the value that it holds, and a client on each side of the cut. */
export function Cluster({ name, side, isSlim, replicas, situation, ...props }: ClusterProps) {
  const { network, key, via } = situation
  const layout = useSeating(situation, isSlim)
  const isTimed = useShows('times', false)
  // A story does not explain leaders, unless both stores have them or it times a write.
  const showsLeader = !useSides(isStory) || props.comparesLeaders || isTimed
  const breaches = (useShows('verdicts') && situation.breaches?.[side]) || null
  // Without a cut, the stores differ only in their speed.
  const showsWaits = useSides((s) => s.plan?.source?.conclusion !== undefined) && !situation.wasCut && breaches === null
  const wait = showsWaits ? situation.waits[side] : null
  const isBlind = !useShows('far-side') && network === 'split'
  const under = ({ sizes, row }: Seating) => (
    <>
      <Shop {...{ side, name, sizes }} rule={replicas.rule} hasVerdict={(breaches ?? wait) !== null} />
      {sizes.left > 0 && wait !== null && (
        <Wait mean={wait} longest={Math.max(...situation.waits.map(Number))} sizes={sizes} />
      )}
      <Cables {...{ row, sizes }} />
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, under, least }}
      message={isBlind ? nearMessage : message}
      label={name}
      mostPills={isSlim ? 2 : 6}
      island={noIsland}
    >
      {({ row, sizes }) => (
        <>
          <StagePart name="verdicts">
            {sizes.left > 0 && breaches !== null && <Verdict {...{ name, breaches, sizes }} {...tenseOf(situation)} />}
          </StagePart>
          {isBlind && <Fog sizes={sizes} />}
          {sizes.left > 0 && !isBlind && <Reach {...{ row, sizes, replicas, situation }} world={props.world} />}
          {row.slice(0, isBlind ? situation.apart.length : undefined).map(({ id }) => (
            <Replica
              key={id}
              {...{ id, sizes }}
              name={key}
              values={(replicas.values[id] ?? []).join(' ')}
              status={props.world.processes.find((one) => one.id === id)?.status ?? 'up'}
              isAsked={id === via}
              isWorried={!majorityOf(situation)?.includes(id) && replicas.leaders !== null && !props.comparesLeaders}
              leads={showsLeader && replicas.leaders?.[id] === id}
            />
          ))}
          <StagePart name="votes" usually={false}>
            <Ballots {...{ row, sizes }} votes={replicas.votes} />
          </StagePart>
          {!isSlim && <Clients {...{ name, side, situation, sizes, row, showsWaits }} />}
        </>
      )}
    </Scene>
  )
}

function useSeating(situation: Situation, isSlim: boolean) {
  const servers = situation.servers.join(' ')
  const apart = situation.apart.join(' ')
  const isSplit = situation.network === 'split'
  return useCallback(
    (room: Room) => {
      const seating = seat(room, { servers: servers.split(' '), apart: apart.split(' ').filter(Boolean), isSlim })
      return isSplit ? { ...seating, gaps: [gapOf(seating)] } : seating
    },
    [servers, apart, isSlim, isSplit],
  )
}

/** Which servers can reach each other and, in an opening story, the value that the cut holds back. */
function Reach(props: Pick<ClusterProps, 'replicas' | 'situation' | 'world'> & Pick<Seating, 'row' | 'sizes'>) {
  const { row, sizes, replicas, situation, world } = props
  const { network, apart, servers, via } = situation
  // Only in the script is it known that the larger side has the newer value.
  const isScripted = useSides((s) => isStory(s) && s.done === 0)
  if (network === 'tangled') return null
  const end = network === 'whole' ? null : apart.includes(via) ? 0 : 1
  const group = servers.filter((id) => end === null || apart.includes(id) === (end === 0))
  const up = world.processes.flatMap(({ id, status }) => (group.includes(id) && status === 'up' ? id : []))
  const reached = quorumOrder(up, via, replicas.leaders)
  const [old, newer] = [apart[0], group[0]].map((id) => replicas.values[id ?? '']?.join(' '))
  return (
    <>
      <StagePart name="quorum">
        {replicas.needs !== undefined && <Tally {...{ row, sizes, via, reached }} needs={replicas.needs} />}
      </StagePart>
      {isScripted && sizes.font > 14 && end === 1 && newer && newer !== old && (
        <Stuck sizes={sizes} text={withUnit(situation.key, newer)} color={hueColor(hueOf(newer))} />
      )}
    </>
  )
}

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
  const color = hueColor(all.length === 1 ? hueOf(values) : null)
  const label = `${id}${leads ? ', leader' : ''}, ${all.length === 0 ? `has no ${name}` : `${name} = ${all.join(' and ')}`}${isAsked ? ', is asked' : ''}`
  return (
    <Server id={id} label={label} status={status}>
      <Machine {...{ size, status, color }} face={isWorried || all.length > 1 ? 'worried' : 'calm'} crowned={leads} />
      <ValueTag {...{ name, sizes, color }} values={all} />
      <text className="sides-name mid" y={(size + shelf) / 2 + font * 0.25} style={{ fontSize: Math.min(18, font) }}>
        {leads && size > 76 ? `${id}, leader` : size > font * 6 ? `Server ${id}` : id}
      </text>
    </Server>
  )
})

/** Whether the cut is over, and whether both stores have answered the latest read well since. */
function tenseOf({ wasCut, network, isJustHealed, latest }: Situation) {
  const isPast = wasCut && network === 'whole'
  const isRead = latest?.said.every(({ kind, broken }) => kind === 'values' && broken === null) === true
  return { isPast, isWell: isPast && !isJustHealed && isRead }
}
