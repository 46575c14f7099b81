import type { Cell, TableData } from '../../../../ui/index.ts'
import { knowsNeighbours } from '../../view-model/chord/observe.ts'
import type { ChordView, NodeView, Pointer } from '../../view-model/chord/view-types.ts'
import type { Rule } from './RuleCard.tsx'
import { pointerText } from './words.ts'

export const FINGER = 'var(--violet)'
export const LOOKUP = 'var(--pink)'
export const PREDECESSOR = 'var(--dim)'

/** Tells neighbouring arcs apart, without the colours of fingers and lookups. */
export const arcColor = (index: number): string => `var(--${['teal', 'orange', 'blue'][index % 3]})`

export const LOOKUP_RULE: Rule = {
  part: 'lookup-rule',
  title: 'On a lookup',
  color: LOOKUP,
  steps: [
    ['Answer', 'If the key lies after me, and at or before my successor, my successor has it.'],
    ['Or pass it on', 'Otherwise, I ask my last finger that lies before the key.'],
  ],
}

export const STABILISE_RULE: Rule = {
  part: 'stabilise-rule',
  title: 'To stabilise',
  color: 'var(--teal)',
  steps: [
    ['Ask', '“Successor, who is before you?” A node between us becomes my successor.'],
    ['Notify', '“Successor, I am before you.” It keeps the closest such node as predecessor.'],
  ],
}

export interface ChordTable extends TableData {
  part: string
  /** For a box without room for `rows`. */
  fewerRows?: TableData['rows']
}

const MOST_ROWS = 7
const headsOf = (...all: string[][]): Cell[] => all.map((text) => ({ text }))

const cellOf = ({ to, isOutdated }: Pointer, color?: string): Cell =>
  isOutdated
    ? { text: [`⚠\uFE0E ${pointerText(to)}`, `${pointerText(to)}!`, `${to ?? '–'}!`], color: 'var(--warn)' }
    : { text: [pointerText(to), `${to ?? '–'}`], color }

/**
 * Where room is short, fingers that point at the same node share a row.
 * @param taken The node to which this one passed the lookup.
 */
export function fingerTable(
  { name, id, fingers }: NodeView,
  taken: number | undefined,
  hasTargets: boolean,
): ChordTable {
  const lit = fingers.findLastIndex(({ to }) => to === taken)
  const rowsOf = (isLong: boolean) =>
    fingers.flatMap((finger, i) => {
      if (isLong && fingers[i + 1]?.to === finger.to) return []
      const isShared = isLong && fingers[i - 1]?.to === finger.to
      const step = isShared ? [`up to +${1 << i}`, `≤${1 << i}`] : [`${id} + ${1 << i}`, `+${1 << i}`]
      const cells = [{ text: step }, `${finger.start}`, hasTargets ? cellOf(finger, FINGER) : '?']
      return { lit: i === lit && LOOKUP, cells }
    })
  return {
    part: 'table',
    title: `Finger table of ${name}`,
    heads: headsOf(['step'], ['aims at', 'id'], ['finger', 'node']),
    rows: rowsOf(false),
    fewerRows: rowsOf(true),
  }
}

export function lookupTable(
  { query: { id, path }, next, successor }: NonNullable<ChordView['lookup']>,
  size: number,
): ChordTable {
  const toGo = (node = 0) => (id - node + size) % size || size
  const rows = path.map((node, i) => {
    const to = path[i + 1] ?? next
    const step =
      to === null
        ? { text: [`names n${successor}`, `n${successor}`], color: 'var(--ink)' }
        : { text: [`asks n${to}`, `n${to}`], color: LOOKUP }
    return {
      cells: [`n${node}`, { text: `${toGo(node)}`, bar: { share: toGo(node) / toGo(path[0]), color: LOOKUP } }, step],
    }
  })
  return {
    part: 'lookup',
    title: `Who has key ${id}?`,
    heads: headsOf(['node'], ['ids to go', 'to go'], ['then']),
    rows: rows.slice(-9),
  }
}

/** In a large ring, only the first nodes that have an outdated neighbour. */
export function neighbourTable({ nodes }: ChordView): ChordTable {
  const running = nodes.filter(({ status }) => status !== 'down')
  const listed =
    running.length <= MOST_ROWS || running.every(knowsNeighbours)
      ? running
      : running.filter((node) => !knowsNeighbours(node))
  return {
    part: 'neighbours',
    title: 'Neighbours',
    heads: headsOf(['predecessor', 'pred.'], ['node'], ['successor', 'succ.']),
    rows: listed.slice(0, MOST_ROWS).map(({ name, predecessor, fingers }) => ({
      cells: [cellOf(predecessor, PREDECESSOR), name, cellOf(fingers[0] as Pointer, 'var(--teal)')],
    })),
  }
}

/** Where room is short, only the nodes on both sides of zero. */
export function ownerTable({ nodes, size }: ChordView): ChordTable {
  const running = nodes.filter(({ status }) => status !== 'down')
  const rows = running.map(({ name, id }, i) => {
    const first = ((running.at(i - 1)?.id ?? id) + 1) % size
    return { cells: [{ text: [name], color: arcColor(i) }, { text: [`${first} to ${id}`, `${first}–${id}`] }] }
  })
  const fewerRows = [...rows.slice(2).slice(-2), ...rows.slice(0, 2)]
  return { part: 'owners', title: 'Who owns which ids?', heads: headsOf(['node'], ['ids']), rows, fewerRows }
}

export const successorTable = ({ nodes }: ChordView): ChordTable => ({
  part: 'successor-lists',
  title: 'Successor lists',
  heads: headsOf(['node'], ['successor', 'succ.'], ['then']),
  rows: nodes
    .filter(({ status }) => status !== 'down')
    .slice(0, MOST_ROWS)
    .map(({ name, fingers, successors: [, ...rest] }) => {
      const further = [rest.map(pointerText).join(', ') || '–', rest.join(' ')]
      return { cells: [name, cellOf(fingers[0] as Pointer, 'var(--teal)'), { text: further }] }
    }),
})

export const outdatedTable = ({ nodes }: ChordView): ChordTable => ({
  part: 'outdated-fingers',
  title: 'Outdated fingers',
  heads: headsOf(['node + step', 'step'], ['aims at', 'id'], ['finger', 'node']),
  rows: nodes
    .flatMap(({ id, fingers }) =>
      fingers.flatMap((finger, i) => {
        const step = [`${id} + ${1 << i}`, `${id}+${1 << i}`]
        return finger.isOutdated ? { cells: [{ text: step }, `${finger.start}`, cellOf(finger)] } : []
      }),
    )
    .slice(0, MOST_ROWS),
})
