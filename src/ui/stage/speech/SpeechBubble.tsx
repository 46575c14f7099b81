import { Bubble, type BubbleProps } from '../figures/Bubble.tsx'
import { fitLine } from '../text/fit.ts'
import type { Speech } from './speeches.ts'

interface SpeechBubbleProps extends Omit<BubbleProps, 'title' | 'text' | 'color' | 'subject'> {
  speech: Speech
  size: number
  /** The width for the words: each line takes its first wording that fits. Without it, the first text is wrapped. */
  room?: number
}

/** A client's bubble. */
export function SpeechBubble({ speech, room, ...place }: SpeechBubbleProps) {
  const { color, subject } = speech
  return <Bubble {...place} {...linesOf(speech, place.size, room)} color={color} subject={subject ?? undefined} />
}

/** The wordings of a speech that fit, or without a `room` the first ones. */
export const linesOf = ({ title, text }: Speech, size = 14, room = Infinity) => ({
  title: fitLine(title, room, size * 1.17, 700) || undefined,
  text: fitLine(text, room, size) || undefined,
})
