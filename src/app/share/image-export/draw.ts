import { fontLoaded } from '../../../ui/stage/text/measure.ts'
import { drawBox, radiusOf } from './box.ts'
import type { Box } from '../../../ui/stage/geometry.ts'
import type { Size } from '../../../ui/use-size.ts'
import { paintOf } from './color.ts'
import { fontFaces } from './fonts.ts'
import { escaped, tag } from './markup.ts'
import { faded, Sheet } from './sheet.ts'
import { drawText, TABULAR } from './text.ts'
import { drawVector } from './vector.ts'

/** A standalone SVG and its size. */
export interface ExportedImage {
  svg: string
  width: number
  height: number
}

/** In pixels. */
const MARGIN = 12

/**
 * Renders part of the page as plain SVG in the current theme. Styles and fonts are inlined, so that it looks the same
 * in any SVG viewer. `foot` is an element that lies just below it.
 */
export async function drawImage(root: Element, title: string, margin = MARGIN, foot?: Element): Promise<ExportedImage> {
  // Stages lay their text out again when the font arrives.
  await fontLoaded()
  const { left, top, width: wide, height: high } = root.getBoundingClientRect()
  const sheet = new Sheet(left - margin, top - margin)
  const size = {
    width: Math.ceil(wide + 2 * margin),
    height: Math.ceil(high + (foot?.clientHeight ?? 0) + 2 * margin),
  }
  return await imageOf(drawPart(root, sheet, size) + (foot ? drawElement(foot, sheet) : ''), sheet, size, title)
}

/** Draws part of the page on a background of this size. */
export const drawPart = (root: Element, sheet: Sheet, { width, height }: Size): string =>
  tag('rect', { width, height, fill: groundOf(root) }) + drawElement(root, sheet) + drawHighlights(root, sheet)

/** Adds the fonts and definitions that were used in drawing `inside` on this sheet. */
export async function imageOf(inside: string, sheet: Sheet, size: Size, title: string): Promise<ExportedImage> {
  const fonts = await fontFaces(sheet.letters)
  const style = `<style>.${TABULAR}{font-variant-numeric:tabular-nums}${fonts}</style>`
  const defs = tag('defs', {}, style + sheet.defs.join(''))
  const head = { xmlns: 'http://www.w3.org/2000/svg', ...size, viewBox: `0 0 ${size.width} ${size.height}` }
  return { svg: tag('svg', head, `<title>${escaped(title)}</title>${defs}${inside}`), ...size }
}

/** A lesson points at parts with a CSS outline. */
function drawHighlights(root: Element, sheet: Sheet): string {
  return [...root.querySelectorAll('[data-stage-part], [data-entry]')]
    .map((part) => {
      const { outlineStyle, outlineOffset, outlineWidth, outlineColor } = getComputedStyle(part)
      const { x, y, width, height } = boxOf(part.getBoundingClientRect(), sheet)
      if (outlineStyle !== 'solid' || width === 0 || part.matches(':focus')) return ''
      const line = {
        fill: 'none',
        stroke: paintOf(outlineColor)?.color,
        'stroke-width': Number.parseFloat(outlineWidth),
      }
      const gap = Number.parseFloat(outlineOffset) + 1
      return tag('rect', { x: x - gap, y: y - gap, width: width + 2 * gap, height: height + 2 * gap, rx: 10, ...line })
    })
    .join('')
}

function drawElement(element: Element, sheet: Sheet): string {
  if (element instanceof SVGSVGElement) return drawVector(element, sheet)
  const style = getComputedStyle(element)
  if (isHidden(element, style)) return ''
  const box = boxOf(element.getBoundingClientRect(), sheet)
  if (element instanceof HTMLCanvasElement)
    return faded(tag('image', { ...box, href: element.toDataURL(), preserveAspectRatio: 'none' }), style.opacity)
  // Inline text has a box on each of its lines.
  const boxes = style.display === 'inline' ? [...element.getClientRects()].map((rect) => boxOf(rect, sheet)) : [box]
  const ground = style.visibility === 'visible' ? boxes.map((one) => drawBox(style, one, sheet)).join('') : ''
  const inside = partsOf(element, style, box, sheet)
  const clips = style.overflowX !== 'visible' || style.overflowY !== 'visible'
  const shown = clips ? sheet.clipped(inside, tag('rect', { ...box, rx: radiusOf(style, box) })) : inside
  return faded(ground + shown, style.opacity)
}

