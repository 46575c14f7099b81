import scenarios from 'virtual:scenarios'
import { useEffect, useState } from 'react'
import { onSubmit } from '../../frame/controls/on-submit.ts'
import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { openBuiltIn } from '../../core/open/open-actions.ts'
import { rememberSolved } from '../lesson/progress.ts'
import { useFollowedCourse } from '../own-course/current.ts'

/** Asks for the student's name. `handIn` saves the file and returns its name, or null if it could not. */
export function HandInForm({ handIn }: { handIn(student: string): Promise<string | null> }) {
  const [name, setName] = useState('')
  const [saved, setSaved] = useState<string | null>(null)
  return (
    <form className="challenge-hand-in" onSubmit={onSubmit(() => handIn(name).then(setSaved))}>
      <p role="status" title={saved ?? undefined}>
        {saved !== null && 'Saved. Send this file to your teacher.'}
      </p>
      <input
        className="input"
        aria-label="Your name"
        placeholder="Your name"
        autoComplete="name"
        maxLength={40}
        value={name}
        onChange={({ target }) => setName(target.value)}
      />
      <Button type="submit">Save to hand in</Button>
    </form>
  )
}

/** Records a solved challenge in the reader's progress, which a teacher's course shows. */
export function useSolved({ id, title }: { id: string; title: string }): void {
  useEffect(() => {
    rememberSolved({ id, title })
  }, [id, title])
}

export function NextChallenge({ after }: { after: string }) {
  const isInCourse = useFollowedCourse() !== null
  if (isInCourse) return <PrimaryButton onClick={() => actions.openDialog('course')}>Back to the course</PrimaryButton>
  const challenges = scenarios.filter(({ kind }) => kind === 'challenge')
  const next = challenges[(challenges.findIndex(({ id }) => id === after) + 1) % challenges.length]
  if (next === undefined) return null
  return (
    <PrimaryButton title={next.title} onClick={() => openBuiltIn(next.id)}>
      Next exercise
    </PrimaryButton>
  )
}
