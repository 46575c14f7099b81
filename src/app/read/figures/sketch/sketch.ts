// A sketch for a proof: things on a grid, with links between them and outlines around them. It shows no run.
import { inset } from '../../../../ui/stage/scene/layout.ts'
import type { Box, Point } from '../../../../base/space-time/plane.ts'
import { type Label, LabelPlaces, type Segment, wrappings } from '../../../../ui/cause/label-places.ts'
import { FONT } from '../../../../ui/cause/sheet.ts'
import { between, boxAround, clamp } from '../../../../ui/stage/geometry.ts'
import { textWidth } from '../../../../ui/stage/text/measure.ts'

export interface Sketch {
  things: readonly Thing[]
  links: readonly Link[]
  groups: readonly Group[]
}

interface Part {
  label: string
  hue: number | null
  /** On a slide, it appears with this click. */
  click: number
}

export interface Thing extends Part {
  id: string
  /** Its column and its row. */
  at: readonly [number, number]
  shape: 'server' | 'person' | 'box' | 'circle' | 'dot' | 'text'
  look: 'pale' | 'solid' | 'hollow' | 'crossed'
  /** Words below it. */
  note: string
  /** The number of columns that its words may take. */
  columns: number
}

export interface Link extends Part {
  from: string
  to: string
  look: 'arrow' | 'dashed' | 'line'
}

export interface Group extends Part {
  of: readonly string[]
  side: 'above' | 'below'
}

export interface SketchLayout {
  /** `shape` is the thing itself, and `whole` includes the words below it. */
  things: readonly { thing: Thing; shape: Box; whole: Box; label: Label; note: Label | null }[]
  links: readonly { link: Link; line: Segment; label: Label | null }[]
  groups: readonly { group: Group; box: Box; label: Label | null }[]
  bounds: Box
}

const COLUMN = 130
const ROW = 80
const MARGIN = 8

export const lastClickOf = ({ things, links, groups }: Sketch): number =>
  Math.max(...[...things, ...links, ...groups].map(({ click }) => click))

/** Spreads the columns over the width. The words keep their size, and wrap. */
export function layOutSketch({ things, links, groups }: Sketch, width: number): SketchLayout {
  const columns = things.map(({ at: [column] }) => column)
  const [first, last] = [Math.min, Math.max].map((pick) => pick(...columns)) as [number, number]
  const pitch = Math.min(COLUMN, (width - 2 * MARGIN) / (last - first + 1))
  const placed = things.map((thing) => {
    const [column, row] = thing.at
    return placeThing(thing, { x: width / 2 + (column - (first + last) / 2) * pitch, y: row * ROW }, pitch)
  })
  const of = (id: string) => placed.find(({ thing }) => thing.id === id) as (typeof placed)[number]
  const outlines = groups.map((group, i) => {
    const inner = unionOf(group.of.map((id) => of(id).whole))
    const box = grown(inner, clamp(pitch / 2 - 26, 2, 16) + 2 * (i % 2), 15 + 7 * (i % 3))
    return { group, box }
  })
  const lines = links.map((link) => ({ link, line: lineBetween(of(link.from), of(link.to)) }))
  const places = new LabelPlaces(
    { x: 0, y: -1e4, width, height: 2e4 },
    placed.map(({ whole }) => whole),
  )
  for (const { line } of lines) places.addArrow(line)
  for (const { box } of outlines)
    for (const y of [box.y, box.y + box.height])
      places.addArrow([
        { x: box.x, y },
        { x: box.x + box.width, y },
      ])
  const labelled = {
    things: placed,
    groups: outlines.map((one) => ({ ...one, label: placeLabel(places, one.group.label, width, besideGroup(one)) })),
    links: lines.map((one) => ({ ...one, label: placeLabel(places, one.link.label, width, besideLine(one.line)) })),
  }
  const labels = [...labelled.groups, ...labelled.links].flatMap(({ label }) => label?.box ?? [])
  const all = [...placed.map(({ whole }) => whole), ...outlines.map(({ box }) => box), ...labels]
  return { ...labelled, bounds: grown(unionOf(all), 2, MARGIN) }
}

/** The text on as few lines as the width allows, around a point. */
function wordsAt(text: string, centre: Point, most: number): Label {
  const widthOf = (lines: readonly string[]) => Math.max(...lines.map((line) => textWidth(line, FONT.label)))
  const ways = wrappings(text, 4)
  const lines = ways.find((way) => widthOf(way) <= most) ?? ways.at(-1) ?? []
  return { lines, box: boxAround(centre, widthOf(lines) / 2 + 2, (lines.length * FONT.line) / 2) }
}

