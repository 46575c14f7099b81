import { stackLanes } from '../../base/space-time/lanes.ts'
import { linearScale, xOf } from '../../base/space-time/time-scale.ts'
import { upTo } from '../../features/practice/dice.ts'
import type { HistoryPanel, LogsPanel, TablePanel } from '../../features/practice/figure.ts'
import { roomForNotes } from './marks.ts'
import {
  card,
  chip,
  type Drawing,
  line,
  name,
  note,
  type Place,
  plate,
  type Shape,
  square,
  target,
  WIDE,
} from './shapes.ts'

const HEAD = 34
const PITCH = 62

/** Logs as aligned rows, as in Figure 7 of the Raft paper. */
export function drawLogs({ rows, hues, look = hues }: LogsPanel, width: number, hasNotes: boolean): Drawing {
  const { right, below, placeOf } = roomForNotes(width, hasNotes)
  const places: Record<string, Place> = {}
  const longest = Math.max(...rows.map(({ terms }) => terms.length))
  const hasWords = rows.some(({ state, tag }) => tag ?? (width >= WIDE && state))
  const names = width < WIDE ? (hasWords ? 96 : 60) : hasWords ? 130 : 84
  const step = Math.min(62, (width - names - right - 6) / longest)
  const xOf = (index: number) => names + (index - 0.5) * step
  const height = HEAD + rows.length * (PITCH + below) + 4
  const ruler = upTo(longest).flatMap((index) => [
    note(index, { x: xOf(index), y: 18 }),
    target('index', index, { x: xOf(index), y: height / 2, width: step, height: height - 4 }),
  ])
  const logs = rows.flatMap(({ name: id, terms, state, tag }, row): Shape[] => {
    const y = HEAD + row * (PITCH + below) + PITCH / 2
    const cells = terms.flatMap((term, i) => {
      const box = { x: xOf(i + 1), y, width: step * 0.88, height: 42 }
      places[`${id} ${i + 1}`] = box
      if (term === null) return plate(box, 7, { stroke: 'field', isDashed: true })
      return chip({ text: `${term}`, hue: look[term] ?? 0 }, box, step < 34 ? 16 : 22)
    })
    const band = { x: width / 2, y: y + below / 2, width, height: PITCH + below - 4 }
    places[id] = placeOf(band)
    const slots = upTo(longest)
      .slice(terms.length)
      .map((index) => plate(square({ x: xOf(index), y }, 4), 2, { fill: 'line' }))
    const word = hasWords && (tag ?? state)
    return [
      card(band, state === 'leader' ? { soft: 1 } : 'panel'),
      { type: 'robot', x: 32, y: y + 4, name: id, hue: 1, state },
      ...(word ? [name(word, { x: (56 + names) / 2, y }, 14)] : []),
      ...slots,
      ...cells,
      target('name', id, band),
    ]
  })
  return { height, places, shapes: [note('index', { x: 32, y: 18 }), ...ruler, ...logs] }
}

