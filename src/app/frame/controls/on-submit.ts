import type { SyntheticEvent } from 'react'

/** A form's handler that does this in place of loading a page. */
export const onSubmit = (action: () => unknown) => (event: SyntheticEvent) => {
  event.preventDefault()
  action()
}
