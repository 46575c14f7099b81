import { useState } from 'react'
import { MOST_CAPTION } from '../../../features/run/clip.ts'
import { Select } from '../../frame/fields/Select.tsx'
import './video-part.css'

interface CaptionChoiceProps {
  /** The choice's name for screen readers. */
  label: string
  /** Gets undefined for the run's captions, and an empty text for none. */
  onChange(caption: string | undefined): void
}

/** Chooses the words below an exported stage. */
export function CaptionChoice({ label, onChange }: CaptionChoiceProps) {
  const [choice, setChoice] = useState({ kind: 'run', text: '' })
  const change = (next: typeof choice) => {
    setChoice(next)
    onChange(next.kind === 'run' ? undefined : next.kind === 'own' ? next.text : '')
  }
  return (
    <div className="row share-caption">
      <Select label={label} value={choice.kind} onChange={(kind) => change({ ...choice, kind })}>
        <option value="run">The run’s caption</option>
        <option value="own">My own caption</option>
        <option value="none">No caption</option>
      </Select>
      {choice.kind === 'own' && (
        <input
          className="input"
          aria-label="Your caption"
          maxLength={MOST_CAPTION}
          value={choice.text}
          onChange={({ target }) => change({ ...choice, text: target.value })}
        />
      )}
    </div>
  )
}