export function drawTable({ columns, rows, hasServers, look }: TablePanel, width: number, hasNotes: boolean): Drawing {
  const { right, below, placeOf } = roomForNotes(width, hasNotes)
  const places: Record<string, Place> = {}
  const names = 68
  const pitch = below + (hasServers || look === 'people' ? PITCH : 44)
  const head = columns.some(Boolean) ? HEAD : 8
  const step = Math.min(280, (width - names - right - 4) / (columns.length - 1))
  const all = names + step * (columns.length - 1) + right + 4
  const left = (width - all) / 2
  const xOf = (column: number) => left + (column === 0 ? names / 2 : names + (column - 0.5) * step)
  const size = width < WIDE ? 14 : 18
  const body = rows.flatMap(({ name: id, cells }, row): Shape[] => {
    const band = { x: width / 2, y: head + (row + 0.5) * pitch, width: all, height: pitch - 4 }
    const y = band.y - below / 2
    places[id] = placeOf(band)
    const drawn = cells.flatMap((cell, i): Shape[] => {
      const box = { x: xOf(i + 1), y, width: Math.min(head < HEAD ? 44 : 130, step - 4), height: 32 }
      places[`${id} ${i + 1}`] = typeof cell === 'string' ? { ...box, width: 20 + 10 * cell.length } : box
      if (typeof cell === 'string') return cell === '' ? [] : [{ ...name(cell, box, size + 1), isBold: false }]
      return 'blank' in cell
        ? [{ type: 'blank', part: cell.blank, ...box, width: Math.min(76, box.width) }]
        : [
            ...chip(cell, box, size, { radius: 16 }),
            { ...target('name', cell.text, { ...box, width: box.width + 6, height: 46 }), row: id },
          ]
    })
    return [
      ...(look === 'people' ? [{ type: 'person', x: xOf(0) - 14, y, who: id, size: 48 } as const] : []),
      hasServers
        ? { type: 'robot', x: xOf(0), y: y + 4, name: id, hue: 1 }
        : name(id, { x: xOf(0) + (look === 'people' ? 16 : 0), y }, 15),
      ...drawn,
      target('name', id, band),
    ]
  })
  return {
    height: head + rows.length * pitch + 4,
    places,
    ground: rows.length,
    shapes: [
      ...rows.flatMap((row) => places[row.name] ?? []).map((band) => card(band)),
      ...columns.map((text, i) => note(text, { x: xOf(i), y: 18 })),
      ...body,
    ],
  }
}

/** A bar for each operation. Writes are solid, as in the editor of histories. */
export function drawHistory({ rows, look }: HistoryPanel, width: number): Drawing {
  const isTimed = rows.some(({ operations }) => operations[0]?.time !== undefined)
  const spans = rows.map(({ operations }) =>
    operations.map((one, i) => ({ ...one, span: one.time ?? ([5 * i + 1, 5 * i + 5] as const) })),
  )
  const last = Math.max(16, ...spans.flat().map(({ span }) => span[1]))
  const scale = linearScale({ from: 0, to: last }, 30, width - 8)
  const { across, end: bottom } = stackLanes(rows.length, 8, PITCH)
  const grid = (isTimed ? [0, ...upTo(last)] : []).flatMap((time) => [
    line(
      [8, bottom].map((y) => ({ x: xOf(scale, time), y })),
      { stroke: 'line', width: 1 },
    ),
    ...(width < WIDE && time % 2 === 1 ? [] : [note(time, { x: xOf(scale, time), y: bottom + 14 })]),
  ])
  const boxes = spans.map((row, i) =>
    row.map(({ span: [from, to], ...one }) => ({
      ...one,
      x: xOf(scale, (from + to) / 2),
      y: across(i),
      width: xOf(scale, to) - xOf(scale, from),
      height: 34,
    })),
  )
  const places = Object.fromEntries(boxes.flat().entries())
  const asked = places[look ?? -1]
  const halo = asked
    ? [plate({ ...asked, width: asked.width + 10, height: 44 }, 9, { fill: { soft: 5 }, stroke: 'ink', width: 3 })]
    : []
  const lanes = rows.flatMap((row, i) => {
    const y = across(i)
    return [
      name(row.name, { x: 13, y }),
      line(
        [0, last].map((time) => ({ x: xOf(scale, time), y })),
        { stroke: 'field' },
      ),
    ]
  })
  const bars = boxes
    .flat()
    .flatMap((box) => chip(box, box, width < WIDE ? 14 : 18, { isSolid: box.isWrite, radius: 5 }))
  const axis = isTimed ? [note('time', { x: xOf(scale, last / 2), y: bottom + 34 })] : []
  return {
    height: bottom + (isTimed ? 46 : 8),
    places,
    ground: grid.length + lanes.length,
    shapes: [...grid, ...lanes, ...halo, ...bars, ...axis],
  }
}
