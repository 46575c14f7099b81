import { setInputs } from '../../../../ui/index.ts'
import './tools.css'

/** Each picture has a button of its own, so the new one takes the focus over from the old. */
let hadFocus = false

function takeFocus(button: HTMLElement | null): void {
  if (button === null || !hadFocus) return
  hadFocus = false
  button.focus({ preventScroll: true })
}

const PICTURES = {
  logs: ['Bridge', 'The servers in a row, over their logs', 'M1 5h14M2 5v8M14 5v8M2 13a6 5 0 0 1 12 0'],
  circle: ['Circle', 'The servers in a circle, with every link', 'M8 1a7 7 0 1 0 .1 0L14 11.5H2L8 1'],
  rows: ['Logs', 'The logs as large rows', 'M1 3h14M1 8h9M1 13h12'],
} as const

/** Changes to another picture of the same run. */
export function PictureSwitch({ to }: { to: keyof typeof PICTURES }) {
  const [label, title, icon] = PICTURES[to]
  return (
    <button
      ref={takeFocus}
      type="button"
      className="button raft-switch"
      aria-label={label}
      title={title}
      onClick={({ detail }) => {
        hadFocus = detail === 0
        setInputs({ picture: to })
      }}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={icon} />
      </svg>
      <span>{label}</span>
    </button>
  )
}
