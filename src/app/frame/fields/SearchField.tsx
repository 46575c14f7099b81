import type { ComponentProps } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import './search-field.css'

interface SearchFieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  /** The accessible name. */
  label?: string
  /** Words that it would find. */
  examples: string
  onChange(text: string): void
}

export function SearchField({ label = 'Search', examples, onChange, ...props }: SearchFieldProps) {
  return (
    <label className="search-field">
      <Icon name="search" size={20} />
      <input
        type="search"
        aria-label={label}
        placeholder={`Search: ${examples}`}
        onChange={({ target }) => onChange(target.value)}
        {...props}
      />
    </label>
  )
}
