import {
  endMarkedContent,
  PDFDocument,
  type PDFFont,
  PDFHexString,
  type PDFImage,
  PDFName,
  PDFOperator,
  PDFOperatorNames,
  type PDFPage,
  rgb,
  StandardFonts,
} from '@cantoo/pdf-lib'
import { getOrInsert } from '../../../base/collections/maps.ts'
import { type Color, type Deck, hexOf, type Paragraph, SLIDE, type Span } from './deck.ts'
import { type Box, type DrawnDeck, heightOf, LEADING, type Shape, type Words } from './layout.ts'
import { canvasMeasure, fontOf, type Measure, sizeOf } from './wrap.ts'

/** Points for each pixel, which makes a page as large as a PowerPoint slide. */
const POINT = 0.75
/** The baseline's distance from the top of a line, as a multiple of the font size. */
const BASELINE = 0.95
/** Pixels of a drawn letter for each of the slide. */
const SHARP = 4
/** How far an index or a power stands below the baseline, as a multiple of the font size. */
const DROP = { sub: 0.15, sup: -0.33 }

/** The deck as a PDF. A slide's notes are a comment in its corner. */
export async function writePdf(deck: DrawnDeck, measure: Measure = canvasMeasure()): Promise<Blob> {
  const file = await PDFDocument.create()
  file.setTitle(deck.title, { showInWindowTitleBar: true })
  file.setCreator('Netsplit')
  file.setLanguage(deck.lang ?? 'en')
  const kept: Kept = { fonts: new Map(), images: new Map() }
  for (const { shapes, notes } of deck.pages) {
    const page = new Page(file, deck.colors, kept, measure)
    await page.draw({ type: 'panel', x: 0, y: 0, w: SLIDE.width, h: SLIDE.height, radius: 0, fill: 'stage' })
    for (const shape of shapes) await page.draw(shape)
    const note = { Subtype: 'Text', Name: 'Comment', T: PDFHexString.fromText('Speaker’s notes'), C: [0.9, 0.89, 0.85] }
    if (notes !== '')
      page.annotate({ x: 14, y: 684, w: 26, h: 26 }, { ...note, Contents: PDFHexString.fromText(notes) })
  }
  return new Blob([(await file.save()).slice()], { type: 'application/pdf' })
}

/** What the pages share. */
interface Kept {
  fonts: Map<StandardFonts, PDFFont>
  images: Map<string, PDFImage>
}

/** Draws in the slide's pixels. A PDF counts points, and from the bottom. */
class Page {
  readonly #page: PDFPage
  readonly #colors: Deck['colors']
  readonly #kept: Kept
  readonly #measure: Measure

  constructor(file: PDFDocument, colors: Deck['colors'], kept: Kept, measure: Measure) {
    this.#page = file.addPage([SLIDE.width * POINT, SLIDE.height * POINT])
    this.#colors = colors
    this.#kept = kept
    this.#measure = measure
  }

  async draw(shape: Shape): Promise<void> {
    if (shape.type === 'picture') {
      this.#link(shape, shape.link)
      return await this.#image(shape.png, shape)
    }
    if (shape.type === 'panel') {
      const edge = shape.edge && { borderColor: this.#paint(shape.edge), borderWidth: 1 }
      const radius = { rx: shape.radius * POINT, ry: shape.radius * POINT }
      return this.#page.drawRectangle({ ...placeOf(shape), ...radius, color: this.#paint(shape.fill), ...edge })
    }
    const { indent = 0, gap = 0, isNumbered } = shape.list ?? {}
    let y = shape.y + (shape.isMiddle ? (shape.h - heightOf(shape)) / 2 : 0)
    for (const [i, lines] of shape.lines.entries()) {
      if (shape.list) await this.#line([{ text: isNumbered ? `${i + 1}.` : '•' }], y, shape)
      for (const line of lines) {
        await this.#line(line, y, { ...shape, x: shape.x + indent, w: shape.w - indent })
        y += shape.size * LEADING
      }
      y += gap
    }
  }

  #link(box: Box, link: string | undefined): void {
    if (link === undefined) return
    const URI = PDFHexString.of([...new TextEncoder().encode(link)].map(hex).join(''))
    this.annotate(box, { Subtype: 'Link', Border: [0, 0, 0], A: { S: 'URI', URI } })
  }

