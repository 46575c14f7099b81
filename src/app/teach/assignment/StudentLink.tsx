import { useMemo, useRef, useState } from 'react'
import { MAX_LINK, SAFE_LINK } from '../../../files/saved-runs/link.ts'
import { PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { MODIFIER } from '../../../ui/controls/modifier-key.ts'
import { copyText } from '../../frame/controls/clipboard.ts'

interface StudentLinkProps<F> {
  kind: 'assignment' | 'course'
  file: F
  /** Gives the URL fragment. It must be stable. */
  write(file: F): string
}

/** The link that students get, with a caution where it may not reach them. */
export function StudentLink<F>({ kind, file, write }: StudentLinkProps<F>) {
  const field = useRef<HTMLInputElement>(null)
  const address = useMemo(() => `${location.href.split(/[?#]/)[0]}#${write(file)}`, [file, write])
  const [copied, setCopied] = useState<{ address: string; text: string } | null>(null)
  const copy = async () => {
    field.current?.select()
    setCopied({ address, text: (await copyText(address)) ? 'Copied.' : `The link is selected: press ${MODIFIER} C.` })
  }
  return (
    <>
      {address.length <= MAX_LINK && (
        <>
          <div className="set-link">
            <input ref={field} className="input mono" readOnly aria-label="Link for the students" value={address} />
            <PrimaryButton onClick={() => void copy()}>Copy link</PrimaryButton>
          </div>
          <p>
            <span role="status">{copied?.address === address && copied.text}</span>{' '}
            <a href={address} target="_blank" rel="noreferrer">
              See it as a student
            </a>
          </p>
        </>
      )}
      <Caution kind={kind} length={address.length} />
    </>
  )
}

function Caution({ kind, length }: { kind: string; length: number }) {
  const isLocal = location.protocol === 'file:' || ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)
  const why =
    length > MAX_LINK
      ? `This ${kind} is too long for a link.`
      : isLocal
        ? 'This link works only on this computer.'
        : length > SAFE_LINK && 'Some programs cut a link this long.'
  return (
    why && (
      <p className="set-caution">
        {why} You can send the file for students, which they drop on their own Netsplit page.
      </p>
    )
  )
}
