import type { ReactNode } from 'react'
import { Tool } from '../../../ui/Tool.tsx'
import { remember } from '../../core/preferences.ts'
import { Checkbox } from '../../frame/fields/Checkbox.tsx'
import { readHostedAddress } from '../slides/hosted-address.ts'
import type { useExport } from './use-export.ts'
import '../sharing/share-dialog.css'
import '../video/video-part.css'
import './exports.css'

export interface DeckChoices {
  url: string
  notes: boolean
}

interface Props extends DeckChoices {
  onChange(change: Partial<DeckChoices>): void
  /** More choices. */
  children?: ReactNode
}

/** The choices that every saved deck has. */
export function LinksAndNotes({ url, notes, onChange, children }: Props) {
  return (
    <div className="row share-video exports-choices">
      <label className="share-address">
        Slides open live at
        <input
          className="input"
          inputMode="url"
          placeholder="https://… (empty for no links)"
          value={url}
          onChange={({ target }) => onChange({ url: target.value })}
          onBlur={() => rememberAddress(url)}
        />
      </label>
      <Checkbox checked={notes} onChange={(next) => onChange({ notes: next })}>
        With the speaker’s notes
      </Checkbox>
      {children}
    </div>
  )
}

/** Keeps a valid address for later slides and the QR code. */
function rememberAddress(typed: string): void {
  const read = readHostedAddress(typed)
  if (read.ok) remember('hosted', read.value)
}

interface ProgressProps extends Pick<ReturnType<typeof useExport>, 'progress' | 'cancel'> {
  label?: string
  /** A preview. */
  children?: ReactNode
}

export const Progress = ({ progress, cancel, label = 'Making the file', children }: ProgressProps) => (
  <div className="share-filming" hidden={progress === null}>
    {children}
    <progress aria-label={label} {...progress} />
    <Tool onClick={cancel}>Cancel</Tool>
  </div>
)
