import { useEffect, useState } from 'react'
import { LessonCard } from '../../lesson/LessonCard.tsx'
import { rememberStep } from '../../lesson/progress.ts'
import type { Asked } from '../../lesson/Questions.tsx'
import { Recap } from '../../lesson/Recap.tsx'
import { useGlossary } from '../../lesson/use-glossary.ts'
import { entries } from '../../gallery/entries.ts'
import { openBuiltIn } from '../../open/open-actions.ts'
import { goBackSides, goOnSides, seekComparisonStep } from './sides-controller.ts'
import { type SidesPlan, useSides } from './sides-state.ts'

/** A lesson about two labs. It keeps to its script; the free controls come with the comparison's opening scene. */
export function SidesLesson({ plan: { id, title, steps, recap } }: { plan: SidesPlan }) {
  const step = useSides((s) => s.step)
  const playing = useSides((s) => s.playing)
  const answered = useSides((s) => s.answered)
  const glossary = useGlossary(useSides((s) => s.sides?.[0].lab.engine))
  const [guessed, setGuessed] = useState<Readonly<Record<string, string>>>({})
  const [atRecap, setAtRecap] = useState(false)
  // Saves the reader's progress.
  useEffect(() => {
    if (id !== '') rememberStep(id, step + 1, steps.length)
  }, [id, step, steps.length])
  const askedAt = (index: number): Asked[] =>
    (steps[index]?.questions ?? []).map(({ ask, why, choices }, i) => {
      const name = `${index}.${i}`
      const onGuess = (choice: string) => setGuessed({ ...guessed, [name]: choice })
      return {
        ask,
        why,
        choices: choices.map(({ text }) => text),
        guessed: guessed[name],
        found: answered[name],
        onGuess,
      }
    })
  const scene = entries.find((entry) => entry.id === id.replace(/\/.*/, '/intro'))
  const tryIt = scene !== undefined && (
    <button type="button" className="button quiet" onClick={() => openBuiltIn(scene.id)}>
      Try it yourself
    </button>
  )
  if (atRecap)
    return (
      <Recap
        {...{ id, title, recap, glossary }}
        asked={steps.flatMap((_, i) => askedAt(i))}
        onBack={() => setAtRecap(false)}
        onOpen={openBuiltIn}
      >
        {tryIt}
      </Recap>
    )
  return (
    <LessonCard
      {...{ steps, step, glossary, playing }}
      answers={askedAt(step - 1)}
      questions={askedAt(step)}
      onBack={goBackSides}
      onNext={() => (step + 1 < steps.length ? goOnSides() : setAtRecap(true))}
      onStep={seekComparisonStep}
      onOpen={openBuiltIn}
    />
  )
}
