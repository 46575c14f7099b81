import type { JudgedAnswer } from '../../../../kit/index.ts'
import { answerBubble, type Mood } from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import type { ClientView } from '../../view-model/view-types.ts'

/** What a client says. */
export interface Words {
  title: string
  /** The title where there is little room. */
  short: string
  text: string | undefined
  /** The text where there is little room. */
  brief?: string
  mood: Mood
  color?: string
  verdict?: JudgedAnswer['verdict']
}

const MOST_LETTERS = 11

const shorten = (text: string): string => (text.length > MOST_LETTERS ? `${text.slice(0, MOST_LETTERS - 1)}…` : text)

export function requestWords(
  { text: request, reads, asking }: ClientView,
  isStuck: boolean,
  others: number,
): Words | null {
  if (request === null) return null
  const what = shorten(reads ?? plainText(request))
  return {
    title: reads === null ? `Save ${what}` : `What is ${what}?`,
    short: reads === null ? what : `${what}?`,
    text: others > 0 ? `${others + 1} clients wait` : isStuck ? 'I am still waiting.' : `I asked ${asking}.`,
    mood: isStuck ? 'worried' : 'calm',
  }
}

export function answerWords({ last, ended }: ClientView, answer: JudgedAnswer | undefined): Words | null {
  if (answer === undefined) return null
  const { verdict } = answer
  const bubble = answerBubble(answer)
  const source = last === null ? undefined : last.isDone ? `${last.from} said “ok”.` : `says ${last.from}`
  const brief =
    verdict === 'right' && last?.isDone ? plainText(last.text) : verdict === 'stale' && last && `Old: ${last.result}`
  const isOpen = verdict === 'unknown' && ended?.isRead === false
  const short = brief || isOpen ? answerBubble({ ...answer, title: brief || 'Saved?' }).title : answer.title
  return { ...bubble, short, text: bubble.text ?? source, verdict, mood: verdict === 'right' ? 'happy' : 'worried' }
}
