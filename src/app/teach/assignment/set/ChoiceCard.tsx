import type { ReactNode } from 'react'

export interface ChoiceCardProps {
  picture: ReactNode
  title: string
  line: string
  /** Those that are missing are left out. */
  facts: readonly (string | number | false | undefined)[]
  isPicked: boolean
  onPick(isPicked: boolean): void
}

/** An exercise, a lesson or a chapter to tick. */
export const ChoiceCard = ({ picture, title, line, facts, isPicked, onPick }: ChoiceCardProps) => (
  <label className="sheet-choice set-choice" data-chosen={isPicked || undefined} title={line}>
    {picture}
    <span className="set-words">
      <strong>{title}</strong>
      <span>{line}</span>
      <small>{facts.filter(Boolean).join(' · ')}</small>
    </span>
    <input
      type="checkbox"
      aria-label={title}
      aria-description={line}
      checked={isPicked}
      onChange={({ target }) => onPick(target.checked)}
    />
  </label>
)
