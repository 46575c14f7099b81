import { useCallback } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { Flying, WorldView } from '../../../../lab/narration/world-view.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { pathOf, type Room, type Route } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { consumerHue } from '../../view-model/hues.ts'
import type { GroupView, KafkaView } from '../../view-model/view-types.ts'
import { Chips } from '../parts/Chips.tsx'
import { isCut } from '../parts/cut-sides.ts'
import { CutLink } from '../parts/Cuts.tsx'
import { reversed, TABS_HEIGHT } from '../parts/log-plan.ts'
import { recordsLook } from '../parts/look.ts'
import { Tabs } from '../parts/Tabs.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { type GroupPlan, cable, groupPlan, toMember } from './group-plan.ts'
import { Lanes } from './Lanes.tsx'
import { Cable, Coordinator, GroupName, Members } from './Members.tsx'
import { seated, type Share, sharesOf, showsValues } from './shares.ts'
import './groups.css'

/** The newest records whose values the belts can show. */
const CELLS = 24

/** The partitions of the topic, as conveyor belts, each with a cable to the member of the group that reads it. */
export function GroupStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const group = view.groups[0] as GroupView
  const shares = sharesOf(view, group)
  const count = shares.length
  const top = view.transactions === null ? 0 : TABS_HEIGHT
  const ids = seated(view)
    .map(({ id }) => id)
    .join(' ')
  const plan = useCallback(
    (room: Room) => groupPlan(room, count, ids.split(' ').filter(Boolean), top),
    [count, ids, top],
  )
  return (
    <Scene
      {...props}
      label="The consumer group"
      className="kafka"
      plan={plan}
      cuts="none"
      least={(narrow) =>
        narrow
          ? { width: 340, height: Math.max(420, top + 40 + count * 34) }
          : { width: 860, height: top + 84 + Math.max(6, count) * 36 }
      }
      message={(flight, laid) => lookOf(view, shares, flight, laid as GroupPlan)}
      under={(laid) => (
        <>
          <GroupName box={laid.group} narrow={laid.narrow} />
          <Cables world={world} shares={shares} plan={laid} />
        </>
      )}
    >
      {(laid) => (
        <>
          <FitWindow cells={CELLS} view={view} setWindow={setWindow} />
          {top > 0 && <Tabs {...props} mode="group" x={laid.chips.x} width={laid.group.x} />}
          <Lanes {...{ view, world, setWindow, group, shares }} plan={laid} />
          <Members {...{ view, world, group, shares }} plan={laid} />
          <Coordinator {...{ view, world, group, shares }} plan={laid} />
          <Chips view={view} world={world} except={group.coordinator} at={laid.chips} />
        </>
      )}
    </Scene>
  )
}

function Cables({ world, shares, plan }: { world: WorldView; shares: readonly Share[]; plan: GroupPlan }) {
  return shares.flatMap((share) =>
    holdersOf(share).map((id) => {
      const route = cableOf(plan, shares, share, id)
      if (route && isCut(world, id, share.partition.leader))
        return <CutLink key={share.partition.id + id} route={route} />
      const state = {
        hue: consumerHue(id),
        isPaused: share.readers.length === 0,
        width: plan.narrow || shares.length > 8 ? 4 : 7,
      }
      return route && <Cable key={share.partition.id + id} d={pathOf(route, 0, 1, 40)} {...state} />
    }),
  )
}

const holdersOf = ({ readers, next }: Share): readonly ProcessId[] => (next === null ? readers : [next])

function cableOf(plan: GroupPlan, shares: readonly Share[], share: Share, id: ProcessId): Route | undefined {
  const [belt, member] = [plan.belts[shares.indexOf(share)], plan.members.get(id)]
  const own = shares.filter((one) => holdersOf(one).includes(id))
  return belt && member && own.includes(share) ? cable(plan, belt, member, own.indexOf(share), own.length) : undefined
}

function lookOf(view: KafkaView, shares: readonly Share[], { id, from, to }: Flying, plan: GroupPlan): Look | null {
  const traffic = view.traffic.find((one) => one.id === id)
  if (traffic === undefined) return null
  const { type, values } = traffic
  if (type === 'member')
    return { text: values[0], color: hueColor(consumerHue(from)), hollow: true, route: reversed(toMember(plan, from)) }
  const color = hueColor(consumerHue(to))
  if (type === 'assignment') {
    const text = values.length > 3 ? `read ${values.length}` : `read ${values.join(', ') || 'nothing'}`
    return { text, color, route: toMember(plan, to) }
  }
  const share = shares.find(({ partition }) => partition.id === traffic.partition)
  // Where the belts show no values, a value would match nothing on the stage.
  const route = type === 'records' && share && showsValues(view) ? cableOf(plan, shares, share, to) : undefined
  return route === undefined ? null : { ...recordsLook(view, traffic), color, route }
}
