import { expect, test } from 'vitest'
import type { Source } from './item.ts'
import { find } from './rank.ts'
import { SearchIndex } from './search-index.ts'
import { shortlist } from './shortlist.ts'
import { unknownName } from './spelling.ts'

const source = (id: string, title: string, more: Partial<Source> = {}): Source => ({
  kind: 'scenario',
  id,
  lab: 'raft',
  title,
  line: '',
  listed: 1,
  ...more,
})

function indexOf(...sources: Source[]): SearchIndex {
  const index = new SearchIndex()
  index.add([
    source('crash', 'What if a server crashes?'),
    source('election', 'How long is the election timeout?'),
    source('rumour', 'Do rumours synchronise data centres?'),
    ...sources,
  ])
  return index
}

const ids = (index: SearchIndex, question: string, lab?: string) => find(index, question, { lab }).map(({ id }) => id)

test.each([
  ['my node went down', 'crash'],
  ['electoin', 'election'],
  ['electi', 'election'],
  ['electionTimeout', 'election'],
  ['rumor synchronization', 'rumour'],
  ['datacenter', 'rumour'],
])('“%s” finds %s', (question, id) => expect(ids(indexOf(), question)).toEqual([id]))

test.each([
  '',
  '???',
  'what is',
  '__proto__ constructor',
  '日本語',
  'how long to boil eggs',
  `${' '.repeat(300)}crash`,
])('“%s” finds nothing', (question) => expect(ids(indexOf(), question)).toEqual([]))

test.each<[string, Partial<Source>]>([
  ['a lesson', { kind: 'lesson' }],
  ['an unlisted one', { listed: undefined }],
  ['one of another lab', { lab: 'ring' }],
])('a scenario comes before %s that matches equally well', (_, more) => {
  const index = indexOf(source('second', 'Quorums', more), source('first', 'Quorums'))
  expect(ids(index, 'quorum', 'raft')).toEqual(['first', 'second'])
})

test('a question that names no system prefers the open lab', () => {
  const index = indexOf(source('raft', 'Quorums'), source('kafka', 'Quorums', { lab: 'kafka', kind: 'practice' }))
  expect(['quorum', 'etcd quorum'].map((question) => ids(index, question, 'kafka')[0])).toEqual(['kafka', 'raft'])
})

test.each([
  ['leader', 'word'],
  ['what is a leader?', 'word'],
  ['where should the leader be?', 'answer'],
])('“%s” finds the %s first', (question, id) => {
  const index = indexOf(source('word', 'leader', { kind: 'term' }), source('answer', 'Is a far leader slow?'))
  expect(ids(index, question)[0]).toBe(id)
})

test('the lesson being given comes after a direct answer', () => {
  const index = indexOf(source('lesson', 'Quorums', { kind: 'lesson' }), source('answer', 'Do quorums overlap?'))
  expect([undefined, 'lesson'].map((open) => find(index, 'quorum', { open })[0]?.id)).toEqual(['lesson', 'answer'])
})

test('“busy” is not “business”, and “unplugged” is not any cut', () => {
  const index = indexOf(
    ...['Business leader', 'Slow leader', 'Cut link', 'Unplugged link'].map((one) => source(one, one)),
  )
  expect([ids(index, 'busy leader')[0], ids(index, 'unplug a link')[0]]).toEqual(['Slow leader', 'Unplugged link'])
})

test('a product points to its lab, not to the item that mentions it', () => {
  const index = indexOf(
    source('mention', 'etcd'),
    source('ring', 'Quorums', { lab: 'ring' }),
    source('raft', 'Quorums'),
  )
  expect([ids(index, 'etcd quorum')[0], ids(index, 'Riak quorum')[0]]).toEqual(['raft', 'ring'])
})

test('a lesson comes before a second scenario that matches equally well', () => {
  const index = indexOf(source('a', 'Quorums'), source('b', 'Quorums'), source('lesson', 'Quorums', { kind: 'lesson' }))
  expect(ids(index, 'quorum')[1]).toBe('lesson')
})

test.each([
  ['Can my Postgres crash?', 'Postgres'],
  ['wal_level and crashes', 'wal_level'],
  ['Suppose I set an odd ElectionTimeout', undefined],
])('the unknown name in “%s” is %s', (question, name) => expect(unknownName(indexOf(), question)).toBe(name))

test('a lesson follows its scenario, and does not overtake it', () => {
  const index = indexOf(
    source('other', 'Quorums', { kind: 'lesson' }),
    source('own', 'Quorums', { kind: 'lesson' }),
    source('scenario', 'Sloppy quorums', { lesson: 'own' }),
  )
  expect(ids(index, 'sloppy quorum').slice(0, 2)).toEqual(['scenario', 'own'])
})

test('near copies appear once', () => {
  const index = indexOf(source('copy', 'What happens when a node dies?'))
  expect([find(index, 'crash').length, shortlist(find(index, 'crash')).length]).toEqual([2, 1])
})

test('items that were added for a while leave no trace', () => {
  const index = indexOf()
  const remove = index.add([source('own', 'Glück')])
  expect(ids(index, 'gluck')).toEqual(['own'])
  remove()
  expect(ids(index, 'gluck')).toEqual([])
})
