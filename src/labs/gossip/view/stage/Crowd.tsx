import { least } from 'd3'
import { type PointerEvent, useMemo, useState } from 'react'
import { distance, DotField, useStage } from '../../../../ui/index.ts'
import { beliefColour, litBelief, newestColour } from '../colours.ts'
import { describeServer } from '../describe.ts'
import type { PartProps } from '../picture-props.ts'
import type { Place } from './ground.ts'
import { marksOf } from './marks.ts'
import { Signs } from './Signs.tsx'

/** More servers than SVG can draw. The canvases take screen pixels, so they undo the scene's scale. */
export function Crowd(props: PartProps) {
  const { view, world, layout, selected, inquiry } = props
  const { field, places, clients, ids } = layout
  const { scale, geometry } = useStage()
  const dots = useMemo(
    () =>
      ids.map((id) => {
        const { x, y, r } = places.get(id) as Place
        return { id, x: x * scale, y: (y - field.y) * scale, r: r * scale }
      }),
    [ids, places, field, scale],
  )
  const [hovered, hovering] = useHovered(dots)
  const target = view.newcomer?.id ?? inquiry?.target
  const ringed = [...new Set([selected, target])].flatMap((id) => places.get(id ?? '') ?? [])
  const belief = litBelief(props)
  const isOver = view.outlook === null && (belief === null || belief.holders.length >= belief.of)
  const flights = useMemo(
    () => world.flights.filter(({ payload, held }) => payload && !held && !isOver),
    [world.flights, isOver],
  )
  const flightColour = belief ? beliefColour(belief) : newestColour(view)
  const looks = marksOf(props)
  const size = { width: field.width * scale, height: field.height * scale }
  // The canvases lie above the picture, and must not take the clicks on the clients.
  const outlines = [field, ...(layout.room.narrow ? [] : clients.map(({ box }) => box))].map(
    ({ x, y, width, height }) =>
      `M${x * scale} ${(y - field.y) * scale}h${width * scale}v${height * scale}h${-width * scale}Z`,
  )
  const clipPath = `path(evenodd, '${outlines.join('')}')`
  return (
    <>
      <div className="gossip-crowd" style={{ top: field.y, ...size, scale: 1 / scale, clipPath }} {...hovering}>
        <DotField {...props} {...{ dots, looks, flights, flightColour }} label={`${dots.length} servers`} />
        <span className="visually-hidden" aria-live="polite">
          {selected !== null && describeServer(view, selected)}
        </span>
      </div>
      <svg className="gossip-crowd-signs drawing" width={field.width} height={geometry.height}>
        {ringed.map(({ x, y, r }) => (
          <circle key={`${x} ${y}`} cx={x} cy={y} r={r + 4} fill="none" stroke="var(--term-2)" strokeWidth={2.5} />
        ))}
        <Signs {...props} pointed={hovered ?? selected} />
      </svg>
    </>
  )
}

function useHovered(spots: readonly (Place & { id: string })[]) {
  const [hovered, setHovered] = useState<string | null>(null)
  const onPointerMove = ({ nativeEvent: { offsetX: x, offsetY: y } }: PointerEvent) => {
    const nearest = least(spots, (spot) => distance(spot, { x, y }))
    setHovered(nearest && distance(nearest, { x, y }) < 2 * nearest.r ? nearest.id : null)
  }
  return [hovered, { onPointerMove, onPointerLeave: () => setHovered(null) }] as const
}
