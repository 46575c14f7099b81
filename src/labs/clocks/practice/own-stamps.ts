import { type Given, listOf, type OwnNumbers, plural } from '../../../kit/index.ts'
import { compareVectors } from '../protocol/logical-clocks.ts'

const MAX_STAMPS = 8
const MAX_ENTRIES = 12
const MAX_TIME = 999_999
/** Between `A (2,1), B (4,1)`, and between `a = 3, b = 5`. */
const NEXT_NAME = /(?<=[)\]>⟩]) ?(?:[,/] ?| and )?(?=\p{L})|(?<=\d), ?(?=\p{L}\w{0,20} ?[:= ] ?\d)/gu

/** Each row's name and timestamp. Rows without names are called A, B and so on. */
function readRows(field: Given): { name: string; stamp: Given }[] {
  const rows = field.part(field.text.replaceAll(NEXT_NAME, '\n')).table()
  if (rows.length < 2 || rows.length > MAX_STAMPS) field.expected(`2 to ${MAX_STAMPS} timestamps, one in each row`)
  const isBare = rows.every(({ name }) => name === null)
  if (isBare) field.note('named the rows A, B and so on')
  return rows.map(({ name, text, whole }, i) => {
    if (!isBare && name === null) field.part(whole).expected('a name at the start of each row')
    if (name !== null && name.length > 20) field.part(name).expected('a name of up to 20 letters')
    if (!isBare && rows.findIndex((one) => one.name === name) < i)
      field.refuse(`expected one row for ${name}, found two`)
    if (text === '' || /[([{<⟨].*[([{<⟨]/.test(text)) field.part(whole).expected('one timestamp in each row')
    return { name: name ?? String.fromCodePoint(65 + i), stamp: field.part(text) }
  })
}

const pairsOf = <T>(all: readonly T[]): [T, T][] => all.flatMap((a, i) => all.slice(i + 1).map((b): [T, T] => [a, b]))

interface LamportStamp {
  name: string
  time: number
  process: string | undefined
}

/** `3`, `3 at P1`, `(3, 1)`, `(P1, 3)` or `3.1`. */
function readLamport(name: string, stamp: Given): LamportStamp {
  const words = stamp
    .part(stamp.text.replace(/^(\d+)\.(?=\d+$)/, '$1 '))
    .words(9)
    .filter(({ text }) => !/^(?:at|on)$/.test(text))
  const [time = stamp, process, more] =
    words.length === 2 && /^\p{L}/u.test(words[0]?.text ?? '') ? words.toReversed() : words
  more?.expected('only a time and a process in each row')
  if (process && !/^[\p{L}\d]{1,20}$/u.test(process.text)) process.expected('the name of a process')
  return { name, time: time.integer(0, MAX_TIME, 'a time'), process: process?.text.toUpperCase().replace(/^\d/, 'P$&') }
}

function lamportVerdict(a: LamportStamp, b: LamportStamp): string {
  if (a.time === b.time) return 'Concurrent: neither time is lower.'
  return a.process !== undefined && a.process === b.process
    ? `${a.name} happened before ${b.name}: both are on ${a.process}.`
    : `Either ${a.name} happened before ${b.name}, or they are concurrent.`
}

/** P2 comes before P10. */
const rankOf = ({ process = '' }: LamportStamp): string => process.replace(/\d+/, (digits) => digits.padStart(20, '0'))

export const ownLamport: OwnNumbers = {
  label: 'What do bare Lamport times say?',
  limits: `Up to ${MAX_STAMPS} events, with times up to ${MAX_TIME}.`,
  fields: [
    {
      name: 'lamport',
      label: 'Lamport times',
      says: 'A row for each event: its name, its time and, if you know it, its process.',
      example: 'a: 3 at P1\nb: 5 at P2\nc: 5 at P1',
      size: 'lines',
    },
  ],
  solve(given) {
    const field = given.field('lamport')
    const stamps = readRows(field)
      .map(({ name, stamp }) => readLamport(name, stamp))
      .toSorted((a, b) => a.time - b.time || Number(rankOf(a) > rankOf(b)) - Number(rankOf(a) < rankOf(b)))
    const ties = pairsOf(stamps).filter(([a, b]) => a.time === b.time)
    for (const [a, b] of ties)
      if (a.process !== undefined && a.process === b.process)
        field.refuse(`expected different times for ${a.name} and ${b.name} on ${a.process}, found “${a.time}” twice`)
    const open = ties.find((pair) => pair.some(({ process }) => process === undefined))
    const rows = pairsOf(stamps).map(([a, b]) => [`${a.name} (${a.time}), ${b.name} (${b.time})`, lamportVerdict(a, b)])
    return {
      findings: [
        {
          title: 'What happened before what?',
          text: 'A cause has a lower time than its effect. So an event did not happen before one with a lower or equal time, but a lower time alone proves no cause.',
          table: { columns: ['Events', 'What follows'], rows },
        },
        {
          title: 'Lamport’s total order',
          text: open
            ? `${open[0].name} and ${open[1].name} have the same time. Give their processes to break the tie.`
            : `${stamps.map(({ name, time, process }) => `${name} (${time}${process ? `, ${process}` : ''})`).join(', ')}. Of equal times, the lower process comes first.`,
        },
      ],
    }
  },
}

type VectorStamp = { name: string; entries: readonly number[] }

const vectorText = (entries: readonly number[]): string => `[${entries.join(', ')}]`

function vectorVerdict(a: VectorStamp, b: VectorStamp): string[] {
  const order = compareVectors(Object.fromEntries(a.entries.entries()), Object.fromEntries(b.entries.entries()))
  const lead = (one: VectorStamp, other: VectorStamp) => {
    const places = one.entries.flatMap((count, i) => (count > (other.entries[i] ?? 0) ? `${i + 1}` : []))
    return `${one.name} is ahead ${places.length === 0 ? 'nowhere' : `in ${places.length > 1 ? 'entries' : 'entry'} ${listOf(places)}`}`
  }
  const verdicts = {
    equal: 'Equal: the same event',
    concurrent: 'Concurrent',
    before: `${a.name} happened before ${b.name}`,
    after: `${b.name} happened before ${a.name}`,
  }
  return [`${a.name}, ${b.name}`, verdicts[order], `${lead(a, b)}; ${lead(b, a)}.`]
}

export const ownVectors: OwnNumbers = {
  label: 'How do bare vectors compare?',
  limits: `Up to ${MAX_STAMPS} vectors of ${MAX_ENTRIES} entries, each up to ${MAX_TIME}.`,
  fields: [
    {
      name: 'vectors',
      label: 'Vectors',
      says: 'A row for each event: its name and its vector.',
      example: 'A: (2,1,3)\nB: (4,1,5)\nC: (1,2,3)',
      size: 'lines',
    },
  ],
  solve(given) {
    const rows = readRows(given.field('vectors'))
    const stamps = rows.map(({ name, stamp }) => ({
      name,
      entries: stamp.words(MAX_ENTRIES, 'entries').map((word) => word.integer(0, MAX_TIME, 'an entry')),
    }))
    const length = Math.max(2, ...stamps.map(({ entries }) => entries.length))
    const short = rows[stamps.findIndex(({ entries }) => entries.length < length)]
    short?.stamp.expected(`${plural(length, 'number')} for ${short.name}`)
    const highest = Array.from({ length }, (_, i) => Math.max(...stamps.map(({ entries }) => entries[i] ?? 0)))
    return {
      findings: [
        {
          title: 'What happened before what?',
          text: 'One event happened before another if its vector is ahead nowhere, and behind somewhere. If each is ahead somewhere, they are concurrent.',
          table: { columns: ['Events', 'Order', 'Why'], rows: pairsOf(stamps).map(([a, b]) => vectorVerdict(a, b)) },
        },
        {
          title: `Merged, they give ${vectorText(highest)}`,
          text: `That is the highest of each entry, over ${listOf(stamps.map(({ name, entries }) => `${name} ${vectorText(entries)}`))}. A process that receives a message then adds one to its own entry.`,
        },
      ],
    }
  },
}
