import { range } from 'd3'
import { hueColor, hueInk, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Move } from '../../../../ui/motion/Move.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { pathOf, textWidth } from '../../../../ui/stage/scene/plan.ts'
import { requestHue, short } from '../../narration/labels.ts'
import { cellAt, type Office, proposalRoute, valueOf } from './plan.ts'
import type { Progress } from './progress.ts'

/** The heading of each row that has been reached, and a band behind the last. */
export const Headings = memoByValue(function Headings(props: { office: Office; phase: number; quorum: number }) {
  const { office, phase, quorum } = props
  const { rows, width, narrow, left, hasBooks } = office
  const isLarge = left > 230 && (rows[0]?.height ?? 0) > 56
  const headings = [
    ['1. Propose', 'pre-prepare'],
    ['2. Compare', `prepare: ${quorum} must match`],
    ['3. Confirm', `commit: ${quorum} must be ready`],
    ['Book', 'last line written'],
  ].slice(0, phase === 2 && !hasBooks ? 4 : phase + 1)
  const [band, margin] = [rows[phase], narrow ? 2 : 24]
  return (
    <g aria-hidden="true">
      {band !== undefined && (
        <Move x={margin} y={band.top}>
          <rect className="generals-phase" width={width - 2 * margin} height={band.height} rx={14} />
        </Move>
      )}
      {headings.map(([title, note], i) => {
        const { top = 0, height = 0 } = rows[i] ?? {}
        const [x, y] = narrow ? [10, top + 17] : [margin + 14, top + height / 2 - 3]
        return (
          <g key={title}>
            <text className="name" x={x} y={y} style={{ fontSize: narrow ? 14 : isLarge ? 21 : 16 }}>
              {title}
            </text>
            <text
              className={narrow ? 'note end' : 'note'}
              x={narrow ? width - 10 : x}
              y={narrow ? y : y + (isLarge ? 22 : 17)}
              style={{ fontSize: isLarge ? 16 : 14 }}
            >
              {note}
            </text>
          </g>
        )
      })}
    </g>
  )
})

/** An arrow for each pre-prepare that has arrived. */
export const Proposals = memoByValue(function Proposals(props: {
  office: Office
  from: string
  to: readonly Pick<Progress, 'id' | 'told'>[]
}) {
  const { office, from, to } = props
  return to.map(({ id, told }) => {
    if (id === from || told === '') return null
    const route = proposalRoute(office, from, id)
    const [tip, before] = [route(1), route(0.95)]
    const angle = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI
    return (
      <g key={id} className="generals-line" strokeWidth={3} style={{ stroke: hueColor(requestHue(told)) }}>
        <path d={pathOf(route, 0, 1, 40)} />
        <path d="M-9 -7 0 0 -9 7" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
      </g>
    )
  })
})

interface CellProps {
  office: Office
  of: Progress
  quorum: number
}

/** One replica's column: what it was told, the prepares that it holds, and the commits. */
export const Column = memoByValue(function Column(props: CellProps & { phase: number }) {
  const { office, of, phase, quorum } = props
  const { id, told, matching, ready, executed } = of
  const isStuck = phase === 2 && matching < quorum && office.hasBooks
  return (
    <g
      role="img"
      aria-label={`${id} was told ${short(told) || 'nothing'}, and has ${matching} matching prepares and ${ready} commits`}
    >
      <Presence>
        {told !== '' && (
          <Appear key="told" {...cellAt(office, id, 0)}>
            <Told {...props} />
          </Appear>
        )}
        {told !== '' && phase >= 1 && (
          <Appear key="heard" {...cellAt(office, id, 1)}>
            <Heard {...props} isPast={phase > 1 && matching >= quorum} />
          </Appear>
        )}
        {ready > 0 && phase >= 2 && (
          <Appear key="ready" {...cellAt(office, id, 2)}>
            <Ready {...props} />
          </Appear>
        )}
        {told !== '' && isStuck && (
          <Appear key="stuck" {...cellAt(office, id, 2)}>
            <text className="title mid" y={6} style={{ fill: 'var(--dim)', fontSize: office.step > 220 ? 17 : 14 }}>
              {executed === null ? 'not ready: waits' : 'copied from the others'}
            </text>
          </Appear>
        )}
      </Presence>
    </g>
  )
})

/** The size of a chip that fills a replica's place in a row. */
export const chipSize = ({ step, rows, narrow }: Office) => ({
  width: Math.min(140, step * 0.66 + (step < 140 ? step * 0.26 : 0)),
  height: narrow ? 26 : Math.min(40, (rows[0]?.height ?? 0) - 12),
})

function Told({ office, of: { told, isFooled, isLoyal } }: CellProps) {
  const size = chipSize(office)
  return (
    <>
      <Chip {...size} digest={told} />
      {isFooled && isLoyal && office.step > 195 && (
        <text
          className="title"
          x={size.width / 2 + 8}
          y={6}
          style={{ fill: 'var(--bad)', fontSize: office.step > 240 ? 19 : 14 }}
        >
          a lie
        </text>
      )}
    </>
  )
}