  annotate(box: Box, fields: object): void {
    const { x, y, width, height } = placeOf(box)
    const { context } = this.#page.doc
    const annotation = context.obj({ Type: 'Annot', Rect: [x, y, x + width, y + height], ...fields })
    this.#page.node.addAnnot(context.register(annotation))
  }

  async #line(line: Paragraph, y: number, { x: left, w: room, size, color, align }: Words): Promise<void> {
    // A machine without Helvetica measures another font.
    const widths = line.map((span) =>
      this.#isStandard(span)
        ? unkernedWidth(this.#font(span), span.text, sizeOf(span, size))
        : this.#measure(span, size),
    )
    const spare = room - widths.reduce((sum, width) => sum + width, 0)
    let x = left + { left: 0, center: spare / 2, right: spare }[align]
    for (const [i, span] of line.entries()) {
      const own = sizeOf(span, size)
      const drop = (size - own) * BASELINE + (span.script ? size * DROP[span.script] : 0)
      const box = { x, y: y + drop, w: widths[i] ?? 0, h: own * LEADING }
      await this.#span(span, box, own, span.link === undefined ? (span.color ?? color) : 'accent')
      this.#link(box, span.link)
      x += box.w
    }
  }

  /** The standard fonts know only Western European letters. The browser draws any others, above invisible text. */
  async #span(span: Span, box: Box, size: number, color: Color): Promise<void> {
    const font = this.#font(span)
    const look = { font, size: size * POINT, x: box.x * POINT, y: (SLIDE.height - box.y - size * BASELINE) * POINT }
    if (this.#isStandard(span)) return this.#page.drawText(span.text, { ...look, color: this.#paint(color) })
    if (box.w === 0) return
    await this.#image(drawnText(span, box, size, hexOf(color, this.#colors)), box)
    const actual = this.#page.doc.context.obj({ ActualText: PDFHexString.fromText(span.text) }).toString()
    this.#page.pushOperators(PDFOperator.of(PDFOperatorNames.BeginMarkedContentSequence, [PDFName.of('Span'), actual]))
    const standIn = 'x'.repeat(Math.max(1, Math.round(box.w / font.widthOfTextAtSize('x', size))))
    this.#page.drawText(standIn, { ...look, opacity: 0 })
    this.#page.pushOperators(endMarkedContent())
  }

  #isStandard(span: Span): boolean {
    const known = new Set(this.#font(span).getCharacterSet())
    return Array.from(span.text).every((letter) => known.has(letter.codePointAt(0) ?? 0))
  }

  async #image(png: string, box: Box): Promise<void> {
    const image = this.#kept.images.get(png) ?? (await this.#page.doc.embedPng(png))
    // Embedding at once frees the decoded pixels.
    await image.embed()
    this.#kept.images.set(png, image)
    this.#page.drawImage(image, placeOf(box))
  }

  #font({ bold, italic, code }: Span): PDFFont {
    const name = StandardFonts[`${code ? 'Courier' : 'Helvetica'}${bold ? 'Bold' : ''}${italic ? 'Oblique' : ''}`]
    return getOrInsert(this.#kept.fonts, name, () => this.#page.doc.embedStandardFont(name))
  }

  #paint(color: Color) {
    const part = (at: number) => Number.parseInt(hexOf(color, this.#colors).slice(at, at + 2), 16) / 255
    return rgb(part(1), part(3), part(5))
  }
}

/** `drawText` does not kern, though `widthOfTextAtSize` does. */
const unkernedWidth = (font: PDFFont, text: string, size: number): number =>
  Array.from(text).reduce((sum, letter) => sum + font.widthOfTextAtSize(letter, size), 0)

const hex = (byte: number): string => byte.toString(16).padStart(2, '0')

const placeOf = ({ x, y, w, h }: Box) => ({
  x: x * POINT,
  y: (SLIDE.height - y - h) * POINT,
  width: w * POINT,
  height: h * POINT,
})

function drawnText(span: Span, { w, h }: Box, size: number, color: string): string {
  const canvas = Object.assign(document.createElement('canvas'), {
    width: Math.ceil(w * SHARP),
    height: Math.ceil(h * SHARP),
  })
  const pen = canvas.getContext('2d') as CanvasRenderingContext2D
  Object.assign(pen, { font: fontOf(span, size * SHARP), fillStyle: color })
  pen.fillText(span.text, 0, size * BASELINE * SHARP)
  return canvas.toDataURL()
}
