import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import type { CauseDiagram, CauseStep, Instant } from '../../features/cause/diagram.ts'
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
  /** What asks about a step in turn. A step for which it returns nothing has no button. */
  askAbout?: ((step: CauseStep, index: number) => (() => void) | undefined) | undefined
}

/** The margins of the sentences and of the footnote. */
const MARGINS = 12

/** A cause as a space-time diagram, with its numbered sentences. */
export function CauseFigure({ diagram, heading, steps, onSeek, askAbout }: FigureProps) {
  const room = useRef<HTMLDivElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const words = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const wordsHeight = useSize(words)?.height ?? 0
  const uprightHeight = useSize(body)?.height
  const isFontLoaded = useFontLoaded()
  const drawing = useMemo(() => {
    if (size === null || size.width === 0 || uprightHeight === undefined || !isFontLoaded) return null
    return fit(diagram, { ...size, uprightHeight, freeHeight: uprightHeight - wordsHeight - MARGINS }, textWidth)
  }, [diagram, size, uprightHeight, wordsHeight, isFontLoaded])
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
        <div ref={words}>
          <ol className="cause-steps">
            {diagram.steps.map((one, i) => {
              const { text, when } = one
              const ask = askAbout?.(one, i)
              const mark = diagram.marks.find(({ step, shows }) => step === i + 1 && shows.length > 0)
              const sentence = (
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
                      {sentence}
                    </button>
                  ) : (
                    <p>{sentence}</p>
                  )}
                  {ask && (
                    <button
                      type="button"
                      className="cause-ask"
                      data-picture="none"
                      aria-label={`Why? (step ${i + 1})`}
                      onClick={ask}
                    >
                      Why?
                    </button>
                  )}
                </li>
              )
            })}
          </ol>
          {diagram.footnote !== '' && <p className="cause-footnote">{diagram.footnote}</p>}
        </div>
      </div>
    </figure>
  )
}
