import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import type { CauseDiagram } from '../../features/cause/diagram.ts'
import { scrollable } from '../controls/scrollable.ts'
import { textWidth, useFontLoaded } from '../stage/text/measure.ts'
import { type Size, useSize } from '../use-size.ts'
import { CauseDrawing } from './CauseDrawing.tsx'
import { CauseSteps, type StepsProps } from './CauseSteps.tsx'
import { fit, type Fitted } from './fit.ts'
import { clearOf, type Grip } from './grips.ts'
import { layOutOn } from './layout.ts'
import './cause.css'

interface FigureProps extends Pick<StepsProps, 'onSeek' | 'askAbout'> {
  diagram: CauseDiagram
  /** Stands above the drawing, in place of the diagram's question. */
  heading?: ReactNode
  /** Shows only the first so many steps. */
  steps?: number | undefined
  /** Lies over the drawing, and has `STRIP` pixels above a lying one. */
  handles?: ((fitted: Fitted) => ReactNode) | undefined
  /** Where the handles are. Labels keep away from them. */
  grips?: readonly Grip[] | undefined
  /** Is drawn in place of `diagram`, on its lanes and its time scale. */
  moved?: CauseDiagram | null | undefined
}

/** The margins of the sentences and of the footnote. */
const MARGINS = 12
const STRIP = 50

/** About what `cause.css` leaves a lying drawing, beside the padding and above three lines of sentences. */
const lyingRoomIn = ({ width, height }: Size, strip: number): Size => ({
  width: width - 16,
  height: Math.max(220, height - 72) - strip,
})

/** A cause as a space-time diagram, with its numbered sentences. */
export function CauseFigure({ diagram, heading, steps, onSeek, askAbout, handles, grips, moved }: FigureProps) {
  const room = useRef<HTMLDivElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const words = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const wordsHeight = useSize(words)?.height ?? 0
  const bodySize = useSize(body)
  const isFontLoaded = useFontLoaded()
  const strip = handles ? STRIP : 0
  const drawing = useMemo(() => {
    if (size === null || size.width === 0 || bodySize === null || !isFontLoaded) return null
    return fit(
      diagram,
      {
        width: size.width,
        height: size.height - strip,
        uprightHeight: bodySize.height,
        freeHeight: bodySize.height - wordsHeight - MARGINS,
        expected: lyingRoomIn(bodySize, strip),
      },
      textWidth,
    )
  }, [diagram, size, bodySize, wordsHeight, isFontLoaded, strip])
  const layout = useMemo(
    () =>
      drawing && clearOf(moved ? layOutOn(drawing.layout, moved, textWidth) : drawing.layout, grips ?? [], textWidth),
    [drawing, moved, grips],
  )
  const isUpright = drawing?.layout.sheet.grid.isUpright
  useEffect(() => scrollable(body.current), [])
  const shown = Math.min(steps ?? Infinity, diagram.steps.length)
  const until = shown < diagram.steps.length ? diagram.steps[shown - 1]?.when : undefined
  return (
    <figure
      className="cause"
      aria-label={diagram.question}
      data-upright={isUpright || undefined}
      data-moved={moved ? '' : undefined}
    >
      {heading ?? <figcaption className="cause-question">{diagram.question}</figcaption>}
      <div className="cause-body" ref={body}>
        <div ref={room} className="cause-room">
          {drawing && layout && (
            <div className="cause-sheet" style={{ top: isUpright ? 0 : strip }}>
              <CauseDrawing scale={drawing.scale} {...{ layout, until, onSeek }} />
              {handles?.(drawing)}
            </div>
          )}
        </div>
        <div ref={words} className="cause-sentences">
          <CauseSteps {...{ diagram, shown, onSeek, askAbout }} />
          {moved && <CauseSteps diagram={moved} shown={Infinity} onSeek={onSeek} />}
        </div>
      </div>
    </figure>
  )
}
