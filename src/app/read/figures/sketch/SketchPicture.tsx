import { useMemo, useRef } from 'react'
import { behindTip, crossPath, headPath } from '../../../../base/space-time/arrows.ts'
import { pathThrough } from '../../../../base/space-time/plane.ts'
import { Words } from '../../../../ui/cause/Words.tsx'
import { hueColor } from '../../../../ui/hue.ts'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import { Portrait } from '../../../../ui/stage/figures/Portrait.tsx'
import { middleOf } from '../../../../ui/stage/scene/layout.ts'
import { useSize } from '../../../../ui/use-size.ts'
import { layOutSketch, type Sketch, type SketchLayout } from './sketch.ts'
import '../../../../ui/cause/cause.css'
import './sketch.css'

interface Props {
  sketch: Sketch
  alt: string
  /** Hides the parts of later clicks. */
  click?: number | undefined
}

/** It is centred in its room, and shrinks if it is too large for that. */
export function SketchPicture({ sketch, alt, click = Infinity }: Props) {
  const room = useRef<HTMLDivElement>(null)
  const { width = 0, height = 0 } = useSize(room) ?? {}
  const { things, links, groups, bounds } = useMemo(() => layOutSketch(sketch, width), [sketch, width])
  const { x, y } = middleOf(bounds)
  const view = { width: Math.max(width, bounds.width), height: Math.max(height, bounds.height) }
  return (
    <div ref={room} className="figure-room sketch">
      {width > 0 && (
        <svg
          className="drawing cause-drawing"
          viewBox={`${x - view.width / 2} ${y - view.height / 2} ${view.width} ${view.height}`}
          role="img"
          aria-label={`A sketch. ${alt}`}
        >
          {groups.map(
            ({ group, box, label }, i) =>
              group.click <= click && (
                <g key={`${group.side} ${group.of.join()}`} style={{ color: inkOf(group.hue) }}>
                  <rect className="sketch-group" data-stroke={i % 3} {...box} rx={18} />
                  <Words label={label} />
                </g>
              ),
          )}
          {links.map((one) => one.link.click <= click && <LinkMark key={`${one.link.from} ${one.link.to}`} {...one} />)}
          {things.map((one) => one.thing.click <= click && <ThingMark key={one.thing.id} {...one} />)}
        </svg>
      )}
      <small aria-hidden="true">sketch</small>
    </div>
  )
}

const inkOf = (hue: number | null): string => (hue === null ? 'var(--ink)' : hueColor(hue))

const LinkMark = ({ link: { look, hue }, line: [a, b], label }: SketchLayout['links'][number]) => (
  <g className="sketch-link" data-look={look} style={{ color: hueColor(hue) }}>
    <path className="cause-shaft" d={pathThrough([a, look === 'line' ? b : behindTip(a, b, 7)])} />
    {look !== 'line' && <path className="cause-head" d={headPath(a, b, 10, 5)} />}
    <Words label={label} hasGround />
  </g>
)

function ThingMark({ thing, shape, label, note }: SketchLayout['things'][number]) {
  const { x, y } = middleOf(shape)
  const radius = shape.width / 2
  const isCrossed = thing.look === 'crossed'
  return (
    <g className="sketch-thing" data-shape={thing.shape} data-look={thing.look} style={{ color: inkOf(thing.hue) }}>
      {thing.shape === 'server' && (
        <g transform={`translate(${x} ${y})`}>
          <Machine
            size={shape.width}
            color={hueColor(thing.hue)}
            status={isCrossed ? 'down' : 'up'}
            filled={thing.look === 'solid'}
          />
        </g>
      )}
      {thing.shape === 'person' && <Portrait who={thing.id} {...{ x, y }} r={radius} />}
      {['box', 'circle', 'dot'].includes(thing.shape) && (
        <rect className="sketch-shape" {...shape} rx={thing.shape === 'box' ? 7 : radius} />
      )}
      <g className="sketch-name">
        <Words label={label} />
      </g>
      <Words label={note} />
      {isCrossed && thing.shape !== 'server' && (
        <path className="sketch-cross" d={crossPath({ x: x + radius, y: shape.y }, 6)} />
      )}
    </g>
  )
}
