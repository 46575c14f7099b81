import { type Dice, type Difficulty, listOf, mark, type Pose } from '../../../kit/index.ts'
import { compareVectors } from '../protocol/logical-clocks.ts'
import { diagramStory, drawDiagram, type DrawnEvent, LEGEND, vectorText } from './diagrams.ts'

/** Some concurrent event is drawn well before or after the marked one. */
function draw(dice: Dice, difficulty: Difficulty) {
  const { lanes, events } = drawDiagram(dice, difficulty)
  const marked = dice.pick(events)
  const others = events
    .filter(({ lane }) => lane !== marked.lane)
    .map((one) => ({ ...one, order: compareVectors(one.vector, marked.vector) }))
  const concurrent = others.filter(({ order }) => order === 'concurrent')
  const isMixed = new Set(others.map(({ order }) => order)).size >= (difficulty === 'easy' ? 2 : 3)
  return (
    isMixed &&
    concurrent.some(({ slot }) => Math.abs(slot - marked.slot) > 1) && { lanes, events, marked, others, concurrent }
  )
}

/** The events from one to a later one, along processes and messages. */
function chainOf(events: readonly DrawnEvent[], from: DrawnEvent, to: DrawnEvent): string[] {
  const knows = (one: DrawnEvent) => (one.entries[from.lane] ?? 0) >= from.number
  const receiver = events.find((one) => one.lane === to.lane && knows(one)) ?? to
  const sender = events.find(({ name }) => name === receiver.from)
  if (from.lane === to.lane || sender === undefined) return [...new Set([from.name, to.name])]
  return [...new Set([...chainOf(events, from, sender), receiver.name, to.name])]
}

/** Along a process, an arrow for each step. */
function arrowsOf(events: readonly DrawnEvent[], from = '', to = '') {
  const [first, last] = [from, to].map((name) => events.findIndex((one) => one.name === name)) as [number, number]
  const names =
    events[first]?.lane === events[last]?.lane ? events.slice(first, last + 1).map(({ name }) => name) : [from, to]
  return names.slice(1).map((name, i) => mark.arrow('accent', names[i] ?? '', name))
}

export const pose: Pose = (dice, difficulty, version) => {
  const { lanes, events, marked, others, concurrent } = dice.until(() => draw(dice, difficulty))
  const right = concurrent.map(({ name }) => name)
  const why = others.map((one) => {
    if (one.order === 'concurrent')
      return `No path leads from ${one.name} to ${marked.name}, or back. Their vectors are ${vectorText(one)} and ${vectorText(marked)}.`
    const [first, second] = one.order === 'before' ? [one, marked] : [marked, one]
    return `${first.name} happened before ${second.name}, along the path ${chainOf(events, first, second).join(', ')}.`
  })
  return {
    text: LEGEND,
    assumptions: `${version > 1 ? 'Use' : '“Concurrent” is meant by'} Lamport’s happened-before relation. The processes communicate only by these messages.`,
    figure: [{ type: 'diagram', lanes, marked: marked.name }],
    parts: [
      {
        id: 'concurrent',
        type: 'set',
        picks: 'name',
        label: `Which events are concurrent with ${marked.name}?`,
        options: others.map(({ name }) => name),
        right,
        rule: 'Two events are concurrent if no path along processes and messages leads from one to the other. Where they are drawn does not matter.',
        why,
      },
    ],
    reasons(missed) {
      const ordered = others.filter(({ order }) => order !== 'concurrent')
      const own = ordered.filter(({ name }) => name === missed)
      const paths = (own.length > 0 ? own : ordered).map((one) =>
        one.order === 'before' ? chainOf(events, one, marked) : chainOf(events, marked, one),
      )
      const arrows = paths.flatMap((path) => path.slice(1).flatMap((to, i) => arrowsOf(events, path[i], to)))
      return { marks: [...arrows, ...ordered.map(({ name, order }) => mark.note('accent', name, order))] }
    },
    story: () =>
      diagramStory({ lanes }, 'vector', {
        tell: `Event ${marked.name} has the vector ${vectorText(marked)}, and is concurrent with ${listOf(right)}.`,
        say: 'Of two concurrent events, each is ahead in some entry.',
        check: right.map(
          (name) => `not (event ${name} precedes event ${marked.name} or event ${marked.name} precedes event ${name})`,
        ),
      }),
  }
}
