import type { KeyboardEvent } from 'react'
import { useLabels } from '../../frame/caption/language.ts'
import './step-dots.css'

interface StepDotsProps {
  titles: readonly string[]
  /** Counted from 0. */
  step: number
  onStep(step: number): void
}

/** With more steps than this, the dots join into a bar. */
const MOST_DOTS = 14

/** One dot for each step. A click or the arrow keys go to a step. */
export function StepDots({ titles, step, onStep }: StepDotsProps) {
  const say = useLabels()
  const last = titles.length - 1
  const onKeyDown = (event: KeyboardEvent) => {
    const to = {
      ArrowLeft: step - 1,
      ArrowDown: step - 1,
      ArrowRight: step + 1,
      ArrowUp: step + 1,
      PageUp: step - 1,
      PageDown: step + 1,
      Home: 0,
      End: last,
    }[event.key]
    if (to === undefined) return
    event.preventDefault()
    onStep(Math.max(0, Math.min(last, to)))
  }
  return (
    <div className="lesson-progress">
      <div
        className="lesson-dots"
        role="slider"
        tabIndex={0}
        aria-label={say('step')}
        aria-valuemin={1}
        aria-valuemax={titles.length}
        aria-valuenow={step + 1}
        aria-valuetext={`${step + 1}: ${titles[step]}`}
        data-bar={titles.length > MOST_DOTS || undefined}
        onKeyDown={onKeyDown}
        // After a click, the keys still play the lesson.
        onMouseDown={(event) => event.preventDefault()}
        onClick={({ target }) => {
          const to = (target as HTMLElement).dataset['step']
          if (to !== undefined) onStep(Number(to) - 1)
        }}
      >
        {titles.map((title, i) => (
          <i
            // oxlint-disable-next-line react/no-array-index-key
            key={i}
            title={title}
            data-step={i + 1}
            data-state={i < step ? 'done' : i === step ? 'now' : undefined}
          />
        ))}
      </div>
      <span className="lesson-count">
        <span className="visually-hidden">{say('step')} </span>
        {say('progress', { step: step + 1, steps: titles.length })}
      </span>
    </div>
  )
}
