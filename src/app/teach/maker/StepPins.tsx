import type { Micros } from '../../../base/units.ts'
import { openStep, useMaker } from './maker-controller.ts'
import { willOpen } from '../../core/open/pending.ts'

/** The draft's steps on the scrubber, which ends at `end`. The keyboard reaches them in the editor. */
export function StepPins({ end }: { end: Micros }) {
  const draft = useMaker((s) => s.draft)
  return draft?.steps.map(({ at }, i) => (
    <b
      // oxlint-disable-next-line react/no-array-index-key
      key={i}
      className="maker-pin"
      data-open={i === draft.open || undefined}
      data-number={i + 1}
      style={{ left: `${Math.min(100, (100 * at) / end)}%` }}
      onPointerDown={(event) => {
        event.stopPropagation()
        willOpen(openStep(i))
      }}
    />
  ))
}