function partsOf(element: Element, style: CSSStyleDeclaration, box: Box, sheet: Sheet): string {
  const zoom = zoomOf(element)
  const children = [...(element.shadowRoot ?? element).childNodes].map((child) => {
    if (child instanceof Text)
      return { z: 0, drawn: style.visibility === 'visible' ? drawText(child, style, sheet, zoom) : '' }
    return child instanceof Element ? { z: levelOf(child), drawn: drawElement(child, sheet) } : { z: 0, drawn: '' }
  })
  const before = drawAdded(element, '::before', box, sheet)
  const after = drawAdded(element, '::after', box, sheet)
  return (
    before +
    children
      .toSorted((a, b) => a.z - b.z)
      .map(({ drawn }) => drawn)
      .join('') +
    after
  )
}

/** Draws an empty, absolutely positioned pseudo-element. */
function drawAdded(element: Element, which: '::before' | '::after', { x, y }: Box, sheet: Sheet): string {
  const style = getComputedStyle(element, which)
  if (style.content !== '""' || style.position !== 'absolute' || style.display === 'none') return ''
  const width = Number.parseFloat(style.width)
  const height = Number.parseFloat(style.height)
  const own = getComputedStyle(element)
  const shift = new DOMMatrix(style.transform === 'none' ? '' : style.transform)
  const place = {
    x: x + Number.parseFloat(own.borderLeftWidth) + Number.parseFloat(style.left) + shift.e,
    y: y + Number.parseFloat(own.borderTopWidth) + Number.parseFloat(style.top) + shift.f,
  }
  if (![width, height, place.x, place.y].every(Number.isFinite)) return ''
  const edges = (['Left', 'Right', 'Top', 'Bottom'] as const).map((side) =>
    Number.parseFloat(style[`border${side}Width`]),
  )
  const isInner = style.boxSizing !== 'border-box'
  const [l = 0, r = 0, t = 0, b = 0] = isInner ? edges : []
  return faded(drawBox(style, { ...place, width: width + l + r, height: height + t + b }, sheet), style.opacity)
}

/** Controls are left out of exported pictures. */
const TOOLS = '[data-picture="none"], input, select, .button, .icon-button'

/** Whether the element is invisible, for screen readers only, or a control. */
function isHidden(element: Element, style: CSSStyleDeclaration): boolean {
  if (style.display === 'none' || style.opacity === '0' || element.matches(TOOLS)) return true
  return style.clipPath.startsWith('inset(50%') || element.classList.contains('visually-hidden')
}

function levelOf(element: Element): number {
  const { position, zIndex } = getComputedStyle(element)
  const z = Number.parseInt(zIndex, 10)
  return position === 'static' || Number.isNaN(z) ? 0 : z
}

/** The ratio of an element's on-screen size to its layout size. */
function zoomOf(element: Element): number {
  if (!(element instanceof HTMLElement) || element.offsetHeight === 0) return 1
  const zoom = element.getBoundingClientRect().height / element.offsetHeight
  return Math.abs(zoom - 1) < 0.02 ? 1 : zoom
}

const boxOf = ({ left, top, width, height }: DOMRect, sheet: Sheet): Box => ({
  x: left - sheet.left,
  y: top - sheet.top,
  width,
  height,
})

/** The nearest opaque background colour. */
function groundOf(element: Element): string {
  for (let at: Element | null = element; at !== null; at = at.parentElement) {
    const paint = paintOf(getComputedStyle(at).backgroundColor)
    if (paint !== null && paint.opacity === 1) return paint.color
  }
  return '#ffffff'
}
