import { memo } from 'react'
import { castName } from '../../base/cast.ts'
import type { ProcessId, Status } from '../../kernel/types.ts'
import type { Flying } from '../../features/narration/world-view.ts'
import { hueColor } from '../hue.ts'
import type { LabProps, LabView } from '../lab-view.ts'
import { circle } from './arrange.ts'
import { Machine } from './figures/Machine.tsx'
import { Person } from './figures/Person.tsx'
import { add, centroid, clamp, unit } from './geometry.ts'
import { inset, type Layout, type Room, type Standing } from './scene/layout.ts'
import { useScene } from './scene/scene-context.ts'
import { Scene } from './scene/Scene.tsx'
import { Server } from './scene/Server.tsx'
import { Label } from './text/Label.tsx'

/** How one process looks, as plain data. */
export interface ProcessMark {
  /** Follows the name for screen readers and in the menu: `pings a2, 3 answered`. */
  says: string
  /** A word or two below the process. */
  text?: string | undefined
  /** Shown in red below a server, which then looks worried. */
  warning?: string | undefined
  /** One of the theme's colours. Grey by default. */
  hue?: number
}

/** A lab's view without any React of its own: servers on a ring, and messages as pills. `replies` are the hollow ones. */
export function viewOfMarks<V>(
  marks: (view: V, id: ProcessId) => ProcessMark,
  replies: readonly string[] = [],
): LabView<V> {
  const message = ({ type, label, payload }: Flying) => ({ text: payload ?? label, hollow: replies.includes(type) })
  const MarksStage = (props: LabProps<V>) => (
    <Scene {...props} label="The cluster" layout={layoutOf} least={least} message={message}>
      {() =>
        props.world.processes.map(({ id, status, beside, timers }) => {
          const mark = marks(props.view, id)
          if (beside === null) return <ServerMark key={id} id={id} status={status} {...mark} />
          const isBusy = timers.length > 0 || props.world.flights.some(({ from, to }) => from === id || to === id)
          return isBusy && <Client key={id} id={id} text={mark.text} />
        })
      }
    </Scene>
  )
  return {
    Stage: MarksStage,
    panels: [],
    spell: (text) => text.replaceAll(/\bc\d\b(?!#)/g, castName),
    actions: async () => () => [],
    describe: (view, _world, id) => `${id}, ${marks(view, id).says}`,
  }
}

const least = () => ({ width: 300, height: 260 })

/** Servers on a ring. Clients are beside their servers if the room is wide, and otherwise inside the ring. */
function layoutOf({ width, height, narrow }: Room, processes: readonly Standing[]): Layout {
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const r = clamp(Math.min(width, height) / Math.max(9, ids.length * 1.1), 12, 52)
  const spots = circle(inset({ x: 0, y: 0, width, height }, narrow ? 20 : 150, r * 0.3 + 44), ids, r, 1.5)
  const centre = centroid([...spots.values()])
  for (const { id, beside } of processes) {
    const home = beside === null ? undefined : spots.get(beside)
    if (home === undefined) continue
    const way = narrow ? unit(home, centre) : { x: home.x < centre.x - 1 ? -1 : 1, y: 0 }
    spots.set(id, { ...add(home, way, r + (narrow ? 56 : 130)), r: r * 0.6 })
  }
  return { spots }
}

const ServerMark = memo(function ServerMark(props: ProcessMark & { id: ProcessId; status: Status }) {
  const { id, status, says, text, warning, hue } = props
  const { layout, room } = useScene()
  const spot = layout.spots.get(id)
  if (spot === undefined || !('r' in spot)) return null
  const { r } = spot
  const note = status === 'up' ? warning : status === 'down' ? 'crashed' : status
  // The words are on the outer side, where no message passes.
  const isAbove = spot.y < room.height / 2 - 1
  const noteColor = status === 'up' ? 'var(--notice)' : 'var(--fault)'
  const face = warning ? 'worried' : 'calm'
  const [y, way] = isAbove ? [-r * 1.3 - 14, -1] : [r + 12, 1]
  return (
    <Server id={id} label={`${id}, ${says}`}>
      <Machine size={1.8 * r} text={r < 18 ? '' : id} color={hueColor(hue ?? null)} face={face} />
      {r < 18 ? <Label text={id} y={y} weight={700} /> : text && <Label text={text} y={y} />}
      {note && <Label text={note} y={text || r < 18 ? y + 18 * way : y} weight={640} color={noteColor} />}
    </Server>
  )
})

function Client({ id, text }: { id: ProcessId; text: string | undefined }) {
  const at = useScene().layout.spots.get(id)
  if (at === undefined || !('r' in at)) return null
  return (
    <g data-client={id} data-active transform={`translate(${at.x} ${at.y})`}>
      <Person who={id} y={at.r * 1.4} size={at.r * 2.8} />
      <Label text={castName(id)} y={at.r * 1.4 + 13} weight={640} />
      {text && <Label text={text} className="note" y={at.r * 1.4 + 31} size={14} />}
    </g>
  )
}
