import { useLayoutEffect, useRef } from 'react'
import { formatInstant, type Micros } from '../../../base/units.ts'
import type { Phase } from '../../../contract/situation/phase.ts'
import { Icon } from '../../../ui/icons.tsx'
import { useSize } from '../../../ui/use-size.ts'
import { actions } from '../../core/actions.ts'
import { spelled } from '../../core/names.ts'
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
  const present = phases.findLastIndex(({ state }) => state !== 'coming')
  const size = useSize(list)
  const fitted = useRef('')
  // Only the browser knows how wide the words are. Measuring forces a layout, so a mere countdown skips it.
  useLayoutEffect(() => {
    const content = `${phases.map(({ id, text, state }) => id + text + state).join()} ${left > 0} ${size?.width}`
    if (list.current !== null && fitted.current !== content) fit(list.current, present)
    fitted.current = content
  })
  return (
    <ol ref={list} className="phases" aria-label="Steps">
      {phases.map((phase) => (
        <li key={phase.id} data-state={phase.state} aria-current={phase.state === 'now' ? 'step' : undefined}>
          <Pill phase={phase} left={phase.state === 'now' ? left : 0} />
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

/** Shrinks phases to dots until the line fits, beginning with those furthest from the present one. */
function fit(list: HTMLOListElement, present: number): void {
  const items = [...list.children].map((item, i) => ({ item, distance: Math.abs(i - Math.max(0, present)) }))
  const isTooLong = () => list.scrollWidth > list.clientWidth
  const shrink = (item: Element, isDot: boolean) => {
    item.toggleAttribute('data-dot', isDot)
    item.querySelector('.phase-words')?.classList.toggle('visually-hidden', isDot)
  }
  list.removeAttribute('data-tight')
  for (const { item } of items) shrink(item, false)
  for (const { item, distance } of items.toSorted((a, b) => b.distance - a.distance))
    if (distance > 0 && isTooLong()) shrink(item, true)
  list.toggleAttribute('data-tight', isTooLong())
}
