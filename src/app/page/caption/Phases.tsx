import { useLayoutEffect, useRef } from 'react'
import { formatInstant, type Micros } from '../../../base/units.ts'
import type { Phase } from '../../../features/situation/phase.ts'
import { Icon } from '../../../ui/icons.tsx'
import { useSize } from '../../../ui/use-size.ts'
import { actions } from '../../core/actions.ts'
import { spelled } from '../../core/names.ts'
import { phaseCount } from './phase-count.ts'
import { TimeLeft } from './TimeLeft.tsx'
import './phases.css'

interface PhasesProps {
  phases: readonly Phase[]
  /** How long the present phase still waits for its timer. */
  left: Micros
}

const SPOKEN = { done: 'Done', failed: 'Failed', now: 'Now', coming: 'To come' }

/** The phases of the user's last action, in one line. Each that has ended leads to its moment. */
export function Phases({ phases, left }: PhasesProps) {
  const list = useRef<HTMLOListElement>(null)
  const present = Math.max(
    0,
    phases.findLastIndex(({ state }) => state !== 'coming'),
  )
  const size = useSize(list)
  const fitted = useRef('')
  // Only the browser knows how wide the words are. Measuring forces a layout, so a mere countdown skips it.
  useLayoutEffect(() => {
    const content = `${phases.map(({ id, text, state }) => id + text + state).join()} ${left > 0} ${size?.width}`
    if (list.current !== null && fitted.current !== content) fit(list.current, present)
    fitted.current = content
  })
  return (
    <ol ref={list} className="phases plain-list" aria-label="Steps">
      {phases.map((phase, i) => (
        <li key={phase.id} data-state={phase.state} aria-current={phase.state === 'now' ? 'step' : undefined}>
          <Pill phase={phase} left={phase.state === 'now' ? left : 0} />
          {i === present && phases.length > 1 && <span className="phase-count" data-count={phaseCount(phases, i)} />}
        </li>
      ))}
    </ol>
  )
}

function Pill({ phase: { text, state, at }, left }: { phase: Phase; left: Micros }) {
  const words = spelled(text)
  const content = (
    <>
      <span className="phase-sign" role="img" aria-label={SPOKEN[state]}>
        {state === 'done' && <Icon name="check" />}
        {state === 'failed' && <Icon name="close" />}
      </span>
      <span className="phase-words">{words}</span>
      {left > 0 && <TimeLeft left={left} />}
    </>
  )
  return at === undefined ? (
    <span className="phase" title={words}>
      {content}
    </span>
  ) : (
    <button type="button" className="phase" title={`${words}: go to ${formatInstant(at)}`} onClick={() => goTo(at)}>
      {content}
    </button>
  )
}

function goTo(at: Micros): void {
  actions.pause()
  actions.seek(at)
}

/** If the line is too long, only the present phase stays in view, with its number. A screen reader still has all. */
function fit(list: HTMLOListElement, present: number): void {
  const show = (isTight: boolean) => {
    list.toggleAttribute('data-tight', isTight)
    for (const [i, item] of [...list.children].entries()) {
      const isHidden = item.classList.toggle('visually-hidden', isTight && i !== present)
      item.querySelector('button')?.toggleAttribute('disabled', isHidden)
    }
  }
  show(false)
  if (list.scrollWidth > list.clientWidth) show(true)
}
