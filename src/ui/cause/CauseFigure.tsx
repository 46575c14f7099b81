import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import type { CauseDiagram, Instant } from '../../features/cause/diagram.ts'
import { scrollable } from '../controls/scrollable.ts'
import { textWidth, useFontLoaded } from '../stage/text/measure.ts'
import { useSize } from '../use-size.ts'
import { cardText } from './card.ts'
import { CauseDrawing } from './CauseDrawing.tsx'
import { fit } from './fit.ts'
import './cause.css'

interface FigureProps {
  diagram: CauseDiagram
  /** Stands above the drawing, in place of the diagram's question. */
  heading?: ReactNode
  /** Shows only the first so many steps. */
  steps?: number | undefined
  onSeek?: ((instant: Instant) => void) | undefined
}

/** A cause as a space-time diagram, with its numbered sentences. */
export function CauseFigure({ diagram, heading, steps, onSeek }: FigureProps) {
  const room = useRef<HTMLDivElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const uprightHeight = useSize(body)?.height
  const isFontLoaded = useFontLoaded()
  const drawing = useMemo(() => {
    if (size === null || size.width === 0 || uprightHeight === undefined || !isFontLoaded) return null
    return fit(diagram, { ...size, uprightHeight }, textWidth)
  }, [diagram, size, uprightHeight, isFontLoaded])
  useEffect(() => scrollable(body.current), [])
  const shown = Math.min(steps ?? Infinity, diagram.steps.length)
  const until = shown < diagram.steps.length ? diagram.steps[shown - 1]?.when : undefined
  return (
    <figure
      className="cause"
      aria-label={diagram.question}
      data-upright={drawing?.layout.sheet.grid.isUpright || undefined}
    >
      {heading ?? <figcaption className="cause-question">{diagram.question}</figcaption>}
      <div className="cause-body" ref={body}>
        <div ref={room} className="cause-room">
          {drawing && <CauseDrawing {...drawing} {...{ until, onSeek }} />}
        </div>
        <ol className="cause-steps">
          {diagram.steps.map(({ text, when }, i) => {
            const mark = diagram.marks.find(({ step, shows }) => step === i + 1 && shows.length > 0)
            const words = (
              <>
                <b aria-hidden="true">{i + 1}</b>
                <span>{text}</span>
                {mark && <span className="visually-hidden">{cardText(mark)}</span>}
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
