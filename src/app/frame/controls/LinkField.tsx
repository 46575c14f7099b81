import { type ReactNode, useRef, useState } from 'react'
import { MODIFIER } from '../../../ui/controls/modifier-key.ts'
import { MAX_LINK, SAFE_LINK } from '../../../files/saved-runs/link.ts'
import { PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { copyText } from './clipboard.ts'
import './link-field.css'

interface LinkFieldProps {
  address: string
  /** Describes what the link opens. */
  says: ReactNode
  label?: string
  /** The fingerprints that it must reach, if any. */
  fingerprint: string | null
  /** Describes what did not fit into the link. */
  caution?: ReactNode
}

/** An address to copy, with how long it is; one that is too long for any browser is not offered. */
export function LinkField({ address, says, label = 'Link', fingerprint, caution = null }: LinkFieldProps) {
  const field = useRef<HTMLInputElement>(null)
  const [copied, setCopied] = useState<boolean | null>(null)
  const { length } = address
  const copy = async () => {
    field.current?.select()
    setCopied(await copyText(address))
  }
  if (length > MAX_LINK)
    return <p>This run is too long for a link ({length.toLocaleString('en')} characters). Save it as a file.</p>
  return (
    <>
      <p className="dim">{says}</p>
      <div className="share-link" data-first="">
        <input
          ref={field}
          className="input"
          readOnly
          aria-label={label}
          value={address}
          onFocus={({ target }) => target.select()}
        />
        <PrimaryButton onClick={() => void copy()}>{copied ? 'Copied' : 'Copy'}</PrimaryButton>
      </div>
      <p className="share-facts dim" role="status">
        {copied === false && `The browser does not let the page copy; the link is marked, press ${MODIFIER} C. `}
        {copied && 'Copied. '}
        {length.toLocaleString('en')} characters
        {fingerprint !== null && (
          <>
            , fingerprint <span className="mono">{fingerprint}</span>
          </>
        )}
      </p>
      {caution}
      {length > SAFE_LINK && (
        <p className="share-caution">
          Longer than {SAFE_LINK.toLocaleString('en')} characters: some programs cut such a link. A file is safer.
        </p>
      )}
    </>
  )
}
