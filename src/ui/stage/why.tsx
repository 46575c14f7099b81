import { use } from 'react'
import type { Subject } from '../../features/cause/subject.ts'
import { AskWhy } from '../ask-why.ts'
import { Mark, type MarkProps } from './Mark.tsx'

/** Makes a click on a shape ask *Why?* about a subject. Offer the same by keyboard elsewhere. */
export function useWhy() {
  const ask = use(AskWhy)
  return (subject: Subject | false | null | undefined) =>
    ask && subject ? ({ cursor: 'help', pointerEvents: 'auto', onClick: () => ask(subject) } as const) : undefined
}

/** A mark that asks *Why?* when it is pressed. */
export function WhyMark({ why, label, ...mark }: Omit<MarkProps, 'onPress'> & { why: Subject }) {
  const ask = use(AskWhy)
  return <Mark {...mark} label={`${label}. Show its causes`} onPress={() => ask?.(why)} />
}
