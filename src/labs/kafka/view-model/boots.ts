import type { KafkaView } from './view-types.ts'
import { shownCopy, topicOf } from './chosen.ts'

/** A record such as `blue left` is drawn as a boot of that colour. Two of them are a pair. */
export const PAINTS: Readonly<Record<string, string>> = {
  yellow: '#f4bb2a',
  blue: '#3f97e0',
  pink: '#ec6aa5',
  green: '#5cb874',
  purple: '#9a7be0',
}

export const COLOURS = Object.keys(PAINTS)
export const SIDES = ['left', 'right'] as const

export const isBoot = (value: string): boolean =>
  COLOURS.some((colour) => SIDES.some((side) => value === `${colour} ${side}`))

export const storedValues = ({ partitions }: KafkaView): string[] =>
  partitions
    .flatMap((one) => (one.isInternal ? [] : (shownCopy(one)?.cells ?? [])))
    .flatMap(({ marker, value }) => (marker === null ? [value] : []))

/** The values that are in a log or on their way to one. */
const sentValues = (view: KafkaView): string[] => [
  ...storedValues(view),
  ...view.producers.flatMap(({ requests }) => requests.map(({ value }) => value)),
]

/** Whether one producer sends nothing but boots, to two partitions. */
export function isShop(view: KafkaView): boolean {
  const sent = sentValues(view)
  const count = topicOf(view).length
  return count === 2 && view.producers.length === 1 && sent.every(isBoot)
}

/** The colour of the newest pair. */
export function newestColour(view: KafkaView): string {
  const sent = sentValues(view)
  return COLOURS.findLast((colour) => sent.some((value) => value.startsWith(colour))) ?? ''
}

/** Whether the producer has crashed while it sent this pair, or moved on to another. */
export const isAbandoned = (view: KafkaView, colour: string): boolean =>
  COLOURS.indexOf(colour) < COLOURS.indexOf(newestColour(view)) + Number(view.producers[0]?.status === 'down')

export const PAIRS = 3

/** The colours of the pairs on the shelves, the oldest first. */
export function shownColours(view: KafkaView): string[] {
  const end = Math.max(PAIRS, COLOURS.indexOf(newestColour(view)) + 1)
  return COLOURS.slice(end - PAIRS, end)
}

/** The other boot of a pair, or else the first one of a new pair. */
export function nextBoot(view: KafkaView, last: string): string {
  if (isBoot(last) && last.endsWith('left')) return last.replace('left', 'right')
  const sent = sentValues(view)
  const unused = COLOURS.find((colour) => !sent.includes(`${colour} left`))
  return `${unused ?? COLOURS[(COLOURS.indexOf(last.split(' ')[0] ?? '') + 1) % COLOURS.length]} left`
}
