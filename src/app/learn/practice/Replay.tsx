import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'

interface ReplayProps {
  tells: readonly string[]
  step: number
  /** Null ends the replay. */
  onStep(step: number | null): void
}

/** The caption and buttons of a run that plays on the question's own picture. */
export function Replay({ tells, step, onStep }: ReplayProps) {
  const isLast = step + 1 === tells.length
  return (
    <>
      <section className="practice-feedback" aria-label="The run" aria-live="polite">
        <h2>
          Step {step + 1} of {tells.length}
        </h2>
        <p className="practice-tell">{tells[step]}</p>
      </section>
      <footer>
        <Button onClick={() => onStep(step > 0 ? step - 1 : null)}>Back</Button>
        {/* The button that led here is gone. */}
        <PrimaryButton ref={focus} onClick={() => onStep(isLast ? null : step + 1)}>
          {isLast ? 'Back to the answer' : 'Next'}
        </PrimaryButton>
      </footer>
    </>
  )
}

function focus(button: HTMLButtonElement | null): void {
  button?.focus({ preventScroll: true })
  button?.form?.closest('dialog')?.scrollTo(0, 0)
}