function placeThing(thing: Thing, centre: Point, pitch: number): SketchLayout['things'][number] {
  const room = thing.columns * pitch - 6
  const below = (text: string, { y, height }: Box): Label => {
    const label = wordsAt(text, centre, room)
    return { ...label, box: { ...label.box, y: y + height + 3 } }
  }
  const inside = wordsAt(thing.label, centre, room - (thing.shape === 'text' ? 0 : 16))
  const round = (radius: number) => boxAround(centre, radius, radius)
  const shape = {
    server: round(Math.min(21, 0.36 * pitch)),
    person: round(Math.min(21, 0.36 * pitch)),
    dot: round(6),
    circle: round(Math.max(18, inside.box.width / 2 + 5)),
    box: grown(inside.box, Math.max(8, 17 - inside.box.width / 2), 8),
    text: inside.box,
  }[thing.shape]
  const label = ['server', 'person', 'dot'].includes(thing.shape) ? below(thing.label, shape) : inside
  const named = thing.label === '' ? shape : unionOf([shape, label.box])
  const note = thing.note === '' ? null : below(thing.note, named)
  return { thing, shape, label, note, whole: note ? unionOf([named, note.box]) : named }
}

type Placed = SketchLayout['things'][number]

/** It begins and ends outside the two things. It passes the words below one only where it would cross them. */
function lineBetween(a: Placed, b: Placed): Segment {
  const middleOf = ({ shape }: Placed) => ({ x: shape.x + shape.width / 2, y: shape.y + shape.height / 2 })
  const leaving = (own: Placed, other: Placed): Point => {
    const from = middleOf(own)
    const to = middleOf(other)
    const words = [own.label, own.note].flatMap((one) => (one?.lines[0] ? one.box : []))
    const covers = [own.shape, ...words].map((box) => grown(box, 3, 3))
    const points = Array.from({ length: 100 }, (_, i) => between(from, to, i / 100))
    const isCovered = ({ x, y }: Point) =>
      covers.some((box) => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height)
    return points.findLast(isCovered) ?? from
  }
  return [leaving(a, b), leaving(b, a)]
}

/** Gets a label's size, and returns its possible centres from the best to the worst. */
type Centres = (width: number, height: number) => Point[]

function placeLabel(places: LabelPlaces, text: string, width: number, centres: Centres): Label | null {
  if (text === '') return null
  const choices = [width - 8, width / 2, width / 5].flatMap((most, way) => {
    const { lines, box } = wordsAt(text, { x: 0, y: 0 }, most)
    return centres(box.width, box.height).map((centre, i) => ({
      lines,
      box: boxAround(centre, box.width / 2, box.height / 2),
      cost: i + 3 * way,
    }))
  })
  return places.place(choices)
}

const besideGroup =
  ({ group, box }: { group: Group; box: Box }): Centres =>
  (width, height) =>
    [4, 12, 20, 38].flatMap((gap) =>
      [box.width / 2, width / 2, box.width - width / 2].map((x) => ({
        x: box.x + x,
        y: group.side === 'above' ? box.y - gap - height / 2 : box.y + box.height + gap + height / 2,
      })),
    )

const besideLine =
  ([a, b]: Segment): Centres =>
  (width, height) => {
    const dx = b.x - a.x
    const dy = b.y - a.y
    const length = Math.hypot(dx, dy) || 1
    const distance = (Math.abs(dy) * width + Math.abs(dx) * height) / 2 / length + 4
    // The upper side comes first, which in a tree is the outer one.
    const sides = dx < 0 ? [1, -1] : [-1, 1]
    return [1, 3].flatMap((far) =>
      [0.5, 0.35, 0.65].flatMap((share) =>
        sides.map((side) => {
          const { x, y } = between(a, b, share)
          return { x: x - (side * far * distance * dy) / length, y: y + (side * far * distance * dx) / length }
        }),
      ),
    )
  }

const grown = (box: Box, dx: number, dy: number): Box => inset(box, -dx, -dy)

function unionOf(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x))
  const y = Math.min(...boxes.map((box) => box.y))
  const right = Math.max(...boxes.map((box) => box.x + box.width))
  return { x, y, width: right - x, height: Math.max(...boxes.map((box) => box.y + box.height)) - y }
}
