import type { ReactNode } from 'react'
import { PopoverDialog } from '../../../ui/controls/Popover.tsx'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { usePopoverButton } from '../../frame/controls/closing.tsx'

interface PopoverButtonProps {
  title: string
  text: ReactNode
  className?: string
  children: (close: () => void) => ReactNode
}

/** A button with a small dialog, which leaves the chart open behind it. */
export function PopoverButton({ title, text, className = 'button quiet', children }: PopoverButtonProps) {
  const { isOpen, close, button } = usePopoverButton()
  return (
    <div>
      <button type="button" {...{ className, title }} {...button}>
        {text}
      </button>
      {isOpen && (
        <PopoverDialog label={title} className="survey-popover" takesKeys onClose={close}>
          <h3>{title}</h3>
          {children(close)}
          <IconButton icon="close" className="quiet" label="Close" onClick={() => close()} />
        </PopoverDialog>
      )}
    </div>
  )
}
