import type { CauseDiagram, CauseStep, Instant } from '../../features/cause/diagram.ts'
import { cardText } from './card.ts'

export interface StepsProps {
  diagram: CauseDiagram
  /** Shows only the first so many steps. */
  shown: number
  onSeek?: ((instant: Instant) => void) | undefined
  /** What asks about a step in turn. A step for which it returns nothing has no button. */
  askAbout?: ((step: CauseStep, index: number) => (() => void) | undefined) | undefined
}

/** The numbered sentences of a diagram, and its footnote. */
export function CauseSteps({ diagram, shown, onSeek, askAbout }: StepsProps) {
  return (
    <div>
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
  )
}
