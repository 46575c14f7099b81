import { useMemo } from 'react'
import { useStage } from '../../../../ui/index.ts'
import { Crowd } from '../stage/CrowdStage.tsx'
import type { PictureProps } from '../picture-props.ts'
import { rumourColour, rumourSubject } from '../subject.ts'
import type { FieldLayout, Place } from './field-layout.ts'

/** More servers than SVG can draw. The canvases take screen pixels, so they undo the scene's scale. */
export function FieldCrowd(props: PictureProps & { layout: FieldLayout }) {
  const { view, world, layout } = props
  const { scale } = useStage()
  const { field, places, corners } = layout
  const count = world.processes.length
  const spots = useMemo(
    () =>
      Array.from({ length: count }, (_, i) => {
        const { x, y, r } = places.get(`g${i + 1}`) as Place
        return { x: (x - field.x) * scale, y: (y - field.y) * scale, r: r * scale }
      }),
    [count, places, field, scale],
  )
  const [rumour, older] = view.rumours
  const subject = rumourSubject(rumour)
  const size = { width: field.width * scale, height: field.height * scale }
  // The canvases lie above the picture, and must not take the clicks on the clients.
  const outlines = [{ ...field, x: 0, y: 0 }, ...corners].map(
    ({ x, y, width, height }) => `M${x * scale} ${y * scale}h${width * scale}v${height * scale}h${-width * scale}Z`,
  )
  const clipPath = corners.length === 0 ? undefined : `path(evenodd, '${outlines.join('')}')`
  return (
    <div
      className="gossip-dots gossip-crowd"
      style={{ left: field.x, top: field.y, ...size, clipPath, scale: 1 / scale, transformOrigin: '0 0' }}
    >
      <Crowd {...props} {...{ spots, subject, size }} older={older && { id: older.id, colour: rumourColour(older) }} />
    </div>
  )
}
