import { escaped } from '../../base/formats/xml.ts'
import { rounded } from '../../base/space-time/plane.ts'
import type { Part, PartKey } from '../../features/practice/kind.ts'
import { promptOf, workedAnswer } from '../answer.ts'
import { describeFigure } from '../picture/describe.ts'
import { type Path, type Text, WIDE } from '../picture/shapes.ts'
import type { Question } from '../question.ts'
import type { Essay } from './bank.ts'
import { DROP, hexOf, printFigure } from './print-shapes.ts'

export const XML = '<?xml version="1.0" encoding="UTF-8"?>\n'

export const paragraph = (text: string): string => `<p>${escaped(text)}</p>`

const altOf = ({ figure }: Question): string => escaped(describeFigure(figure).replaceAll('\n', ' '))

/** A question as HTML. `fieldOf` gives what follows the label of a part. */
export function questionHtml(question: Question, picture: string, fieldOf: (part: Part & PartKey) => string): string {
  return [
    paragraph(question.text),
    `<p><img src="${picture}" alt="${altOf(question)}" width="${WIDE}" style="max-width: 100%"></p>`,
    paragraph(question.assumptions),
    ...question.parts.map(
      (part) => `<div style="margin: 1em 0"><strong>${escaped(promptOf(part))}</strong> ${fieldOf(part)}</div>`,
    ),
  ].join('\n')
}

/** A written question as HTML. `picture` is the address of its figure. */
export const essayHtml = ({ html, figure }: Essay, picture: string): string =>
  figure ? `${html}<p><img src="${picture}" alt="${escaped(figure.description)}" style="max-width: 100%"></p>` : html

/** The figure of a written question as a file. */
export function figureFile({ figure }: Essay): { name: string; base64: string } | null {
  const [, type, base64] = /^data:image\/(\w+);base64,(.*)/.exec(figure?.image ?? '') ?? []
  return base64 === undefined ? null : { name: `figure.${type}`, base64 }
}

export const answerHtml = (question: Question): string =>
  workedAnswer(question)
    .map(({ answer, reasons }) => `<p><strong>${escaped(answer)}</strong><br>${reasons.map(escaped).join('<br>')}</p>`)
    .join('\n')

/** The picture. Its boxes hold the answers or a question mark, because an empty one would look like a field. */
export function svgOf(question: Question, isSolved = false): string {
  const textOf = (id: string) => (isSolved && question.parts.find((part) => part.id === id)?.right.join()) || '?'
  const { height, panels } = printFigure(question.figure, textOf)
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDE}" height="${height}" viewBox="0 0 ${WIDE} ${height}" role="img" font-family="Helvetica, Arial, sans-serif" text-anchor="middle">`,
    `<title>${altOf(question)}</title><rect width="100%" height="100%" fill="#fff"/>`,
    ...panels.map(({ top, shapes }) => `<g transform="translate(0 ${top})">${shapes.map(elementOf).join('')}</g>`),
    '</svg>',
  ].join('\n')
}

function elementOf(shape: Path | Text): string {
  if (shape.type === 'text') {
    const { x, y, size, color, isBold, text } = shape
    return `<text x="${rounded(x)}" y="${rounded(y + DROP * size)}" font-size="${size}" fill="${hexOf(color)}"${isBold ? ' font-weight="bold"' : ''}>${escaped(text)}</text>`
  }
  const { d, fill, stroke, width = 1.5, isDashed } = shape
  const outline = stroke === undefined ? '' : ` stroke="${hexOf(stroke)}" stroke-width="${width}"`
  return `<path d="${d}" fill="${fill === undefined ? 'none' : hexOf(fill)}"${outline}${isDashed ? ' stroke-dasharray="6 4"' : ''}/>`
}
