import { type CSSProperties, useRef } from 'react'
import type { Part } from '../../../features/practice/kind.ts'
import type { Sketch } from '../../../features/practice/sketch.ts'
import type { PartMark } from '../../../practice/answer.ts'
import { describeFigure } from '../../../practice/picture/describe.ts'
import { drawFigure } from '../../../practice/picture/draw.ts'
import { arrow, type Box, type Shape, type Target, WIDE } from '../../../practice/picture/shapes.ts'
import type { Question } from '../../../practice/question.ts'
import { Icon } from '../../../ui/icons.tsx'
import { between, distance } from '../../../ui/stage/geometry.ts'
import { useSize } from '../../../ui/use-size.ts'
import { type Answering, chosenIn, inputOf, pick, verdictOf } from './answering.ts'
import { Backdrop } from './Backdrop.tsx'
import { FigureSvg } from './FigureSvg.tsx'
import { kindById } from './kinds.ts'

interface PictureProps {
  question: Question
  answering: Answering
  sketch: Sketch | undefined
  /** The part that a click answers, where a mark fits several. */
  active: Part | undefined
  onPicked(part: Part): void
}

const NARROWEST = 340
const MARGIN = 8

/** The picture, with a field in each blank and a button on each mark that answers a part. */
export function Picture({ question, answering, sketch, active, onPicked }: PictureProps) {
  const { parts, variant } = question
  const figure = sketch?.figure ?? question.figure
  const room = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const available = (size?.width ?? Infinity) - 2 * MARGIN
  const scenery = kindById(variant.kind)?.scenery
  const width = available > WIDE * 0.93 ? WIDE : Math.max(NARROWEST, available)
  const drawn = drawFigure(figure, width, sketch?.marks)
  const { height } = drawn
  const placeOf = (box: Box, top: number) => ({
    left: `${(100 * (box.x - box.width / 2)) / width}%`,
    top: `${(100 * (top + box.y - box.height / 2)) / height}%`,
    width: `${(100 * box.width) / width}%`,
    height: `${(100 * box.height) / height}%`,
  })
  const panels = drawn.panels.map((panel) => ({
    ...panel,
    shapes: [...panel.shapes, ...routeIn(panel.shapes, parts, answering)],
  }))
  const controls = drawn.panels.flatMap(({ top, shapes }) =>
    shapes.map((shape) => {
      if (shape.type !== 'blank' && shape.type !== 'target') return null
      const fitting = parts.filter((part) => (shape.type === 'blank' ? part.id === shape.part : fits(part, shape)))
      const part =
        fitting.find((one) => one === active) ?? fitting.find(({ id }) => !answering.responses[id]) ?? fitting.at(-1)
      if (part === undefined) return null
      return (
        <span key={`${shape.type} ${shape.width} ${shape.x} ${top + shape.y}`} style={placeOf(shape, top)}>
          {shape.type === 'target' && answering.marks ? (
            <Verdicts target={shape} marks={answering.marks} side={shape.x / width} />
          ) : shape.type === 'target' ? (
            <MarkButton {...{ part, answering, onPicked }} target={shape} />
          ) : (
            <>
              <input {...inputOf(part, answering)} />
              <Badge verdict={verdictOf(part, answering)} />
            </>
          )}
        </span>
      )
    }),
  )
  return (
    <div ref={room} className="practice-room" data-theme={scenery === 'night' ? scenery : undefined}>
      {scenery && size && <Backdrop {...size} scenery={scenery} />}
      <div
        className="practice-picture"
        data-marks-columns={answering.marks?.some(({ part }) => part.picks === 'index') || undefined}
        style={{ '--width': width, '--height': height } as CSSProperties}
      >
        <FigureSvg {...{ width, height, panels }} label={describeFigure(figure)} />
        {controls}
      </div>
    </div>
  )
}

/** Arrows along a list that the student picks in the picture, such as a lookup's route. */
function routeIn(shapes: readonly Shape[], parts: Question['parts'], answering: Answering): Shape[] {
  const part = parts.find(({ type, picks }) => type === 'list' && picks)
  if (part === undefined || answering.marks) return []
  const values = chosenIn(part, answering)
  const targets = shapes.filter((shape) => shape.type === 'target').filter((shape) => fits(part, shape))
  const stops = values.flatMap((value) => targets.find((one) => one.value === value) ?? [])
  return stops.flatMap((to, i) => {
    const from = stops[i - 1] ?? to
    const gap = 21 / distance(from, to)
    return gap < 0.4 ? arrow(between(from, to, gap), between(from, to, 1 - gap), 4) : []
  })
}

const fits = (part: Part, { group, value, row }: Target): boolean =>
  (row === undefined ? part.picks === group : part.type === 'choice' && part.id === row) &&
  ('options' in part ? part.options.includes(value) : /^\d+$/.test(value))

interface MarkButtonProps extends Pick<PictureProps, 'answering' | 'onPicked'> {
  part: Part
  target: Target
}

function MarkButton({ part, target: { group, value, row }, answering, onPicked }: MarkButtonProps) {
  return (
    <button
      type="button"
      aria-label={row ? `${row}: ${value}` : group === 'name' ? value : `${group} ${value}`}
      title={part.label}
      aria-pressed={chosenIn(part, answering).includes(value)}
      onClick={() => {
        pick(part, value, answering)
        onPicked(part)
      }}
    />
  )
}

/** What each part says of one mark of the picture. `side` is its place across the picture, from 0 to 1. */
function Verdicts({ target, marks, side }: { target: Target; marks: readonly PartMark[]; side: number }) {
  const fitting = marks.filter(({ part }) => part.picks === target.group || part.id === target.row)
  // Only columns have room for the labels of several parts.
  const shown = target.group === 'index' ? fitting : [fitting.find(({ score }) => score < 1) ?? fitting[0] ?? []].flat()
  const badges = shown.flatMap(({ part, given }, line) => {
    const isRight = part.right.map(String).includes(target.value)
    const isChosen = given.includes(target.value)
    if (!fits(part, target) || !(isRight || isChosen)) return []
    if (part.positions?.every((at) => at !== target.position)) return []
    const verdict = !isRight ? 'wrong' : isChosen ? 'right' : 'missed'
    return {
      id: part.id,
      verdict,
      word: shown.length > 1 || (fitting.length > 1 && isChosen) ? part.word : undefined,
      line,
    } as const
  })
  return (
    badges.length > 0 && (
      <span
        className="practice-verdicts"
        data-group={target.group}
        data-verdict={(badges.find(({ verdict }) => verdict !== 'wrong') ?? badges[0])?.verdict}
        style={{ '--side': side } as CSSProperties}
      >
        {badges.map(({ id, line, ...badge }) => (
          <Badge key={id} {...badge} line={line} />
        ))}
      </span>
    )
  )
}

interface BadgeProps {
  verdict: 'right' | 'wrong' | 'missed' | undefined
  word?: string | undefined
  /** Its place among the parts that share a mark. */
  line?: number
}

export function Badge({ verdict, word, line }: BadgeProps) {
  const label = word ? `${word}: ${verdict}` : verdict
  return (
    verdict && (
      <span
        className="practice-badge"
        data-verdict={verdict}
        data-worded={word !== undefined || verdict === 'missed' || undefined}
        role="img"
        aria-label={label}
        style={{ '--line-number': line } as CSSProperties}
      >
        {verdict !== 'missed' && <Icon name={verdict === 'right' ? 'check' : 'close'} />}
        {(word ?? verdict === 'missed') && <span>{verdict === 'missed' ? label : word}</span>}
      </span>
    )
  )
}
