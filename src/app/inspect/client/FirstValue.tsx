import { useId, useState } from 'react'
import { onSubmit } from '../../frame/controls/on-submit.ts'

interface FirstValueProps {
  /** The text that it starts with. */
  initial: string
  hint: string
  onChange(text: string): void
}

/** Input for what the keys of a file's history hold at first. Applied on Enter or blur. */
export function FirstValue({ initial, hint, onChange }: FirstValueProps) {
  const id = useId()
  const [text, setText] = useState(initial)
  const [applied, setApplied] = useState(initial)
  const apply = (): void => {
    if (text.trim() === applied) return
    setApplied(text.trim())
    onChange(text.trim())
  }
  return (
    <form className="first-value row" onSubmit={onSubmit(apply)}>
      <label htmlFor={id}>First value</label>
      <input
        id={id}
        className="input mono"
        value={text}
        placeholder="nothing"
        autoComplete="off"
        spellCheck={false}
        aria-describedby={`${id}-why`}
        onChange={(event) => setText(event.target.value)}
        onBlur={apply}
      />
      <span id={`${id}-why`} className="dim" aria-live="polite">
        {hint}
      </span>
    </form>
  )
}
