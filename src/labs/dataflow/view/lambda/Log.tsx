import { plural } from '../../../../kit/index.ts'
import { type Box, fitText, inset, Label, memoByValue, Plate, type Point, useScene } from '../../../../ui/index.ts'
import type { LogLine } from '../../view-model/view-types.ts'
import { Robot } from '../parts/Cast.tsx'
import { Marked } from '../parts/Paper.tsx'
import { COLORS, type Drawn, stretchOf } from './layout.ts'

const RECOUNT = { fill: 'none', stroke: 'var(--blue)', strokeWidth: 3, dashed: true }

/** The whole log as one strip. A frame surrounds the lines that a running batch job reads. */
export function Log(drawn: Drawn) {
  const { view, layout } = drawn
  const { log, followed, job } = view
  const { narrow } = useScene().room
  const { x, y, width } = layout.log
  const unread = log.filter(({ layer }) => layer === 'unread').length
  const pitch = stretchOf(drawn, 0, 1).width
  const every = [1, 5, 10].find((step) => step * pitch > 23) ?? 20
  const title = `${narrow ? 'The log' : 'Append-only log'}: ${plural(log.length, 'line')}${unread > 0 ? `, ${unread} unread` : ''}`
  const heading = narrow ? { x: 78, y: 17 } : { x, y: y / 2 + 1, width: width - 390 }
  const keyName = { x: x + width - 266, y: heading.y, width: 116, size: 14 }
  const numbers = log.map(({ number }) => number).filter((number) => number % every === 0)
  const xOf = (number: number) =>
    Math.min(x + width - 11, x + (number - 1) * pitch + (pitch > WITH_WORD ? 14 : pitch / 2))
  return (
    <>
      <Robot view={view} id="l1" color="var(--gold)" />
      <Label text={title} {...heading} anchor="start" size={16} weight={640} />
      <Key x={narrow ? 84 : x + width - 250} y={narrow ? 38 : heading.y} />
      {!narrow && <Label text={[`Each “${followed.word}” is`, 'The word is']} {...keyName} anchor="end" />}
      <rect className="df-tray" {...inset(layout.log, -2)} rx={7} />
      {log.map((line, i) => (
        <Cell key={line.number} line={line} word={followed.word} box={stretchOf(drawn, i, i + 1)} />
      ))}
      {numbers.map((number) => (
        <Label key={number} text={`${number}`} x={xOf(number)} y={y + 12} size={14} weight={640} />
      ))}
      {job?.done === false && <Plate box={inset(stretchOf(drawn, 0, job.lines), -3)} {...RECOUNT} />}
    </>
  )
}

const Key = ({ x, y }: { x: number; y: number }) =>
  Object.entries({ counted: 'counted', missing: 'missed', extra: 'repeated' }).map(([is, text], i) => (
    <g key={is} data-legend transform={`translate(${x + 86 * i} ${y})`} style={{ color: 'var(--dim)' }}>
      <Token is={is} x={0} y={0} r={6} />
      <Label text={text} x={11} anchor="start" size={14} />
    </g>
  ))

/** A repeat is a second token on top of the first. */
function Token({ is, x, y, r }: Point & { is: string; r: number }) {
  const style = { strokeWidth: Math.min(2, r / 3) }
  return (is === 'extra' ? [y + r / 2, y - r / 2] : [y]).map((cy) => (
    <circle key={cy} className="df-token" data-is={is} cx={x} {...{ cy, r, style }} />
  ))
}

/** A line of this width has room for the followed word. */
const WITH_WORD = 52
/** A line of this width has room for its text. */
const WITH_TEXT = 108

const Cell = memoByValue(function Cell({ line, word, box }: { line: LogLine; word: string; box: Box }) {
  const { number, text, layer, count, truth, isOpen, isMissing } = line
  const { x, y, width, height } = box
  const is = isMissing ? 'missing' : count > truth ? 'extra' : count === truth ? 'counted' : 'coming'
  const spelling = text.split(/[^\p{L}\p{M}]+/u).find((one) => one.toLowerCase() === word) ?? '…'
  const wordings = [width > WITH_TEXT * 0.8 ? text : spelling, spelling, '']
  const { lines, size } = fitText(wordings, { width: width - 10, size: 16, lines: 2, font: 700 })
  const token =
    width > WITH_WORD
      ? { x: x + width - 14, y: y + 13, r: 7 }
      : { x: x + width / 2, y: y + height * 0.64, r: Math.min(11, width * 0.34) }
  const tag =
    is === 'extra' ? (count === 2 * truth ? 'twice' : 'repeated') : isMissing ? 'missed' : isOpen ? 'open' : layer
  const outline = { ...inset(box, Math.min(1.5, width / 16), 1), rx: Math.min(5, width / 5) }
  const tagColor = is === 'extra' || isMissing ? 'var(--notice)' : 'var(--dim)'
  const marked = { word, size, width, x: x + 6, color: isMissing ? 'var(--fault)' : COLORS[layer] }
  const yOf = (i: number) => y + 9 + height / 2 + 16 * (i - (lines.length - 1) / 2)
  return (
    <g data-line={number} style={{ color: COLORS[layer] }}>
      <title>{`${number}: ${text}`}</title>
      <rect className="df-line" data-open={isOpen || undefined} {...outline} strokeWidth={Math.min(1.5, width / 20)} />
      {truth > 0 && <Token is={is} {...token} />}
      {width > WITH_TEXT && <Label text={tag} x={x + 28} y={y + 12} anchor="start" size={14} color={tagColor} />}
      {width > WITH_WORD &&
        [...lines.entries()].map(([i, part]) => <Marked key={i} text={part} {...marked} y={yOf(i)} />)}
    </g>
  )
})
