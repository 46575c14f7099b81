import { expect, it } from 'vitest'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { type Searched, searchIn } from './search.ts'
import type { Trip } from './trip.ts'

const note = (seq: number, process: string, type: string, term: number) =>
  ({ type: 'noted', seq, at: seq, causes: [], process, note: { type, term } }) as Event<LabTypes> & { type: 'noted' }

const trip = (seq: number, to: string, fate: Trip<LabTypes>['fate'], arrival = Infinity) =>
  ({ from: 'n1', to, message: { type: 'Ping' }, sent: { seq }, fate, arrival }) as Trip<LabTypes>

const NOTES = [note(1, 'n1', 'voted', 1), note(2, 'n2', 'voted', 1), note(3, 'n1', 'won', 1), note(4, 'n1', 'voted', 2)]
const TRIPS = [trip(5, 'n2', 'arrived', 8), trip(6, 'n3', 'cut'), trip(7, 'n2', 'flying')]

const searched: Searched = {
  events: () => NOTES,
  notes: (types) => NOTES.filter((one) => types.includes(one.note.type)),
  trips: () => TRIPS,
  isSameStep: (a, b) => a.seq === b?.seq,
}
const search = searchIn(searched)

const votes = (filter: object) => search.notes('voted', filter).map(({ seq }) => seq)
const pings = (filter: object) => search.trips('Ping', filter).map(({ sent }) => sent.seq)

it('finds notes of several types, with and without a filter', () => {
  expect(search.notes('voted', 'won')).toEqual(NOTES)
  expect(search.firstNote(['voted', 'won'], { after: 2 })).toBe(NOTES[2])
  expect(search.lastNote('voted', { process: 'n1', before: NOTES[3] })).toBe(NOTES[0])
  expect(search.lastNote('won', { process: 'n2' })).toBeUndefined()
})

it('compares fields, inner fields, and lists of allowed values', () => {
  expect(votes({ process: 'n1' })).toEqual([1, 4])
  expect(votes({ note: { term: 1 } })).toEqual([1, 2])
  expect(votes({ process: ['n2', 'n3'] })).toEqual([2])
})

it('finds nothing for a missing value, but takes a missing event for no limit', () => {
  expect(votes({ process: undefined })).toEqual([])
  expect(votes({ after: undefined, before: null })).toEqual([1, 2, 4])
})

it('includes the limit only with until', () => {
  expect(votes({ after: 1, before: 4 })).toEqual([2])
  expect(votes({ until: 4 })).toEqual([1, 2, 4])
  expect(pings({ sentAfter: 5, sentUntil: 6 })).toEqual([6])
})

it('takes a message that has not arrived for later than every event', () => {
  expect(pings({ arrivedAfter: 8 })).toEqual([6, 7])
  expect(pings({ arrivedBefore: undefined })).toEqual([5])
  expect(pings({ arrivedUntil: undefined })).toEqual([5])
  expect(pings({ isLost: true })).toEqual([6])
})
