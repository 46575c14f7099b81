import { type ReactNode, useState } from 'react'
import { Icon } from '../icons.tsx'
import { Tool } from '../Tool.tsx'
import { PopoverDialog } from './Popover.tsx'
import './split-button.css'

interface SplitButtonProps {
  /** The button's text. */
  label: ReactNode
  primary?: boolean
  /** As in `Tool`. */
  control?: string
  suggested?: boolean
  disabled?: string | null
  /** Without it, the whole button opens the options. */
  onPress?(open: () => void): void
  /** The accessible name of the options and of the arrow that opens them. */
  optionsLabel: string
  /** The options: `Option` rows and buttons. */
  children(close: () => void): ReactNode
}

/** A button for the dock, with its options in a popover above it. */
export function SplitButton(props: SplitButtonProps) {
  const { label, primary = false, control, suggested, disabled = null, onPress, optionsLabel, children } = props
  const [isOpen, setOpen] = useState(false)
  const [opener, setOpener] = useState<HTMLButtonElement | null>(null)
  const close = () => {
    setOpen(false)
    opener?.focus()
  }
  const className = primary ? 'button primary' : 'button'
  return (
    <div className="split-button">
      {onPress !== undefined && (
        <Tool
          {...{ control, suggested, disabled }}
          className={`${className} split-main`}
          onClick={() => onPress(() => setOpen(true))}
        >
          {label}
        </Tool>
      )}
      <button
        ref={setOpener}
        type="button"
        className={onPress === undefined ? className : `${className} split-arrow`}
        aria-label={onPress === undefined ? undefined : optionsLabel}
        title={optionsLabel}
        data-control={onPress === undefined ? control : undefined}
        data-suggested={onPress === undefined && suggested ? '' : undefined}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {onPress === undefined && label}
        <Icon name="chevronDown" size={13} />
      </button>
      {isOpen && (
        <PopoverDialog
          label={optionsLabel}
          className="split-popover"
          takesKeys
          onClose={(back) => (back ? close() : setOpen(false))}
        >
          {children(close)}
        </PopoverDialog>
      )}
    </div>
  )
}

/** A labelled field in the popover. */
export function Option({ label, children }: { label: string; children: ReactNode }) {
  return (
    <label className="split-option">
      <span>{label}</span>
      {children}
    </label>
  )
}
