import type { CauseDiagram } from '../../features/cause/diagram.ts'
import type { Size } from '../use-size.ts'
import { type Layout, layOut } from './layout.ts'
import type { Measure } from './sheet.ts'

/** In less width, time runs down. */
const LEAST_WIDTH = 700
/** Every drawing grows with a room larger than this. */
const USUAL_ROOM = { width: 1180, height: 400 }
/** A drawing is enlarged only while it keeps this much room in its own units. */
const LEAST_ROOM = { width: 900, height: 240 }
/** This leaves a label 11 px. */
const LEAST_SCALE = 0.8
const TRIES = 4

export interface Fitted {
  layout: Layout
  scale: number
}

/** Shrinks until the last step is in sight. A smaller drawing also has more width for its labels. */
function fitUpright(diagram: CauseDiagram, { width, height }: Size, free: number, measure: Measure): Fitted {
  const at = (scale: number) => ({
    layout: layOut(diagram, { width: width / scale, height: free / scale, isUpright: true, measure }),
    scale,
  })
  const isGood = ({ layout, scale }: Fitted) => layout.crowded.length === 0 && layout.height * scale <= height
  let best = at(1)
  for (const scale of [0.93, 0.86, LEAST_SCALE]) {
    if (isGood(best)) break
    const next = at(scale)
    if (next.layout.crowded.length <= best.layout.crowded.length) best = next
  }
  // A card can be wider than every gap between the arrows. Its mark then keeps only the label.
  const { cards } = best.layout
  const marks = diagram.marks.map((mark, i) => (mark.shows.length > 0 && !cards[i] ? { ...mark, shows: [] } : mark))
  const hasAll = marks.every((mark, i) => mark === diagram.marks[i])
  return hasAll ? best : fitUpright({ ...diagram, marks }, { width, height }, free, measure)
}

const zoomTo = (room: Size, base: Size): number =>
  Math.max(1, Math.min(room.width / base.width, room.height / base.height))

function lying(diagram: CauseDiagram, { width, height }: Size, zoom: number, measure: Measure): Fitted {
  const layout = layOut(diagram, { width: width / zoom, height: height / zoom, isUpright: false, measure })
  return { layout, scale: Math.min(width / layout.width, Math.max(LEAST_SCALE, height / layout.height)) }
}

interface Room extends Size {
  /** The height of an upright drawing, whose sentences lie below the fold. */
  uprightHeight?: number
  /** The height to which a short upright drawing grows. */
  freeHeight?: number
  /** Decides which way time runs. It must not depend on that, or the drawing would turn back and forth. */
  expected?: Size
}

/** The largest drawing that fits its room. Time runs down if the width would make the labels too small. */
export function fit(diagram: CauseDiagram, room: Room, measure: Measure): Fitted {
  const { uprightHeight = room.height, freeHeight = 0, expected = room } = room
  if (expected.width < LEAST_WIDTH || lying(diagram, expected, 1, measure).scale < LEAST_SCALE)
    return fitUpright(diagram, { width: room.width, height: uprightHeight }, freeHeight, measure)
  const usual = zoomTo(room, USUAL_ROOM)
  let best = lying(diagram, room, usual, measure)
  for (let i = 1; i <= TRIES && best.scale > 0.99 * usual; i++) {
    const next = lying(diagram, room, usual + ((zoomTo(room, LEAST_ROOM) - usual) * i) / TRIES, measure)
    const isAsClear = next.layout.crowded.length === 0 && next.layout.breaks.length <= best.layout.breaks.length
    if (!isAsClear || next.scale <= best.scale) break
    best = next
  }
  return best
}
