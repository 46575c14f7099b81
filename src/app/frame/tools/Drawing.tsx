import { type ReactNode, useRef } from 'react'
import { useFontLoaded } from '../../../ui/stage/text/measure.ts'
import { type Size, useSize } from '../../../ui/use-size.ts'
import { useScale } from '../controls/use-shown.ts'
import './tool-page.css'

/** An SVG that fills its room. Its units grow with the page's scale. */
export function Drawing(props: { label: string; isStale?: boolean; children(room: Size): ReactNode }) {
  const place = useRef<HTMLDivElement>(null)
  const room = useSize(place)
  const scale = useScale()
  // Texts are measured again in the real font.
  useFontLoaded()
  const width = (room?.width ?? 0) / scale
  const height = (room?.height ?? 0) / scale
  return (
    <div ref={place} className="tool-drawing" data-stale={props.isStale || undefined}>
      {width > 0 && height > 0 && (
        <svg className="drawing" viewBox={`0 0 ${width} ${height}`} role="group" aria-label={props.label}>
          {props.children({ width, height })}
        </svg>
      )}
    </div>
  )
}

export const isNarrow = (width: number): boolean => width < 560
