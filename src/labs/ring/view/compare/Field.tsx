import { TextField } from '../../../../ui/index.ts'
import { change, useComparison } from './store.ts'

type TextKey = 'servers' | 'weights' | 'tokens' | 'bound' | 'slots' | 'count' | 'distinct' | 'exponent'

export function FormField({ field, label, hint }: { field: TextKey; label: string; hint?: string }) {
  const value = useComparison((s) => s.form[field])
  const inputMode = field === 'weights' ? 'text' : 'decimal'
  return (
    <TextField {...{ label, value, inputMode }} placeholder={hint} onChange={(text) => change({ [field]: text })} />
  )
}

type ChoiceProps = { field: 'leaves' | 'hash' | 'source'; label: string; options: Record<string, string> }

/** One of the form's choices. `options` has the label of each value. */
export function FormChoice({ field, label, options }: ChoiceProps) {
  const value = useComparison((s) => s.form[field])
  return (
    <label className="compare-field">
      <span>{label}</span>
      <select className="input" value={value} onChange={({ target }) => change({ [field]: target.value })}>
        {Object.entries(options).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}
