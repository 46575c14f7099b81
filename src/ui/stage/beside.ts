import { type Box, clamp, sharedArea } from './geometry.ts'

type Side = 'right' | 'left' | 'below' | 'above'
type Size = Pick<Box, 'width' | 'height'>

interface Wishes {
  /** The best first. */
  sides?: readonly Side[]
  /** What should stay in view. */
  avoid?: readonly Box[]
  /** The distances from the anchor that may be tried, the best first. */
  gaps?: readonly number[]
}

const EDGE = 8
/** The least distance from a corner of the box to the middle of its anchor. */
const CORNER = 28

/** A place in the window next to `anchor`, never over it. If no side has room, the box shrinks. */
export function beside(anchor: Box, size: Size, window: Size, wishes: Wishes = {}): Box & { side: Side } {
  const { sides = ['right', 'left', 'below', 'above'], avoid = [], gaps = [4] } = wishes
  const ways = gaps.flatMap((gap) => sides.map((side) => ({ side, gap })))
  const places = ways.flatMap(({ side, gap }) => {
    const left = side === 'right' ? anchor.x + anchor.width + gap : EDGE
    const right = side === 'left' ? anchor.x - gap : window.width - EDGE
    const top = side === 'below' ? anchor.y + anchor.height + gap : EDGE
    const bottom = side === 'above' ? anchor.y - gap : window.height - EDGE
    const width = clamp(right - left, 0, size.width)
    const height = clamp(bottom - top, 0, size.height)
    return [0, 0.5, 1].map((share) => {
      const x = anchor.x + anchor.width / 2 - CORNER - share * (width - 2 * CORNER)
      const y = anchor.y + anchor.height / 2 - CORNER - share * (height - 2 * CORNER)
      return { side, width, height, x: clamp(x, left, right - width), y: clamp(y, top, bottom - height) }
    })
  })
  // Lost height can be scrolled to, so width counts twice.
  const kept = ({ width, height }: Size) => width * width * height
  const hidden = (place: Box) => Math.round(avoid.reduce((sum, box) => sum + sharedArea(place, box), 0))
  return places.reduce((best, one) => ((kept(one) - kept(best) || hidden(best) - hidden(one)) > 0 ? one : best))
}

/** Moves a fixed element there. It hangs on its lower edge, so a heading that grows moves nothing below it. */
export function placeBeside(element: HTMLElement, anchor: Box, wishes?: Wishes): ReturnType<typeof beside> {
  const { style } = element
  Object.assign(style, { inset: '0 auto auto 0', maxWidth: '', maxHeight: '' })
  const size = element.getBoundingClientRect()
  const place = beside(anchor, size, { width: innerWidth, height: innerHeight }, wishes)
  const bottom = place.y + place.height
  style.inset = `auto auto ${innerHeight - bottom}px ${place.x}px`
  style.maxWidth = `${place.width}px`
  style.maxHeight = `${place.side === 'below' ? place.height : bottom - EDGE}px`
  return place
}
