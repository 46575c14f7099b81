import { useState } from 'react'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { FileButton, Problem } from '../../frame/catalogue/sheet-parts.tsx'
import { quotedList } from './Caution.tsx'
import { saveAssignment } from './save-assignment.ts'
import { readSecrets } from './saved-copies.ts'
import { savedCopies } from './secrets.ts'

/** Release 1.6.0 keeps secrets in the storage. A teacher may rely on that, so they stay until the page sees their files. */
export function StoredSecrets() {
  const stored = Object.entries(savedCopies.use(({ value }) => value)).filter(([, { secret }]) => secret !== undefined)
  const files = stored.map(([, file]) => file)
  const [problem, setProblem] = useState<string | null>(null)
  if (files.length === 0) return null
  return (
    <section className="set-caution set-stored" aria-label="Stored secrets">
      <p>
        This browser still stores the {files.length === 1 ? 'secret' : 'secrets'} of{' '}
        {quotedList(files.map(({ title }) => title))}, where any page of this site can read{' '}
        {files.length === 1 ? 'it' : 'them'}. Choose your copies, and the page deletes each secret that it finds there.
      </p>
      <FileButton accept=".json,.yaml,.yml" onFiles={(chosen) => void readSecrets(chosen, files).then(setProblem)}>
        Choose my copies
      </FileButton>
      <details>
        <summary>I have lost a copy</summary>
        {stored.map(([key, file]) => (
          <LinkButton key={key} onClick={() => saveAssignment(file, 'teacher-copy')}>
            Save “{file.title}”
          </LinkButton>
        ))}
      </details>
      <Problem text={problem} />
    </section>
  )
}
