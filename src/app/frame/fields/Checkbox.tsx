import type { ReactNode } from 'react'

/** A checkbox with its label. */
export function Checkbox(props: { checked: boolean; onChange(checked: boolean): void; children: ReactNode }) {
  return (
    <label className="checkbox">
      <input type="checkbox" checked={props.checked} onChange={({ target }) => props.onChange(target.checked)} />
      {props.children}
    </label>
  )
}
