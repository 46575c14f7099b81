import type { ComponentProps, ReactNode } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { showHistory } from '../../core/open/open-actions.ts'

export const VERDICT_SIGNS = { ok: 'check', illegal: 'close', unknown: 'question' } as const
export const LINEARIZABLE = { ok: 'Linearizable', illegal: 'Not linearizable', unknown: 'Undecided' }

interface VerdictProps extends ComponentProps<'div'> {
  /** Null while the checker is at work. */
  verdict: keyof typeof VERDICT_SIGNS | null
  heading: string
  reason: ReactNode
}

/** A checker's verdict, with its sign and its reason. The children are its evidence. */
export function VerdictBox({ verdict, heading, reason, children, ...marks }: VerdictProps) {
  return (
    <div className="verdict" data-verdict={verdict ?? 'open'} {...marks}>
      <p className="verdict-line">
        <span className="round-sign">{verdict !== null && <Icon name={VERDICT_SIGNS[verdict]} />}</span>
        <strong role="status">{heading}</strong>
        <span className="dim">{reason}</span>
      </p>
      {children}
    </div>
  )
}

/** The heading of a history from a file. */
export function FileTitle({ name, children }: { name: string; children: ReactNode }) {
  return (
    <header className="foreign-title">
      <div>
        <h3>{name}</h3>
        {children}
      </div>
      <Button onClick={() => showHistory(null)}>Back to the run</Button>
    </header>
  )
}
