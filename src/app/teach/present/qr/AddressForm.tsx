import { useId, useState } from 'react'
import { Button, PrimaryButton } from '../../../../ui/controls/buttons.tsx'
import { EXAMPLE_ADDRESS, readHostedAddress } from '../../../share/slides/hosted-address.ts'

interface AddressFormProps {
  address: string
  onDone(address: string): void
  onHelp(): void
}

/** Asks where phones can open Netsplit. */
export function AddressForm({ address, onDone, onHelp }: AddressFormProps) {
  const [typed, setTyped] = useState(address)
  const [problem, setProblem] = useState('')
  const alert = useId()
  return (
    <form
      className="qr-words"
      onSubmit={(event) => {
        event.preventDefault()
        const read = readHostedAddress(typed)
        if (read.ok) onDone(read.value)
        else setProblem(read.error)
      }}
    >
      <h2>Where can phones open Netsplit?</h2>
      <p>They need a copy of this version on a web server. Nothing is uploaded.</p>
      <label data-first>
        Address of a hosted copy
        <input
          ref={focus}
          className="input"
          inputMode="url"
          placeholder={EXAMPLE_ADDRESS}
          value={typed}
          aria-invalid={problem !== ''}
          aria-describedby={alert}
          onChange={({ target }) => setTyped(target.value)}
        />
      </label>
      <p id={alert} role="alert">
        {problem}
      </p>
      <div className="row">
        <PrimaryButton type="submit">Show the code</PrimaryButton>
        <Button onClick={onHelp}>How to host the page</Button>
      </div>
    </form>
  )
}

const focus = (field: HTMLInputElement | null): void => field?.focus()
