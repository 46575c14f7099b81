import type { ReactNode } from 'react'
import { type ToolName, useForbidden } from './forbidden.ts'

interface ToolProps {
  /** Why it cannot be used now, or null. A disabled button stays focusable and announces the reason. */
  disabled?: string | null
  /** The kind of command that it sends. A challenge that does not allow this disables the button. */
  uses?: ToolName
  /** Makes it a form's submit button. */
  submits?: boolean
  title?: string
  className?: string
  pressed?: boolean
  /** Makes it a switch. */
  checked?: boolean
  /** The id of the dock control that it draws. */
  control?: string | undefined
  /** Which of the dock's own buttons it is. */
  tool?: 'crash' | 'cut' | 'heal'
  /** Whether a story suggests it. */
  suggested?: boolean | undefined
  label?: string
  /** The kind of popup that it opens. `expanded` says whether that is open. */
  popup?: 'dialog' | 'menu'
  expanded?: boolean
  onClick?(): void
  children: ReactNode
}

/** The standard button. */
export function Tool(props: ToolProps) {
  const { uses, title, className = 'button', checked, submits = false, onClick, children } = props
  const disabled = useForbidden(uses) ?? props.disabled ?? null
  return (
    <button
      type={submits ? 'submit' : 'button'}
      className={className}
      title={disabled ?? title}
      aria-label={props.label}
      aria-description={disabled ?? undefined}
      data-why={disabled ?? undefined}
      aria-disabled={disabled === null ? undefined : true}
      aria-pressed={props.pressed}
      role={checked === undefined ? undefined : 'switch'}
      aria-checked={checked}
      data-control={props.control}
      data-tool={props.tool}
      data-suggested={props.suggested ? '' : undefined}
      aria-haspopup={props.popup}
      aria-expanded={props.expanded}
      onClick={(event) => {
        if (disabled === null) onClick?.()
        else event.preventDefault()
      }}
    >
      {children}
    </button>
  )
}
