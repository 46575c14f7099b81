import { useRef } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { willOpen } from '../../core/open/pending.ts'
import { useAsk } from '../../core/pages/open-ask.ts'
import { isTakenBy } from '../../frame/controls/taken-keys.ts'
import { useMark } from '../../../ui/use-mark.ts'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'

/** Leads from the answer to the hall's question back to the step at which it was asked. */
export function BackToTalk() {
  const back = useAsk((s) => s.backToTalk)
  const button = useRef<HTMLButtonElement>(null)
  useMark(button, 'data-answering', back !== null)
  useWindowEvent('keydown', (event) => {
    if (back !== null && event.key === 'Backspace' && !isTakenBy(event)) willOpen(back())
  })
  if (back === null) return null
  return (
    <Button
      ref={button}
      className="present-back"
      aria-label="Back to the talk"
      title="Back to the talk (Backspace)"
      onClick={() => willOpen(back())}
    >
      <Icon name="undo" size={20} />
      Talk
    </Button>
  )
}
