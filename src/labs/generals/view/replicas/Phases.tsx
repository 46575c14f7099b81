import { hueColor, hueInk, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Move } from '../../../../ui/motion/Move.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import { requestHue, short, wordsOf } from '../../narration/labels.ts'
import { Arrow } from '../Scenery.tsx'
import { cellAt, columnX, type Office, proposalRoute, valueOf } from './plan.ts'
import type { Progress } from './progress.ts'

/** The heading of each row that has been reached, and without room for sheets a band behind the last. */
export const Headings = memoByValue(function Headings(props: {
  office: Office
  phase: number
  quorum: number
  number: number
}) {
  const { office, phase, quorum, number } = props
  const { rows, width, narrow, left, hasBooks } = office
  const isLarge = left > 230 && (rows[0]?.height ?? 0) > 56
  const headings = [
    ['1. Announce', `line ${number} (pre-prepare)`],
    ['2. Compare', `${quorum} must match (prepare)`],
    ['3. Confirm', `${quorum} must be ready (commit)`],
    ['Book', `line ${number}`],
  ].slice(0, phase === 2 && !hasBooks ? 4 : phase + 1)
  const [band, margin] = [rows[phase], narrow ? 2 : 24]
  return (
    <g aria-hidden="true">
      {band !== undefined && !hasBooks && (
        <Move x={margin} y={band.top}>
          <rect className="generals-phase" width={width - 2 * margin} height={band.height} rx={14} />
        </Move>
      )}
      {headings.map(([title, note], i) => {
        const { top = 0, height = 0 } = rows[i] ?? {}
        const [x, y] = narrow ? [10, top + 17] : [margin + 8, top + height / 2 - 3]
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

/** A sheet of paper below each replica, long enough for the rows that have been reached. */
export const Sheets = memoByValue(function Sheets({ office, phase }: { office: Office; phase: number }) {
  const { ids, step, rows, counterY, hasBooks } = office
  const row = rows[phase]
  if (!hasBooks || row === undefined) return null
  const width = step - Math.min(20, step * 0.05)
  return ids.map((id) => (
    <Card
      key={id}
      x={columnX(office, id) - width / 2}
      y={counterY + 10}
      width={width}
      height={row.top + row.height - counterY - 12}
      rx={12}
    />
  ))
})

/** An arrow for each pre-prepare that has arrived. */
export const Proposals = memoByValue(function Proposals(props: {
  office: Office
  from: string
  to: readonly Pick<Progress, 'id' | 'told'>[]
}) {
  const { office, from, to } = props
  return (
    <g strokeWidth={3} aria-hidden="true">
      {to.map(
        ({ id, told }) =>
          id !== from &&
          told !== '' && <Arrow key={id} route={proposalRoute(office, from, id)} color={hueColor(requestHue(told))} />,
      )}
    </g>
  )
})

interface CellProps {
  office: Office
  of: Progress
  quorum: number
}

/** What a traitor does in each row. What it counts does not matter. */
const LIARS = ['tells two stories', 'lies to suit each clerk', 'says “ready” to all']

/** One replica's column: what it was told, the prepares that it holds, and the commits or the copies that it fetched. */
export const Column = memoByValue(function Column(
  props: CellProps & { phase: number; isTwoFaced: boolean; isSplit: boolean },
) {
  const { office, of, phase } = props
  const { id, told, matching, ready, isLoyal } = of
  return (
    <g
      role="img"
      aria-label={`${id} was told ${short(told) || 'nothing'}, and has ${matching} matching prepares and ${ready.length} commits`}
    >
      <Presence>
        {[Told, Heard, Ready].map(
          (Cell, row) =>
            told !== '' &&
            row <= phase && (
              // The three phases.
              // oxlint-disable-next-line react/no-array-index-key
              <Appear key={row} {...cellAt(office, id, row)}>
                {isLoyal || (row === 0 && !props.isTwoFaced) ? (
                  <g
                    className="generals-row"
                    opacity={row === 1 && phase === 2 && matching >= props.quorum && !props.isSplit ? 0.6 : 1}
                  >
                    <Cell {...props} />
                  </g>
                ) : (
                  <Note office={office} text={office.hasBooks ? (LIARS[row] ?? '') : '–'} />
                )}
              </Appear>
            ),
        )}
      </Presence>
    </g>
  )
})

const fontOf = ({ step }: Office): number => (step > 220 ? 17 : 14)

function Note({ office, text }: { office: Office; text: string }) {
  return (
    <text className="note mid" y={6} style={{ fontSize: fontOf(office) }}>
      {text}
    </text>
  )
}

/** The size of a chip that fills a replica's place in a row. */
export const chipSize = ({ step, rows, narrow }: Office) => ({
  width: Math.min(120, step * 0.66 + (step < 140 ? step * 0.26 : 0)),
  height: narrow ? 26 : Math.min(40, (rows[0]?.height ?? 0) - 12),
})

function Told({ office, of: { told, isFooled, isLoyal } }: CellProps) {
  const size = chipSize(office)
  return (
    <>
      <Chip {...size} digest={told} />
      {isFooled && isLoyal && office.step > 215 && (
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

/** A slip for each prepare. */
function Heard({ office, of: { heard, matching, told }, quorum }: CellProps) {
  const isEnough = matching >= quorum
  if (!office.hasBooks) return <Count office={office} count={matching} word="match" isEnough={isEnough} digest={told} />
  const count = `${matching} ${matching === 1 ? 'says' : 'say'} ${valueOf(short(told))}`
  const verdict = isEnough ? `✓ ${count}: ready` : heard.length > matching ? `✕ only ${count}` : count
  return <Slips office={office} slips={heard} verdict={verdict} />
}

/** The senders of its commits. A replica that has fetched the request names the senders of the copies instead. */
function Ready({ office, of: { ready, told, copies, executed }, quorum }: CellProps) {
  const isCopied = executed !== null && copies.length > 0
  const senders = isCopied ? copies.map(({ from }) => from) : ready
  if (senders.length === 0) return <Note office={office} text={office.step > 60 ? 'not ready' : '–'} />
  if (!office.hasBooks)
    return isCopied ? (
      <Note office={office} text={office.step > 60 ? 'copied' : '✓'} />
    ) : (
      <Count office={office} count={ready.length} word="ready" isEnough={ready.length >= quorum} digest={told} />
    )
  const who = senders.length > 4 ? senders.length : senders.join(', ')
  const fontSize = fontOf(office)
  return (
    <>
      <text className="mid" y={-fontSize * 0.55} style={{ fontSize }}>
        {isCopied ? `copies from ${who}` : `${who} ${senders.length === 1 ? 'is' : 'are'} ready`}
      </text>
      {executed !== null && (
        <text className="name mid" y={fontSize * 1.05} style={{ fontSize: fontSize * 1.2 }}>
          ✓ writes “{valueOf(short(executed))}”
        </text>
      )}
    </>
  )
}

/** Without room for the slips, only the verdict is shown. */
function Slips({ office, slips, verdict }: { office: Office; slips: Progress['heard']; verdict: string }) {
  const { step, ids, rows } = office
  const pitch = Math.min(60, (step - 28) / ids.length)
  const isTall = (rows[1]?.height ?? 0) > 66
  const size = { width: pitch - 6, height: isTall ? Math.min(50, (rows[1]?.height ?? 0) - 34) : 24 }
  const hasSlips = pitch >= 34
  return (
    <>
      {hasSlips &&
        slips.map((slip, i) => (
          <g key={slip.from} transform={`translate(${(i - (slips.length - 1) / 2) * pitch} ${isTall ? -15 : -9})`}>
            <Slip {...size} {...slip} />
          </g>
        ))}
      <text className="title mid" y={hasSlips ? size.height / 2 + 7 : 6} style={{ fontSize: fontOf(office) }}>
        {verdict}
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

interface ChipProps {
  width: number
  height: number
  digest: string
}

/** A prepare: who sent it, and the value that it was told. */
export function Slip({ width, height, digest, from }: ChipProps & { from: string }) {
  const hasName = height > 36
  return (
    <>
      <rect
        {...{ x: -width / 2, y: -height / 2, width, height, rx: 7 }}
        style={{ fill: `color-mix(in srgb, ${hueColor(requestHue(digest))} 24%, var(--panel))` }}
      />
      {hasName && (
        <text className="mid" y={-height * 0.12} style={{ fontSize: 14 }}>
          {from}:
        </text>
      )}
      <text
        className="title mid"
        y={hasName ? height * 0.3 : 5}
        style={{ fontSize: height > 44 && width > 48 ? 18 : 14 }}
      >
        {valueOf(short(digest)).slice(0, Math.floor(width / 9))}
      </text>
    </>
  )
}

/** A request, or only its value if the whole does not fit. */
export function Chip({ width, height, digest }: ChipProps) {
  const [hue, text] = [requestHue(digest), wordsOf(digest)]
  const fontSize = height > 34 && width > 120 ? 19 : height > 26 && width > 90 ? 17 : 14
  return (
    <>
      <rect {...{ x: -width / 2, y: -height / 2, width, height, rx: height / 4 }} style={{ fill: hueColor(hue) }} />
      <text className="title mid" y={fontSize * 0.36} style={{ fontSize, fill: hueInk(hue) }}>
        {textWidth(text, fontSize) < width ? text : valueOf(text).slice(0, Math.floor(width / 8.5))}
      </text>
    </>
  )
}
