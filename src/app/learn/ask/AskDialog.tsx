import { useRef, useState } from 'react'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { type AskList, closeAsk, useAsk } from '../../core/pages/open-ask.ts'
import { useBackdropClick } from '../../frame/controls/Modal.tsx'
import { useModal } from '../../frame/controls/use-modal.ts'
import { Answers } from './Answers.tsx'
import { onAskKey } from './keys.ts'
import { MAX_QUESTION } from './search/rank.ts'
import './ask.css'

/** One field that searches everything that the page can open. */
export function AskDialog({ text: typed, list }: { text: string; list: AskList }) {
  const dialog = useModal()
  const body = useRef<HTMLDivElement>(null)
  const outside = useBackdropClick(closeAsk)
  const [isEntered, setEntered] = useState(false)
  const text = typed.slice(0, MAX_QUESTION)
  const show = (opened: { text: string; list: AskList }) => {
    useAsk.setState({ opened })
    setEntered(false)
    body.current?.scrollTo(0, 0)
  }
  const onList = (next: AskList) => {
    show({ text: '', list: next })
    body.current?.focus()
  }
  return (
    <dialog
      ref={dialog}
      className="modal ask-dialog"
      lang="en"
      aria-label="Ask"
      onCancel={closeAsk}
      onKeyDown={onAskKey}
      {...outside}
    >
      <div className="ask-field" role="search" data-first="">
        <Icon name="search" size={22} />
        <input
          type="search"
          aria-label="Your question"
          placeholder="Search with a question"
          autoComplete="off"
          spellCheck={false}
          enterKeyHint="go"
          value={text}
          onChange={({ target }) => show({ text: target.value, list })}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || event.nativeEvent.isComposing) return
            // The focus returns to a button, which this key must not press.
            event.preventDefault()
            setEntered(true)
          }}
        />
        <IconButton icon="close" label="Close" title="Close (Esc)" onClick={closeAsk} />
      </div>
      <div ref={body} className="ask-body" tabIndex={-1}>
        {text !== typed && (
          <p className="ask-note" role="alert">
            Your text was cut to its first {MAX_QUESTION} characters.
          </p>
        )}
        <Answers {...{ text, list, isEntered, onList }} />
      </div>
    </dialog>
  )
}
