import { paintOf } from './color.ts'
import { escaped, tag } from './markup.ts'
import { faded, type Sheet } from './sheet.ts'
import { familyOf, letterStyle } from './text.ts'

/** Elements that draw nothing themselves. */
const SILENT = new Set([
  'defs',
  'title',
  'desc',
  'style',
  'clippath',
  'pattern',
  'marker',
  'mask',
  'filter',
  'symbol',
  'lineargradient',
  'radialgradient',
  'foreignobject',
  'script',
])
const GROUPS = new Set(['svg', 'g', 'a'])
/** The attributes that place each kind of shape. */
const GEOMETRY: Readonly<Record<string, readonly string[]>> = {
  rect: ['x', 'y', 'width', 'height', 'rx', 'ry'],
  circle: ['cx', 'cy', 'r'],
  ellipse: ['cx', 'cy', 'rx', 'ry'],
  line: ['x1', 'y1', 'x2', 'y2'],
  path: ['d'],
  polygon: ['points'],
  polyline: ['points'],
}

/** Copies an SVG element of the page into image coordinates, with its styles inlined. */
export function drawVector(element: Element, sheet: Sheet): string {
  const name = element.tagName.toLowerCase()
  if (SILENT.has(name) || element.matches('[data-picture="none"]')) return ''
  const style = getComputedStyle(element)
  const { opacity } = style
  if (opacity === '0' || style.display === 'none') return ''
  const drawn = GROUPS.has(name)
    ? [...element.children].map((child) => drawVector(child, sheet)).join('')
    : drawMark(element, style, sheet)
  return faded(clippedBy(element, style, drawn, sheet), opacity)
}

function drawMark(element: Element, style: CSSStyleDeclaration, sheet: Sheet): string {
  const matrix = matrixOf(element, sheet)
  if (matrix === null || style.visibility !== 'visible') return ''
  if (element.tagName === 'text') return drawLetters(element, style, matrix, sheet)
  return tag(element.tagName, { ...geometryOf(element, style), transform: matrix, ...lookOf(element, style, sheet) })
}

/** Values missing from a shape's attributes may come from its style. */
function geometryOf(shape: Element, style: CSSStyleDeclaration): Record<string, string | null> {
  const places = (GEOMETRY[shape.tagName] ?? []).map((place) => [place, placeOf(shape, style, place)] as const)
  return { ...Object.fromEntries(places), pathLength: shape.getAttribute('pathLength') }
}

function placeOf(element: Element, style: CSSStyleDeclaration, place: string): string | null {
  const said = element.getAttribute(place)
  if (said !== null || place === 'd') return said
  const value = style.getPropertyValue(place)
  return value === '' || value === 'auto' || value === '0px' ? null : value.replace(/px$/, '')
}

/** LibreOffice ignores `paint-order`, so an outline behind the letters is a text of its own, drawn first. */
function drawLetters(element: Element, style: CSSStyleDeclaration, matrix: string, sheet: Sheet): string {
  const text = tag('text', { transform: matrix, ...spanOf(element, style, sheet) }, lettersIn(element, sheet))
  if (style.stroke === 'none' || !style.paintOrder.startsWith('stroke')) return text
  const letters = text.replaceAll(/(?<=<[^<>]*) stroke="[^"]*"/g, '')
  return tag('g', { 'aria-hidden': 'true' }, text) + letters
}

function lettersIn(element: Element, sheet: Sheet): string {
  return [...element.childNodes]
    .map((child) => {
      if (child instanceof Text) {
        sheet.sets(familyOf(getComputedStyle(element)), child.data)
        return escaped(child.data)
      }
      if (!(child instanceof Element) || child.tagName === 'title') return ''
      return tag('tspan', spanOf(child, getComputedStyle(child), sheet), lettersIn(child, sheet))
    })
    .join('')
}

function spanOf(element: Element, style: CSSStyleDeclaration, sheet: Sheet) {
  const places = Object.fromEntries(['x', 'y', 'dx', 'dy'].map((place) => [place, element.getAttribute(place)]))
  return {
    ...places,
    ...letterStyle(style),
    'text-anchor': style.textAnchor === 'start' ? null : style.textAnchor,
    'text-decoration': style.textDecorationLine === 'none' ? null : style.textDecorationLine,
    'dominant-baseline': style.dominantBaseline === 'auto' ? null : style.dominantBaseline,
    ...lookOf(element, style, sheet),
  }
}

