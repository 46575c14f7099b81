import { type Dice, type Difficulty, upTo } from '../../../kit/index.ts'
import { type GivenDiagram, laneId } from '../protocol/diagram.ts'
import { diagramFields } from '../scripting/start/rows.ts'
import { stampedEvents } from '../scripting/start/stamps.ts'

const SLOTS = 7
const SIZES = {
  easy: { lanes: 2, messages: 3, local: 3 },
  medium: { lanes: 3, messages: 4, local: 3 },
  hard: { lanes: 3, messages: 6, local: 2 },
}

type Cell = { lane: number; slot: number; sender?: Cell }

/** Events on a grid. No arrow passes an event. */
function drawCells(dice: Dice, { lanes, messages, local }: (typeof SIZES)[Difficulty]): Cell[] | false {
  let free = upTo(lanes).flatMap((lane) => upTo(SLOTS).map((slot): Cell => ({ lane: lane - 1, slot })))
  const cells: Cell[] = []
  const passed = (a: Cell, b: Cell) => (cell: Cell) =>
    Math.abs(a.lane - b.lane) === 2 && cell.lane === 1 && Math.abs(2 * cell.slot - a.slot - b.slot) < 2
  for (const _ of upTo(messages)) {
    const ways = free.flatMap((a) =>
      free
        .filter((b) => a.lane !== b.lane && [1, 2].includes(b.slot - a.slot) && !cells.some(passed(a, b)))
        .map((b) => [a, b] as const),
    )
    if (ways.length === 0) return false
    const [sender, receiver] = dice.pick(ways)
    cells.push(sender, { ...receiver, sender })
    free = free.filter((cell) => cell !== sender && cell !== receiver && !passed(sender, receiver)(cell))
  }
  const usesAllLanes = upTo(lanes).every((lane) => cells.filter((cell) => cell.lane === lane - 1).length > 1)
  return usesAllLanes && [...cells, ...dice.some(free, local)]
}

/** A diagram, and its events with the engine's stamps. The letter l would look like 1. */
export function drawDiagram(dice: Dice, difficulty: Difficulty) {
  const cells = dice
    .until(() => drawCells(dice, SIZES[difficulty]))
    .toSorted((a, b) => a.lane - b.lane || a.slot - b.slot)
  const nameOf = (cell: Cell) => 'abcdefghijkmnp'.charAt(cells.indexOf(cell))
  const lanes = upTo(SIZES[difficulty].lanes).map((number) => ({
    name: `P${number}`,
    events: cells
      .filter(({ lane }) => lane === number - 1)
      .map((cell) => ({ name: nameOf(cell), slot: cell.slot, ...(cell.sender && { from: nameOf(cell.sender) }) })),
  }))
  const events = stampedEvents({ lanes }).map((event) => ({
    ...event,
    entries: lanes.map((_, lane) => event.vector[laneId(lane)] ?? 0),
  }))
  return { lanes, events }
}

export type DrawnEvent = ReturnType<typeof drawDiagram>['events'][number]

export const LEGEND = 'Each letter is an event, and each arrow between two events is a message.'

export const vectorText = ({ entries }: Pick<DrawnEvent, 'entries'>): string => `[${entries.join(', ')}]`

/** Plays the diagram, and ends with this beat. */
export const diagramStory = (diagram: GivenDiagram, shown: 'lamport' | 'vector', last: object) => ({
  speed: 1.5,
  until: `${SLOTS + 2}s`,
  setup: { config: { shown }, start: diagramFields(diagram) },
  beats: [
    { tell: 'This is the diagram of the question.', next: 'Run it' },
    { at: `${SLOTS + 0.5}s`, ...last },
  ],
})
