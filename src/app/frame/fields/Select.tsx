import type { ComponentProps } from 'react'

interface Option<V> {
  value: V
  label: string
  disabled?: boolean
}

interface SelectProps<V> extends Omit<ComponentProps<'select'>, 'value' | 'onChange'> {
  /** The accessible name, if no `<label>` gives one. */
  label?: string
  /** A plain value is its own label. `children` follow these. */
  options?: readonly (V | Option<V>)[]
  /** Omit it for a list of actions, which always shows its `prompt`. */
  value?: V
  prompt?: string
  onChange(value: NoInfer<V>): void
}

/** A native list to choose from. */
export function Select<V extends string | number>(props: SelectProps<V>) {
  const { label, options = [], value = '', prompt, onChange, className = '', children, ...rest } = props
  const all = options.map((one): Option<V> => (typeof one === 'object' ? one : { value: one, label: `${one}` }))
  const choose = (text: string) => onChange(all.find((one) => `${one.value}` === text)?.value ?? (text as V))
  return (
    <select
      className={`select ${className}`}
      aria-label={label}
      value={value}
      onChange={({ target }) => choose(target.value)}
      {...rest}
    >
      {prompt !== undefined && (
        <option value="" disabled>
          {prompt}
        </option>
      )}
      {all.map((one) => (
        <option key={one.value} value={one.value} disabled={one.disabled}>
          {one.label}
        </option>
      ))}
      {children}
    </select>
  )
}
