import { type ComponentProps, useEffect, useRef } from 'react'
import { useLabels } from './language.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import './beat-buttons.css'

/** The way back, left of the caption. Without `onClick`, only its room is kept. */
export function BackButton(
  props: { label?: string; onClick: (() => void) | undefined } & Omit<ComponentProps<'span'>, 'onClick'>,
) {
  const say = useLabels()
  const { label = say('back'), onClick, ...place } = props
  return (
    <span className="beat-progress" {...place}>
      {onClick !== undefined && (
        <Button className="beat-back" title={`${label} (←)`} onClick={onClick}>
          <span>{label}</span>
        </Button>
      )}
    </span>
  )
}

interface NextProps extends ComponentProps<'button'> {
  isQuiet?: boolean
  /** It presses the dock's suggested control, so that the pointer can stay. The keyboard has the control itself. */
  repeatsDock?: boolean
}

/** The one next step, right of the caption. */
export function NextButton({ isQuiet = false, repeatsDock = false, ...props }: NextProps) {
  const button = useRef<HTMLButtonElement>(null)
  // The focus must not stay on a button that screen readers skip.
  useEffect(() => {
    if (repeatsDock && document.activeElement === button.current)
      document.querySelector<HTMLElement>('[data-suggested]')?.focus()
  }, [repeatsDock])
  const hidden = repeatsDock && { 'aria-hidden': true, tabIndex: -1 }
  return (
    <button
      ref={button}
      type="button"
      className={`button beat-next ${isQuiet ? '' : 'primary'}`}
      {...hidden}
      {...props}
    />
  )
}
