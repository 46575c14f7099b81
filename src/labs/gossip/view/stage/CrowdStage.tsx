import { useCallback, useMemo, useRef } from 'react'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { DotField } from '../../../../ui/stage/DotField.tsx'
import type { ColourName, Dot } from '../../../../ui/stage/paint-dots.ts'
import { useRoom } from '../../../../ui/stage/use-room.ts'
import type { Size } from '../../../../ui/use-size.ts'
import type { GossipView, ServerView } from '../../view-model/view-types.ts'
import { describeServer, reputationOf } from '../describe.ts'
import type { Subject } from '../subject.ts'
import { areasOf } from './plan.ts'
import { SpreadCard } from './SpreadCard.tsx'

/** Draws a large cluster as dots on a canvas, beside the same card. */
export function CrowdStage(props: LabProps<GossipView> & { subject: Subject | null }) {
  const { view, world, at, selected, subject, scale = 1 } = props
  const { servers } = view
  const surface = useRef<HTMLDivElement>(null)
  const room = useRoom(surface, scale)
  const narrow = room !== null && room.width < 700 && room.height > room.width * 0.7
  const areas = useMemo(() => room && areasOf({ ...room, narrow }), [room, narrow])
  const colour = subject?.colour ?? '--violet'
  const dots = useCallback((size: Size) => dotsOf(servers, selected, colour, size), [servers, selected, colour])
  const flights = useMemo(() => world.flights.filter(({ payload }) => payload), [world.flights])
  return (
    <div ref={surface} className="stage scene gossip-crowd" data-narrow={narrow || undefined}>
      {room !== null && areas !== null && (
        <>
          <svg
            className="stage-picture drawing"
            width="100%"
            height="100%"
            viewBox={`0 0 ${room.width} ${room.height}`}
            role="group"
            aria-label="The spread"
          >
            <SpreadCard
              view={view}
              subject={subject}
              now={at}
              box={areas.card}
              narrow={narrow}
              cuts={world.cuts.length}
            />
          </svg>
          <div
            className="gossip-dots"
            style={{
              left: areas.main.x * scale,
              top: areas.main.y * scale,
              width: areas.main.width * scale,
              height: areas.main.height * scale,
            }}
          >
            <DotField
              {...props}
              label={`${servers.length} servers`}
              dots={dots}
              flights={flights}
              flightColour={subject === null ? '--orange' : colour}
            />
          </div>
        </>
      )}
      <span className="visually-hidden" aria-live="polite">
        {selected !== null && describeServer(view, selected)}
      </span>
    </div>
  )
}

const COLOURS = {
  alive: '--line-strong',
  suspect: '--orange',
  dead: '--ink',
  left: '--field',
  unknown: '--line',
} as const satisfies Record<ServerView['believed'], ColourName>

const MAX_NAMES = 6

function dotsOf(servers: readonly ServerView[], picked: string | null, heard: ColourName, room: Size): Dot[] {
  const namesDoubted = servers.filter(isDoubted).length <= MAX_NAMES
  const spots = spiral(servers.length, room)
  return servers.map((server, i) => {
    const { id, believed, status, knows } = server
    const { x, y, r } = spots[i] as Spot
    const colour = status === 'down' ? null : knows && believed === 'alive' ? heard : COLOURS[believed]
    const dot: Dot = { id, x, y, r: colour === COLOURS.alive ? r * 0.62 : r, colour }
    if (isDoubted(server)) dot.ring = 'strong'
    else if (id === picked) dot.ring = 'thin'
    if (id === picked || (namesDoubted && isDoubted(server)))
      dot.label = [id, reputationOf(server)].filter(Boolean).join(', ')
    return dot
  })
}

const isDoubted = ({ suspectedBy, deadTo }: ServerView): boolean => suspectedBy + deadTo > 0

type Spot = Pick<Dot, 'x' | 'y' | 'r'>

/** Evenly spread over an ellipse: each at the golden angle from the one before (Vogel 1979). */
function spiral(count: number, { width, height }: Size): readonly Spot[] {
  const ry = Math.min(width, height) / 2 - 16
  const rx = Math.min(width / 2 - 16, ry * 1.4)
  const r = Math.max(1.1, Math.min(16, (ry / Math.sqrt(count)) * 0.68))
  return Array.from({ length: count }, (_, i) => {
    const far = Math.sqrt((i + 0.5) / count)
    const angle = i * 2.399963229728653
    return { x: width / 2 + rx * far * Math.cos(angle), y: height / 2 + ry * far * Math.sin(angle), r }
  })
}