/** Fill and stroke as attributes. */
function lookOf(element: Element, style: CSSStyleDeclaration, sheet: Sheet) {
  const fill = fillOf(element, style.fill, sheet)
  const stroke = fillOf(element, style.stroke, sheet)
  const unless = (value: string, usual: string): string | null => (value === usual ? null : value.replaceAll('px', ''))
  const opacity = (paint: { opacity: number } | null, own: string): number | null => {
    const all = (paint?.opacity ?? 1) * Number(own)
    return all === 1 ? null : all
  }
  return {
    fill: fill?.color ?? 'none',
    'fill-opacity': fill && opacity(fill, style.fillOpacity),
    'fill-rule': unless(style.fillRule, 'nonzero'),
    ...(stroke && {
      stroke: stroke.color,
      'stroke-width': Number.parseFloat(style.strokeWidth),
      'stroke-opacity': opacity(stroke, style.strokeOpacity),
      'stroke-dasharray': unless(style.strokeDasharray, 'none'),
      'stroke-dashoffset': unless(style.strokeDashoffset, '0px'),
      'stroke-linecap': unless(style.strokeLinecap, 'butt'),
      'stroke-linejoin': unless(style.strokeLinejoin, 'miter'),
      'vector-effect': unless(style.vectorEffect, 'none'),
    }),
  }
}

function fillOf(element: Element, css: string, sheet: Sheet): { color: string; opacity: number } | null {
  const reference = /^url\("?#([^")]+)"?\)/.exec(css)
  if (reference === null) return paintOf(css)
  const target = element.ownerDocument.getElementById(reference[1] ?? '')
  if (target?.tagName === 'linearGradient') return { color: gradientOf(target, sheet), opacity: 1 }
  return target?.tagName === 'pattern' ? { color: patternOf(target, sheet), opacity: 1 } : null
}

function gradientOf(gradient: Element, sheet: Sheet): string {
  const names = ['gradientUnits', 'x1', 'y1', 'x2', 'y2']
  const values = Object.fromEntries(names.map((name) => [name, gradient.getAttribute(name)]))
  const stops = [...gradient.children].map((stop) => {
    const { color = 'black', opacity = 0 } = paintOf(getComputedStyle(stop).stopColor) ?? {}
    return tag('stop', { offset: stop.getAttribute('offset'), 'stop-color': color, 'stop-opacity': opacity })
  })
  return sheet.define('linearGradient', values, stops.join(''))
}

/** Copies a pattern with its styles inlined. It uses the coordinates and matrix of the shape that it fills. */
function patternOf(pattern: Element, sheet: Sheet): string {
  const own = ['x', 'y', 'width', 'height', 'patternUnits', 'patternTransform']
  const values = Object.fromEntries(own.map((name) => [name, pattern.getAttribute(name)]))
  const inside = [...pattern.children]
    .map((child) => {
      const style = getComputedStyle(child)
      return tag(child.tagName, { ...geometryOf(child, style), ...lookOf(child, style, sheet) })
    })
    .join('')
  return sheet.define('pattern', values, inside)
}

/** Within its own clip, and, for a drawing that hides what leaves it, within its box. */
function clippedBy(element: Element, style: CSSStyleDeclaration, inside: string, sheet: Sheet): string {
  if (inside === '') return ''
  const reference = /^url\("?#([^")]+)"?\)/.exec(style.clipPath)
  const path = reference === null ? null : element.ownerDocument.getElementById(reference[1] ?? '')
  const matrix = path && matrixOf(element, sheet)
  if (path !== null && matrix !== null) {
    const shapes = [...path.children].map((child) =>
      tag(child.tagName, { ...geometryOf(child, getComputedStyle(child)), transform: matrix }),
    )
    return sheet.clipped(inside, shapes.join(''))
  }
  if (element.tagName !== 'svg' || style.overflow === 'visible') return inside
  const { left, top, width, height } = element.getBoundingClientRect()
  return sheet.clipped(inside, tag('rect', { x: left - sheet.left, y: top - sheet.top, width, height }))
}

/** The matrix from a mark's coordinates to the image's. Null if the mark is not on screen. */
function matrixOf(element: Element, sheet: Sheet): string | null {
  const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null
  if (matrix === null) return null
  const { a, b, c, d, e, f } = matrix
  const parts = [a, b, c, d].map((part) => Math.round(part * 1e5) / 1e5)
  return `matrix(${parts.join(' ')} ${Math.round((e - sheet.left) * 100) / 100} ${Math.round((f - sheet.top) * 100) / 100})`
}
