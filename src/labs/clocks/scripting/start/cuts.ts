import { type Given, listOf, plural, type StartFinding, type StartQuestion } from '../../../../kit/index.ts'
import { type GivenDiagram, type PlacedEvent, placedEvents } from '../../protocol/diagram.ts'
import type { Clocks } from '../../types.ts'
import { MAX_EVENTS } from './rows.ts'
import { consistentCuts, cycleOf } from './stamps.ts'

export const MAX_LISTED = 200
/** More cuts than this are folded away. */
const MAX_UNFOLDED = 12

type Question = StartQuestion<Clocks, GivenDiagram>

function cutsFinding(diagram: GivenDiagram, what: string, isWanted?: (lengths: readonly number[]) => boolean) {
  if (cycleOf(diagram) !== null) return { title: 'A diagram with a cycle has no vectors to find cuts with' }
  const { count, listed } = consistentCuts(diagram, MAX_LISTED, isWanted)
  const rows = listed.map((cut) =>
    diagram.lanes.map(({ events }) => events.find(({ name }) => cut.includes(name))?.name ?? '–'),
  )
  return {
    title: `${plural(count, 'consistent cut')}${what}`,
    ...(count > 0 && { table: { columns: diagram.lanes.map(({ name }) => `${name} up to`), rows } }),
    ...(count > MAX_UNFOLDED && { folded: count > rows.length ? `Show the first ${rows.length}` : 'Show them' }),
  }
}

export function allCuts(diagram: GivenDiagram): StartFinding<Clocks> {
  const all = diagram.lanes.reduce((product, { events }) => product * (events.length + 1), 1)
  return { ...cutsFinding(diagram, `, of ${all} cuts`), text: 'Choose a question above to narrow them down.' }
}

function readEvents(field: Given, diagram: GivenDiagram, most = MAX_EVENTS): PlacedEvent[] {
  const all = placedEvents(diagram)
  return field
    .words(most, 'events')
    .map((word) => all.find(({ name }) => name === word.text) ?? word.expected('an event of the diagram'))
}

const holds = (lengths: readonly number[], { lane, number }: PlacedEvent) => (lengths[lane] ?? 0) >= number

function messagesOf(diagram: GivenDiagram) {
  const all = placedEvents(diagram)
  return all.flatMap((from) => all.flatMap((to) => (from.name === to.from ? { from, to } : [])))
}

export const oneCut: Question = {
  label: 'Is this cut consistent?',
  fields: [{ name: 'last', label: 'Cut after', says: 'The last event of each process in the cut.', example: '' }],
  answer(given, diagram) {
    const last = readEvents(given.field('last'), diagram)
    const cut = diagram.lanes.map((_, i) => Math.max(0, ...last.map(({ lane, number }) => (lane === i ? number : 0))))
    const crossing = messagesOf(diagram).filter(({ from, to }) => holds(cut, from) !== holds(cut, to))
    const named = (inside: 'from' | 'to') =>
      crossing.filter((one) => holds(cut, one[inside])).map(({ from, to }) => `${from.name}-${to.name}`)
    const orphans = named('to')
    return [
      {
        title: orphans.length === 0 ? 'Yes' : `No, because of ${listOf(orphans)}`,
        text: 'A cut is consistent if it holds the sending of every message whose receipt it holds.',
      },
      {
        title: `In flight: ${listOf(named('from'), { empty: 'no message' })}`,
        text: 'A message is in flight if it is sent before the cut, and received after it.',
      },
    ]
  },
}

export const cutsThrough: Question = {
  label: 'Which consistent cuts hold certain events?',
  fields: [
    { name: 'inside', label: 'With', says: 'Events in the cut.', example: '', size: 'short' },
    { name: 'outside', label: 'Without', says: 'Events after the cut.', example: '', size: 'short' },
  ],
  answer(given, diagram) {
    const inside = readEvents(given.field('inside'), diagram)
    const outside = readEvents(given.field('outside'), diagram)
    const fits = (lengths: readonly number[]) =>
      inside.every((one) => holds(lengths, one)) && !outside.some((one) => holds(lengths, one))
    return [cutsFinding(diagram, '', fits)]
  },
}

export const snapshotFrom: Question = {
  label: 'Which cuts can a snapshot record?',
  fields: [{ name: 'after', label: 'Starts after', says: 'Its process records just after this event.', example: '' }],
  answer(given, diagram) {
    const [first] = readEvents(given.field('after'), diagram, 1)
    if (first === undefined) return []
    const messages = messagesOf(diagram)
    // A process records at its first marker, which cannot overtake a message that is still on its way.
    const fits = (lengths: readonly number[]) => {
      const open = messages.filter(({ from, to }) => holds(lengths, from) && !holds(lengths, to))
      const reached = new Set([first.lane])
      for (const lane of reached)
        for (const next of lengths.keys())
          if (!open.some(({ from, to }) => from.lane === lane && to.lane === next)) reached.add(next)
      return lengths[first.lane] === first.number && reached.size === lengths.length
    }
    const text = `By Chandy and Lamport’s algorithm, with FIFO channels between ${listOf(diagram.lanes.map(({ name }) => name))}.`
    return [{ ...cutsFinding(diagram, ' can be recorded', fits), text }]
  },
}
