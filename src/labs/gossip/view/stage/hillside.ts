import { greatest, range, sum } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import { bent, type Box, edgeOf, inset, middleOf } from '../../../../ui/index.ts'
import { MAX_MATRIX } from '../../view-model/beliefs.ts'
import { gapBefore, type Ground, type Ids, type Place } from './ground.ts'
import { throng } from './throng.ts'

const MOST_APART = 3
const GAP = 20
const BANNER = 44
const SCISSORS = 28

/** A crowd, numbered from left to right. The sides of a cut stand apart, because no line could part them. */
export function onHillside(field: Box, ids: Ids, sides: readonly Ids[], taken: readonly Box[]): Ground {
  const isCanvas = ids.length > MAX_MATRIX
  const isApart = sides.length > 1 && sides.length <= MOST_APART
  const groups = isApart ? sides : [ids]
  const top = isApart ? BANNER : isCanvas ? 16 : 4
  const all = inset(field, isCanvas ? 4 : (taken[0]?.width ?? 0) + 6, 0)
  const ground = { ...all, y: all.y + top, height: all.height - top - (isCanvas ? 0 : SCISSORS) }
  const weights = groups.map(({ length }) => Math.max(length, ids.length / 4))
  const unit = (ground.width - GAP * (groups.length - 1)) / sum(weights)
  const boxes = weights.map((weight, i) => ({
    ...ground,
    x: ground.x + i * GAP + unit * sum(weights.slice(0, i)),
    width: unit * weight,
  }))
  const spots = boxes.flatMap((box, i) => (isCanvas ? inThrong : inColumns)(groups[i]?.length ?? 0, box, taken))
  const most = isCanvas ? Infinity : Math.min(...spots.map(({ r }) => r))
  const order = groups.flat()
  const places = new Map(spots.map((spot, i) => [order[i] as ProcessId, { ...spot, r: Math.min(most, spot.r) }]))
  const y = field.y + field.height - SCISSORS / 2
  const borders = boxes.slice(1).map(({ x }) => x - GAP / 2)
  const gaps = () =>
    sides.length === 0
      ? [gapBefore(ids.slice(ids.length >> 1), ids, { x: middleOf(ground).x, y })]
      : sides
          .slice(1)
          .map((side, i) =>
            gapBefore(side, ids, { x: borders[i] ?? ground.x + (ground.width * (i + 1)) / sides.length, y }),
          )
  return {
    places,
    route(from, to) {
      const a = places.get(from)
      const b = places.get(to)
      return a && b && a !== b ? bent(edgeOf(a, b, 3), edgeOf(b, a, 6), b.x < a.x ? -0.1 : 0.1) : null
    },
    gaps: isCanvas ? [] : gaps(),
    cutLines: borders.map((x) => [
      { x, y: field.y },
      { x, y },
    ]),
    banners: isApart ? boxes.map((box) => ({ x: middleOf(box).x, y: field.y + BANNER / 2 })) : [],
    hasLetters: sides.length > MOST_APART,
    clearing: null,
  }
}

/** Staggered columns, with as many rows as gives each server the most room. */
function inColumns(count: number, { x, y, width, height }: Box): Place[] {
  const radius = (rows: number) => Math.min((0.4 * width) / Math.ceil(count / rows), (0.36 * height) / (rows + 0.4))
  const rows = greatest(range(1, 13), radius) ?? 1
  const across = Math.ceil(count / rows)
  return range(count).map((i) => {
    const column = Math.floor(i / rows)
    const down = (i % rows) + 0.55 + (column % 2) * 0.4
    return {
      x: x + (width * (column + 0.5)) / across,
      y: y + (height * down) / (rows + 0.4),
      r: Math.min(12, 0.7 * radius(rows)),
    }
  })
}

function inThrong(count: number, box: Box, taken: readonly Box[]): Place[] {
  // A throng leaves its lowest part empty, so it is planned taller and cut off.
  const avoided = [...taken, { ...box, y: box.y + box.height }].map((one) => ({
    ...one,
    x: one.x - box.x,
    y: one.y - box.y,
  }))
  const spots = throng(Math.max(count, 40), box.width, box.height * 1.12, avoided)
  const places = range(count)
    .map((i) => spots[Math.floor((i * spots.length) / count)] as Place)
    .map(({ x, y, r }) => ({ x: box.x + x, y: box.y + y, r }))
    .toSorted((a, b) => a.x - b.x)
  // News usually begins at the first, so that one stands in front.
  const first = greatest(places.slice(0, Math.ceil(count / 4)), ({ y }) => y) as Place
  return [first, ...places.filter((one) => one !== first)]
}
