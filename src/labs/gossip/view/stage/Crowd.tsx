import { useCallback, useMemo } from 'react'
import { type Dot, DotField, useStage } from '../../../../ui/index.ts'
import { beliefColour, litBelief, newestColour, rumourColour } from '../colours.ts'
import { describeServer } from '../describe.ts'
import type { PartProps } from '../picture-props.ts'
import type { Place } from './ground.ts'
import { Multitude } from './Multitude.tsx'
import { Signs } from './Signs.tsx'

/** More servers than SVG can draw. The canvases take screen pixels, so they undo the scene's scale. */
export function Crowd(props: PartProps) {
  const { view, world, layout, selected, inquiry } = props
  const { field, places, clients, room } = layout
  const { scale, geometry } = useStage()
  const spots = useMemo(
    () =>
      Array.from({ length: places.size }, (_, i) => {
        const id = `g${i + 1}`
        const { x, y, r } = places.get(id) as Place
        return { id, x: x * scale, y: (y - field.y) * scale, r: r * scale }
      }),
    [places, field, scale],
  )
  const target = inquiry?.target
  const dots = useCallback(
    () =>
      spots.map(
        (spot): Dot => ({
          ...spot,
          colour: '--gossip-clear',
          ...(spot.id === selected || spot.id === target ? { ring: 'strong' } : { r: 0 }),
        }),
      ),
    [spots, selected, target],
  )
  const [belief, older] = [litBelief({ view, inquiry, guide: props.guide }), view.rumours[1]]
  const isOver = view.outlook === null && (belief === null || belief.at.length >= belief.of)
  const flights = useMemo(
    () => world.flights.filter(({ payload, held }) => payload && !held && !isOver),
    [world.flights, isOver],
  )
  const [holders, colour] = [new Set(belief?.holders), belief ? beliefColour(belief) : newestColour(view)]
  const states = view.servers.map(({ id, status, knows, news }) =>
    status === 'down' ? 'd' : knows || holders.has(id) ? 'L' : news === null ? 'u' : 'o',
  )
  const size = { width: field.width * scale, height: field.height * scale }
  // The canvases lie above the picture, and must not take the clicks on the clients.
  const outlines = [field, ...(room.narrow ? [] : clients.map(({ box }) => box))].map(
    ({ x, y, width, height }) =>
      `M${x * scale} ${(y - field.y) * scale}h${width * scale}v${height * scale}h${-width * scale}Z`,
  )
  const clipPath = `path(evenodd, '${outlines.join('')}')`
  return (
    <>
      <div className="gossip-crowd" style={{ top: field.y, ...size, scale: 1 / scale, clipPath }}>
        <Multitude {...{ spots, colour }} {...size} older={older && rumourColour(older)} states={states.join('')} />
        <DotField {...props} label={`${spots.length} servers`} dots={dots} flights={flights} flightColour={colour} />
        <span className="visually-hidden" aria-live="polite">
          {selected !== null && describeServer(view, selected)}
        </span>
      </div>
      <svg className="gossip-crowd-signs drawing" width={field.width} height={geometry.height}>
        <Signs {...props} />
      </svg>
    </>
  )
}
