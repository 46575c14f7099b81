import { expect, it } from 'vitest'
import { type LaneEvent, labelsOf, shortWords } from './events.ts'
import { placeSlots } from './slots.ts'

it.each([
  ['n1 wins term 2 with 3 of 5 votes (its own, n3, n2)', 'n1 wins term 2'],
  ['Term 2: split vote, no leader', 'Term 2: split vote'],
  [
    'The coordinator has written its decision to its own disk',
    'The coordinator has written its decision to its own disk',
  ],
])('shortens “%s”', (text, words) => expect(shortWords(text)).toBe(words))

it('leaves out who gave a command', () =>
  expect(shortWords('You cut n1, n2 from the rest', 'You')).toBe('cut n1, n2 from the rest'))

it('labels the loss where two events have room for one label, and nothing outside the interval', () => {
  const event = (at: number, tone: LaneEvent['tone']): LaneEvent => ({
    seq: at,
    at,
    tone,
    text: 'n1 did it',
    about: [],
  })
  const events = [event(300, 'good'), event(320, 'bad'), event(600, 'good'), event(2_000, 'bad')]
  expect(labelsOf(events, { from: 0, to: 1_000, k: 1 }).map(({ x }) => x)).toEqual([320, 600])
})

it('names a dropped message by its ends, not by its id', () => {
  const brief = 'dropped a message from n1 to Ada'
  const event: LaneEvent = {
    seq: 1,
    at: 500,
    tone: 'user',
    about: [],
    command: 'message',
    text: 'dropped message n1>c1#1',
    brief,
  }
  expect(labelsOf([event], { from: 0, to: 1_000, k: 1 })[0]?.words).toBe(brief)
})

it('keeps labels inside the window, and clear of the playhead and of each other', () => {
  const slot = { from: 0, to: 300, preferredX: 0, width: 80, y: 0, height: 16 }
  expect(placeSlots([slot], 100, 500)).toEqual([100])
  expect(placeSlots([slot], 100, 500, 150)).toEqual([154])
  expect(placeSlots([slot], 250, 500)).toEqual([null])
  expect(placeSlots([slot, slot, slot, { ...slot, y: 16 }], 100, 500)).toEqual([100, 184, null, 100])
})
