import { arc, groups, range } from 'd3'
import { memo } from 'react'
import { type Failure, failuresIn, hasStarted } from '../../../../features/survey/failures.ts'
import type { Dot, Question } from '../../../../features/survey/survey.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { Spot } from './layout.ts'

const circle = (r: number) => `m${-r},0a${r},${r} 0 1 0 ${2 * r},0a${r},${r} 0 1 0 ${-2 * r},0`
const diamond = (r: number) => `m${-r},0l${r},${-r}l${r},${r}l${-r},${r}z`
const square = (r: number) => `m${-r},${-r}h${2 * r}v${2 * r}h${-2 * r}z`
const triangle = (r: number) => `m${-r},${-r}h${2 * r}l${-r},${2 * r}z`
const cross = (r: number) => `m${-r},${-r}l${2 * r},${2 * r}m0,${-2 * r}l${-2 * r},${2 * r}`

/** Each kind of run has a shape as well as a colour. A shape is a path from its centre, for dots this far apart. */
const SHAPES = {
  plain: (pitch: number) => circle(pitch * 0.44),
  cause: (pitch: number) => diamond(pitch * 0.52),
  missing: (pitch: number) => circle(pitch * 0.35),
  missingWithCause: (pitch: number) => diamond(pitch * 0.38),
  unstarted: (pitch: number) => square(pitch * 0.3),
  broken: (pitch: number) => cross(pitch * 0.32),
  failure: (pitch: number) => triangle(pitch * 0.44),
  unserved: (pitch: number) => triangle(pitch * 0.34),
  no: (pitch: number) => circle(pitch * 0.38),
  yes: (pitch: number) => square(pitch * 0.4),
}

type Kind = keyof typeof SHAPES

export function kindOf(dot: Dot, question: Question): Kind {
  const { answers } = question
  const { value, hasCause, failures = {} } = dot
  if (failures.broken) return 'broken'
  if (!hasStarted(dot)) return 'unstarted'
  if (value === null) return hasCause ? 'missingWithCause' : 'missing'
  if (answers && value > 0) return 'yes'
  const failed = failuresIn(question, [dot])
  if (failed.length > 0) return failed.some(({ of }) => of === 'runs') ? 'failure' : 'unserved'
  if (answers) return 'no'
  return hasCause ? 'cause' : 'plain'
}

/** A row's dots fall in this many handfuls. Each is one path per kind, so 1,000 runs cost no more elements than 20. */
const HANDFULS = 20

export const Dots = memo(function Dots(props: {
  spots: readonly Spot[]
  pitch: number
  question: Question
  runs: number
}) {
  const { spots, pitch, question, runs } = props
  const handfuls = groups(
    spots,
    ({ dot }) => Math.ceil((dot.seed * HANDFULS) / runs),
    ({ dot }) => kindOf(dot, question),
  )
  return (
    <g className="survey-dots" strokeWidth={pitch * 0.16}>
      {handfuls
        .toSorted(([a], [b]) => a - b)
        .map(([handful, kinds]) => (
          <g key={handful}>
            {kinds.map(([kind, some]) => {
              const shape = SHAPES[kind](pitch)
              return (
                <path
                  key={kind}
                  data-dot={kind}
                  d={some.map(({ x, y }) => `M${x.toFixed(1)},${y.toFixed(1)}${shape}`).join('')}
                />
              )
            })}
          </g>
        ))}
    </g>
  )
})

/** Names the rows, and explains the shapes that occur. */
export function Legend({ question, dots, compare }: { question: Question; compare: string; dots: readonly Dot[] }) {
  const { cause, missing, unstarted, answers } = question
  const failuresOf = (kind: Kind, of: Failure['of']) =>
    failuresIn(
      question,
      dots.filter((dot) => kindOf(dot, question) === kind),
    ).filter((one) => one.of === of)
  const failures = failuresOf('failure', 'runs')
  const words = {
    plain: 'one run',
    yes: answers?.[1],
    no: answers?.[0],
    cause,
    missingWithCause: `${cause}, ${missing}`,
    missing,
    unstarted,
    broken: 'broke a property',
    failure: failures.length > 1 ? 'with a failure' : failures[0]?.label,
    unserved: `${answers ? `${answers[0]}, but ` : ''}${failuresOf('unserved', 'requests')
      .map(({ label }) => label)
      .join(', ')}`,
  }
  const present = new Set(dots.map((dot) => kindOf(dot, question)))
  return (
    <p className="survey-legend">
      <b>{question.comparisons.find(({ id }) => id === compare)?.label}</b>
      {(Object.keys(words) as Kind[])
        .filter((kind) => present.has(kind))
        .map((kind) => (
          <span key={kind}>
            <svg viewBox="-7 -7 14 14" aria-hidden="true">
              <path data-dot={kind} strokeWidth={2} d={`M0,0${SHAPES[kind](13)}`} />
            </svg>
            {words[kind]}
          </span>
        ))}
      {question.costs.map(
        ({ id, label, isPart }) =>
          isPart && (
            <span key={id}>
              <svg viewBox="0 0 14 14" aria-hidden="true">
                <rect className="survey-part" y={3} width={14} height={8} rx={2} />
              </svg>
              {label}
            </span>
          ),
      )}
      {question.quorums &&
        ['write', 'read'].map((set) => (
          <span key={set}>
            <svg viewBox="0 0 14 14" aria-hidden="true">
              <rect data-set={set} x={1} y={1} width={12} height={12} rx={4} />
            </svg>
            {set} set
          </span>
        ))}
    </p>
  )
}

/** The write set from the left and the read set from the right, which is as far apart as they can be. */
export function Quorums({ n, w, r, says, mustOverlap }: ReturnType<NonNullable<Question['quorums']>>) {
  const label = mustOverlap ? 'The write set and the read set must overlap' : 'The read set can miss the write set'
  return (
    <div className="survey-quorums" data-sure={mustOverlap} role="img" aria-label={label} title={label}>
      <svg viewBox={`-1 0 ${n * 22 + 2} 32`} aria-hidden="true">
        <rect data-set="write" x={1} y={1} width={w * 22 - 2} height={25} rx={7} />
        <rect data-set="read" x={(n - r) * 22 + 1} y={6} width={r * 22 - 2} height={25} rx={7} />
        {range(n).map((i) => (
          <rect key={i} data-shared={i < w && i >= n - r} x={i * 22 + 6} y={11} width={10} height={10} rx={3} />
        ))}
      </svg>
      {says}
    </div>
  )
}

export function SmallRing({ arcs }: { arcs: readonly { end: number; hue: number }[] }) {
  const parts = arcs.map(({ end, hue }, i) => {
    const start = (arcs.at(i - 1)?.end ?? 0) - Number(i === 0)
    return {
      hue,
      path: arc()({ innerRadius: 20, outerRadius: 32, startAngle: start * 2 * Math.PI, endAngle: end * 2 * Math.PI }),
    }
  })
  return (
    <svg className="survey-ring" viewBox="-32 -32 64 64" aria-hidden="true">
      {groups(parts, ({ hue }) => hue).map(([hue, own]) => (
        <path key={hue} fill={hueColor(hue)} d={own.map(({ path }) => path).join('')} />
      ))}
    </svg>
  )
}
