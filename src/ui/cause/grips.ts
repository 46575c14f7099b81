import { xOf } from '../../base/space-time/time-scale.ts'
import type { Handle } from '../../features/move/handle.ts'
import { boxAround, overlaps } from '../stage/geometry.ts'
import { type Choice, type Label, LabelPlaces } from './label-places.ts'
import { LabelChoices } from './labels.ts'
import type { Layout } from './layout.ts'
import { HALF, type Measure } from './sheet.ts'
import { GRIP } from './to-scale.ts'

export type Grip = Pick<Handle, 'on' | 'at'>

/** Moves each label that lies under a handle to a free place, if there is one. Everything else stays. */
export function clearOf(layout: Layout, handles: readonly Grip[], measure: Measure): Layout {
  const { sheet, timeScale, frame, arrows, bars, marks, cards, regions, walls, heals, breaks } = layout
  const { diagram, grid } = sheet
  const grips = handles.flatMap(({ on, at }) => {
    const lane = on.map((id) => diagram.lanes.findIndex(({ ids }) => ids[0] === id)).find((one) => one >= 0)
    if (lane === undefined) return []
    return boxAround(sheet.point(xOf(timeScale, at), sheet.across(lane)), GRIP, grid.isUpright ? GRIP : HALF)
  })
  const labels = [...arrows, ...bars, ...regions.flat()].map(({ label }) => label)
  const taken = new Set([...labels, ...marks, ...cards, ...walls, ...heals].flatMap((one) => one?.box ?? []))
  const fixed = [...grips, ...diagram.marks.map((mark) => sheet.markBox(mark)), ...breaks.flatMap(({ signs }) => signs)]
  const choices = new LabelChoices(sheet, measure, true)
  function clear<Part>(label: Label | null, part: Part | undefined, choicesFor: (part: Part) => Choice[]) {
    if (!label || !part || !grips.some((grip) => overlaps(grip, label.box))) return label
    taken.delete(label.box)
    const places = new LabelPlaces(frame, [...fixed, ...taken])
    for (const { line } of arrows) places.addArrow(line)
    for (const { box } of bars) places.avoid(box, 5)
    const placed = places.place(choicesFor(part)) ?? label
    taken.add(placed.box)
    return placed
  }
  return {
    ...layout,
    marks: marks.map((label, i) => clear(label, diagram.marks[i], (mark) => choices.mark(mark))),
    bars: bars.map(({ box, label }, i) => ({ box, label: clear(label, diagram.bars[i], (bar) => choices.bar(bar)) })),
    arrows: arrows.map(({ line, label }, i) => ({
      line,
      label: clear(label, diagram.arrows[i], (arrow) => choices.arrow(arrow.label, line, arrow.fate !== 'arrived')),
    })),
  }
}
