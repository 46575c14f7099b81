import type { Kept, Version } from './kept.ts'

interface EarlierVersionsProps<Part> {
  kept: Pick<Kept<unknown>, 'earlier'>
  /** What to call a version. Null leaves it out. */
  titleOf(version: Version<Part>): string | null
  /** It must set aside what it replaces. */
  onRestore(version: Version<Part>): void
}

const REASONS = { replaced: 'replaced', edited: 'before an edit', conflict: 'from another tab or a backup' }

/** A list of the versions that were set aside. It shows nothing while there are none. */
export function EarlierVersions<Part>({ kept, titleOf, onRestore }: EarlierVersionsProps<Part>) {
  const versions = kept.earlier.use(({ value }) => value) as readonly Version<Part>[]
  const choices = versions.flatMap((version) => {
    const { why, at } = version
    const title = why === 'unreadable' ? null : titleOf(version)
    if (why === 'unreadable' || title === null) return []
    const when = new Date(at).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
    return { version, text: `${title} (${REASONS[why]}, ${when})` }
  })
  if (choices.length === 0) return null
  return (
    <select
      className="select"
      style={{ width: '13em', maxWidth: '100%' }}
      aria-label="Earlier versions"
      value=""
      onChange={({ target }) => {
        const chosen = versions.find(({ id }) => id === target.value)
        if (chosen !== undefined) onRestore(chosen)
      }}
    >
      <option value="" disabled>
        Earlier versions…
      </option>
      {choices.map(({ version, text }) => (
        <option key={version.id} value={version.id}>
          {text}
        </option>
      ))}
    </select>
  )
}
