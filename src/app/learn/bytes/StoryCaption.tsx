import { useLayoutEffect } from 'react'
import { BackButton, NextButton } from '../../frame/caption/BeatButtons.tsx'
import { CaptionView } from '../../frame/caption/CaptionView.tsx'

export interface StoryBeat {
  text: string
  hint: string
  tone?: 'bad' | undefined
  /** The label of the button that goes on, and what it does. */
  next: string
  /** The button does a task for the reader, so it is quiet. */
  isTask?: boolean
  onNext(): void
  onBack?: (() => void) | undefined
}

/** A beat of the tool's own story, between *Back* and the next step. The arrow keys and a clicker press those. */
export function StoryCaption({ text, hint, tone, next, isTask = false, onNext, onBack }: StoryBeat) {
  // The keys work wherever the focus is, except in a field or a menu.
  useLayoutEffect(() => {
    const onKey = ({ key, target, altKey, metaKey }: KeyboardEvent) => {
      if (altKey || metaKey || (target as Element).closest('input, textarea, select, [role="menu"]') !== null) return
      if (key === 'ArrowRight' || key === 'PageDown') onNext()
      if (key === 'ArrowLeft' || key === 'PageUp') onBack?.()
    }
    const page = document.querySelector<HTMLElement>('.tool-page')
    page?.addEventListener('keydown', onKey)
    return () => page?.removeEventListener('keydown', onKey)
  })
  const back = () => {
    // Back vanishes at the first beat.
    document.querySelector<HTMLElement>('.tool-page')?.focus()
    onBack?.()
  }
  const guide = (
    <>
      <BackButton onClick={onBack && back} />
      <NextButton isQuiet={isTask} onClick={onNext}>
        {next}
      </NextButton>
    </>
  )
  return <CaptionView {...{ text, hint, tone, guide }} isLive />
}
