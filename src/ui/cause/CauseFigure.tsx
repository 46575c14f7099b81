import { type ReactNode, useMemo, useRef } from 'react'
import type { CauseDiagram, Instant } from '../../contract/cause/diagram.ts'
import { scrollable } from '../controls/scrollable.ts'
import { textWidth, useFontLoaded } from '../stage/text/measure.ts'
import { useSize } from '../use-size.ts'
import { CauseDrawing } from './CauseDrawing.tsx'
import { layOut, MOST_SHRINKING } from './layout.ts'
import './cause.css'

interface FigureProps {
  diagram: CauseDiagram
  /** Stands above the drawing, in place of the diagram's question. */
  heading?: ReactNode
  /** How much larger a hall needs it. */
  scale?: number
  /** Shows only the first so many steps. */
  steps?: number | undefined
  onSeek?: ((instant: Instant) => void) | undefined
}

/** In less width, time runs down. */
const LEAST_WIDTH = 700
/** A large screen enlarges the drawing, so that it stays at least this large in its own units. */
const FULL = { width: 1180, height: 400 }

/** A cause as a space-time diagram, with its numbered sentences. */
export function CauseFigure({ diagram, heading, scale = 1, steps, onSeek }: FigureProps) {
  const room = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const isFontLoaded = useFontLoaded()
  const drawing = useMemo(() => {
    if (size === null || size.width === 0 || !isFontLoaded) return null
    const isUpright = size.width < LEAST_WIDTH
    const fitting = Math.min(size.width / FULL.width, size.height / FULL.height)
    const zoom = Math.max(1, Math.min(scale, size.width / 900, size.height / 300), fitting)
    const width = size.width / zoom
    const layout = layOut(diagram, { width, height: isUpright ? 0 : size.height / zoom, isUpright, measure: textWidth })
    const shrinking = isUpright ? 1 : Math.max(layout.width / width, (layout.height * zoom) / size.height)
    return { layout, scale: zoom / Math.min(MOST_SHRINKING, Math.max(1, shrinking)) }
  }, [diagram, size, scale, isFontLoaded])
  const shown = Math.min(steps ?? Infinity, diagram.steps.length)
  const until = shown < diagram.steps.length ? diagram.steps[shown - 1]?.when : undefined
  return (
    <figure
      className="cause"
      aria-label={diagram.question}
      data-upright={drawing?.layout.sheet.grid.isUpright || undefined}
    >
      {heading ?? <figcaption className="cause-question">{diagram.question}</figcaption>}
      <div className="cause-body" ref={scrollable}>
        <div ref={room} className="cause-room">
          {drawing && <CauseDrawing {...drawing} {...{ until, onSeek }} />}
        </div>
        <ol className="cause-steps">
          {diagram.steps.map(({ text, when }, i) => {
            const words = (
              <>
                <b aria-hidden="true">{i + 1}</b>
                <span>{text}</span>
              </>
            )
            return (
              <li key={`${when.seq} ${text}`} data-hidden={i >= shown || undefined}>
                {onSeek ? (
                  <button type="button" title="Go to this moment" onClick={() => onSeek(when)}>
                    {words}
                  </button>
                ) : (
                  <p>{words}</p>
                )}
              </li>
            )
          })}
        </ol>
        {diagram.footnote !== '' && <p className="cause-footnote">{diagram.footnote}</p>}
      </div>
    </figure>
  )
}
