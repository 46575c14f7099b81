import { useState } from 'react'
import type { Challenge } from '../../../files/scenario/challenge.ts'
import { useAssigned } from '../../../ui/assigned.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

/** The hints that were asked for, newest first, and the button for the next. After the last comes why it cannot be done. */
export function useHints({ hints, impossible }: Challenge) {
  const [asked, setAsked] = useState(0)
  const isAllowed = useAssigned((assigned) => assigned.hints)
  const all = hints.map((hint, i) => `**Hint ${i + 1}.** ${hint}`)
  if (impossible !== null) all.push(`**It cannot be done.** ${impossible.why}\n\n${impossible.searched}`)
  const button = isAllowed && asked < all.length && (
    <QuietButton onClick={() => setAsked(asked + 1)}>
      {asked === hints.length ? 'Is it possible?' : asked === 0 ? 'Hint' : 'Another hint'}
    </QuietButton>
  )
  return { asked, texts: all.slice(0, asked).toReversed(), button }
}