/** A ballot for each prepare. Once the replica has gone on, or without room, only their count. */
function Heard({ office, of: { heard, matching, told }, quorum, isPast }: CellProps & { isPast: boolean }) {
  const { step, ids, rows, hasBooks } = office
  const pitch = Math.min(58, (step - 12) / ids.length)
  const isEnough = matching >= quorum
  if (!hasBooks) return <Count office={office} count={matching} word="match" isEnough={isEnough} digest={told} />
  const isOutvoted = !isEnough && heard.length > matching
  const verdict = isEnough ? `${matching} heard the same` : `${isOutvoted ? 'only ' : ''}${matching} match`
  const fontSize = step > 220 ? 17 : 14
  if (isPast || pitch < 34) {
    const x = -textWidth(verdict, fontSize) / 2
    return (
      <>
        {isEnough && <Tick x={x - 6} r={fontSize * 0.8} hue={requestHue(told)} />}
        <text className="title" x={x + fontSize} y={fontSize * 0.36} style={{ fontSize }}>
          {verdict}
        </text>
      </>
    )
  }
  const isTall = (rows[1]?.height ?? 0) > 66
  const size = { width: pitch - 5, height: isTall ? Math.min(48, (rows[1]?.height ?? 0) - 32) : 24 }
  return (
    <>
      {heard.map(({ from, digest }, i) => (
        <g key={from} transform={`translate(${(i - (heard.length - 1) / 2) * pitch} ${isTall ? -12 : -9})`}>
          <Ballot {...size} from={from} digest={digest} isOther={digest !== told} />
        </g>
      ))}
      <text className="title mid" y={size.height / 2 + (isTall ? 10 : 6)} style={{ fontSize }}>
        {verdict}
      </text>
    </>
  )
}

/** A tick for each commit. */
function Ready({ office, of: { ready, told }, quorum }: CellProps) {
  const { step, ids, rows, hasBooks } = office
  if (!hasBooks) return <Count office={office} count={ready} word="ready" isEnough={ready >= quorum} digest={told} />
  const pitch = Math.min(42, (step - 12) / ids.length, (rows[2]?.height ?? 0) * 0.46)
  return (
    <>
      <g transform={`translate(0 ${pitch > 30 ? -13 : -9})`}>
        {range(ready).map((i) => (
          <Tick key={i} x={(i - (ready - 1) / 2) * pitch} r={pitch * 0.42} hue={requestHue(told)} />
        ))}
      </g>
      <text className="title mid" y={pitch / 2 + 7} style={{ fontSize: step > 220 ? 17 : 14 }}>
        {ready} {ready === 1 ? 'is' : 'are'} ready
      </text>
    </>
  )
}

function Count(props: { office: Office; count: number; word: string; isEnough: boolean; digest: string }) {
  const { office, count, word, isEnough, digest } = props
  const { width, height } = chipSize(office)
  const hue = requestHue(digest)
  return (
    <>
      <rect
        {...{ x: -width / 2, y: -height / 2, width, height, rx: 8 }}
        strokeDasharray={isEnough ? undefined : '4 4'}
        style={{ fill: isEnough ? hueSoft(hue) : 'var(--panel)', stroke: hueColor(hue) }}
      />
      <text className="title mid" y={5} style={{ fontSize: 14 }}>
        {isEnough && width > 44 ? '✓ ' : ''}
        {count} {width > 82 ? word : ''}
      </text>
    </>
  )
}

export function Tick({ x, r, hue }: { x: number; r: number; hue: number | null }) {
  return (
    <g transform={`translate(${x} 0) scale(${r / 16})`}>
      <circle r={16} style={{ fill: hueColor(hue) }} />
      <path className="generals-tick" d="M-7 0l5 5 9 -10" style={{ stroke: hueInk(hue) }} />
    </g>
  )
}

interface ChipProps {
  width: number
  height: number
  digest: string
}

/** A prepare: who sent it, and the value that it vouches for. One for another request has a dashed outline. */
export function Ballot({ width, height, digest, from, isOther }: ChipProps & { from: string; isOther: boolean }) {
  const hue = requestHue(digest)
  const hasName = height > 36
  return (
    <>
      <rect
        {...{ x: -width / 2, y: -height / 2, width, height, rx: 8 }}
        strokeWidth={2}
        strokeDasharray={isOther ? '5 4' : undefined}
        style={{ fill: hueSoft(hue), stroke: hueColor(hue) }}
      />
      {hasName && (
        <text className="mid" y={-height * 0.1} style={{ fontSize: 14 }}>
          {from}:
        </text>
      )}
      <text className="title mid" y={hasName ? height * 0.34 : 5} style={{ fontSize: height > 44 ? 18 : 14 }}>
        {valueOf(short(digest)).slice(0, Math.floor(width / 9))}
      </text>
    </>
  )
}

/** A request, or only its value if the whole does not fit. */
export function Chip({ width, height, digest }: ChipProps) {
  const [hue, text] = [requestHue(digest), short(digest)]
  const fontSize = height > 34 && width > 120 ? 19 : height > 26 && width > 100 ? 16 : 14
  return (
    <>
      <rect {...{ x: -width / 2, y: -height / 2, width, height, rx: height / 4 }} style={{ fill: hueColor(hue) }} />
      <text className="title mid" y={fontSize * 0.36} style={{ fontSize, fill: hueInk(hue) }}>
        {textWidth(text, fontSize) < width ? text : valueOf(text).slice(0, Math.floor(width / 8.5))}
      </text>
    </>
  )
}
