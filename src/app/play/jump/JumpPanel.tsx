import { useId, useState } from 'react'
import { commonPredicatesOf } from '../../../features/conditions/common-predicates.ts'
import type { JumpKind } from '../../../engine/messages.ts'
import { PopoverDialog, type PopoverDialogProps } from '../../../ui/controls/Popover.tsx'
import { useStore } from '../../core/store.ts'
import { jump, runUntil } from './jump.ts'
import { kindsOf } from './kinds.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { onSubmit } from '../../frame/controls/on-submit.ts'
import './jump.css'

/** Jumps between events of a kind, or runs until a condition holds. Stays open for repeated jumps. */
export function JumpPanel({ onClose }: Pick<PopoverDialogProps, 'onClose'>) {
  const lab = useStore((s) => s.lab?.engine ?? null)
  if (lab === null) return null
  return (
    <PopoverDialog label="Jump" className="jump-panel" onClose={onClose}>
      <ul className="plain-list">
        {kindsOf(lab).map(({ to, label, says }) => (
          <li key={label} title={says}>
            <Pair to={to} label={label.toLowerCase()} />
            <span>{label}</span>
          </li>
        ))}
        <MessageRow />
      </ul>
      <Until patterns={[...lab.predicates, ...commonPredicatesOf(lab)].map(({ pattern }) => pattern)} />
    </PopoverDialog>
  )
}

function Pair({ to, label }: { to: JumpKind; label: string }) {
  return (
    <span className="jump-pair">
      <IconButton icon="chevronLeft" label={`Last ${label}`} onClick={() => void jump(to, -1)} />
      <IconButton icon="chevronRight" label={`Next ${label}`} onClick={() => void jump(to, 1)} />
    </span>
  )
}

/** Jumps by message type. Suggests the types in flight but accepts any. */
function MessageRow() {
  const flights = useStore((s) => s.frame?.world.flights)
  const types = [...new Set((flights ?? []).map(({ type }) => type))].toSorted()
  const [typed, setTyped] = useState<string | null>(null)
  const type = typed ?? types[0] ?? ''
  const id = useId()
  return (
    <li title="A message of this type is sent.">
      <Pair to={{ message: type }} label={type === '' ? 'message' : type} />
      <label>
        Message
        <input
          className="input jump-field"
          list={id}
          value={type}
          placeholder="type"
          onChange={({ target }) => setTyped(target.value.trim())}
        />
      </label>
      <Suggestions id={id} values={types} />
    </li>
  )
}

/** Runs until a condition in the scenario language holds. */
function Until({ patterns }: { patterns: readonly string[] }) {
  const [condition, setCondition] = useState('')
  const [said, setSaid] = useState<string | null>(null)
  const id = useId()
  const run = async () => {
    setSaid(null)
    setSaid(await runUntil(condition))
  }
  return (
    <form className="jump-until" onSubmit={onSubmit(run)}>
      <label htmlFor={id}>Run until</label>
      <span>
        <input
          id={id}
          className="input jump-field"
          list={`${id}-known`}
          value={condition}
          placeholder={patterns[0]}
          aria-invalid={said !== null || undefined}
          aria-describedby={`${id}-said`}
          onChange={({ target }) => setCondition(target.value)}
        />
        <Tool submits className="button small" disabled={condition.trim() === '' ? 'write a condition first' : null}>
          Run
        </Tool>
      </span>
      <Suggestions id={`${id}-known`} values={patterns} />
      <p id={`${id}-said`} className="problem" role="alert">
        {said}
      </p>
    </form>
  )
}

const Suggestions = ({ id, values }: { id: string; values: readonly string[] }) => (
  <datalist id={id}>
    {values.map((value) => (
      <option key={value} value={value} />
    ))}
  </datalist>
)
