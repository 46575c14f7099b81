import { useEffect, useState } from 'react'
import { type LabProps, onDemand, useInputs, usePicture } from '../../../../ui/index.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { Gathering } from './Gathering.tsx'
import type { GossipConfig } from '../../protocol/config.ts'
import './gossip-stage.css'

/** The cluster and its record, or one of the tables and charts. */
export function GossipStage(props: LabProps<GossipView>) {
  const { view, selected, setWindow } = props
  const focus = view.servers.findIndex(({ id }) => id === selected)
  const [followed, setFollowed] = useState<string | null>(null)
  if (followed !== null && followed !== selected) setFollowed(null)
  const picked = useInputs((inputs) => inputs['drawn'])
  const wanted = usePicture() ?? picked
  const follows = Number(followed !== null)
  // The engine's view data depends on the focused server.
  useEffect(() => setWindow({ focus, follows }), [focus, follows, setWindow])
  const Picture = PICTURES[pictureOf(props, wanted)]
  const isDrawable =
    wanted === 'rounds' ? view.rumours.length > 0 || wanted === picked : wanted !== 'calls' || view.matrix !== null
  return (
    <div className="gossip-stage" data-theme="night">
      <Picture {...props} picture={isDrawable ? wanted : undefined} onFollow={() => setFollowed(selected)} />
    </div>
  )
}

const PICTURES = {
  gathering: Gathering,
  table: onDemand(async () => (await import('../data/MemberTable.tsx')).MemberTable),
  worst: onDemand(async () => (await import('../data/WorstCases.tsx')).WorstCases),
  arrivals: onDemand(async () => (await import('../data/Arrivals.tsx')).Arrivals),
  counters: onDemand(async () => (await import('../data/CounterTables.tsx')).CounterTables),
  watchers: onDemand(async () => (await import('../data/Watchers.tsx')).Watchers),
}

/** The wanted picture, if it can draw this run. A run from given tables opens with a table. */
function pictureOf({ view, world }: LabProps<GossipView>, wanted: string | undefined): keyof typeof PICTURES {
  const isGiven = Boolean((world.config as GossipConfig).start)
  if (view.matrix !== null && (wanted === 'calls' || wanted === 'worst'))
    return wanted === 'worst' ? wanted : 'gathering'
  if (view.counters !== null) return 'counters'
  if (view.heartbeats !== null) return view.servers.length === 2 && !isGiven ? 'arrivals' : 'watchers'
  if (view.tables.length > 0 && (wanted === 'table' || (wanted === undefined && isGiven))) return 'table'
  return 'gathering'
}
