import { type ReactNode, useState } from 'react'
import { PopoverDialog } from '../../../ui/controls/Popover.tsx'
import { Icon } from '../../../ui/icons.tsx'

interface PopoverButtonProps {
  title: string
  text: ReactNode
  className?: string
  children: (close: () => void) => ReactNode
}

/** A button with a small dialog, which leaves the chart open behind it. */
export function PopoverButton({ title, text, className = 'button quiet', children }: PopoverButtonProps) {
  const [isOpen, setOpen] = useState(false)
  const [button, setButton] = useState<HTMLButtonElement | null>(null)
  const close = (returnsFocus = true) => {
    setOpen(false)
    if (returnsFocus) button?.focus()
  }
  return (
    <div>
      <button
        ref={setButton}
        type="button"
        {...{ className, title }}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {text}
      </button>
      {isOpen && (
        <PopoverDialog label={title} className="survey-popover" takesKeys onClose={close}>
          <h3>{title}</h3>
          {children(close)}
          <button type="button" className="icon-button quiet" aria-label="Close" onClick={() => close()}>
            <Icon name="close" />
          </button>
        </PopoverDialog>
      )}
    </div>
  )
}
