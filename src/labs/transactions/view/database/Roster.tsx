import { Appear, Label, Move, Person, Presence, type Size } from '../../../../ui/index.ts'
import type { DatabaseView, RowView, VersionView } from '../../view-model/view-types.ts'
import { Padlock, paint } from '../marks.tsx'
import { refusedLockOf } from './entries.ts'
import { hueOf, toneOf } from './room-layout.ts'

/** One doctor's magnet on a roster. */
export interface Duty {
  name: string
  version: VersionView | undefined
  /** The database has thrown away the move to the other column. */
  isRefused?: boolean
  /** The other doctor has failed to lock this row. */
  isLockRefused?: boolean
  isStale?: boolean
  lockedBy?: string | undefined
}

const committedOf = ({ versions }: RowView) => versions.findLast(({ committed }) => committed)

export const onCall = ({ rows }: DatabaseView): RowView[] => rows.filter((row) => committedOf(row)?.value === 'true')

/** Whether the rows are still the two doctors, each on or off call. */
export const isWard = ({ doctors, rows, ring }: DatabaseView): boolean =>
  doctors !== null &&
  rows.map(({ id }) => id).join() === doctors.join() &&
  rows.every(({ versions }) => versions.every(({ value }) => value === 'true' || value === 'false')) &&
  ring.nodes.every(({ session }) => session === 'T1' || session === 'T2')

/** The committed roster. */
export function dutiesOf(database: DatabaseView): Duty[] {
  const { rows, ring, sessions } = database
  const lock = refusedLockOf(database)
  const isBlocked = sessions.some(({ waitsFor }) => waitsFor.length > 0)
  return rows.map((row, i) => ({
    name: row.id,
    version: committedOf(row),
    isLockRefused: lock?.doctor === row.id,
    isRefused:
      lock === undefined &&
      ring.prevented !== null &&
      ring.nodes.some(({ session, state }) => state === 'aborted' && session === `T${i + 1}`),
    lockedBy: isBlocked ? row.locks[0]?.by : undefined,
  }))
}

interface RosterProps extends Size {
  duties: readonly Duty[]
  font: number
  small: number
  /** Marks an empty column of doctors on call. */
  warns?: boolean
}

/** Two columns, “On call” and “Off”, with a magnet for each doctor. */
export function Roster({ duties, width, height, font, small, warns = false }: RosterProps) {
  const head = Math.max(small, font * 0.84) * 1.65
  const pitch = (height - head - font * 0.2) / 2
  const tag = { width: width / 2 - font * 1.1, height: pitch * 0.78, font, small }
  const isEmpty = warns && duties.every(({ version }) => version?.value !== 'true')
  const tone = isEmpty ? 'bad' : 'green'
  const heading = { y: head * 0.51, size: head / 1.65, weight: 680 }
  const zero = { y: head + pitch - font * 0.18, size: font * 2.8, weight: 700, color: paint('bad') }
  const column = (isOn: boolean) => width * (isOn ? 0.25 : 0.75)
  return (
    <>
      <rect className="tx-fades" width={width / 2} height={height} rx={font * 0.3} fill={paint(`${tone}-soft`)} />
      <Label text="On call" x={column(true)} {...heading} color={paint(tone)} />
      <Label text="Off" x={column(false)} {...heading} color={paint('dim')} />
      {isEmpty && <Label text="0" x={column(true)} {...zero} />}
      {duties.map((duty, i) => (
        <g key={duty.name} transform={`translate(0 ${head + (i + 0.5) * pitch})`}>
          <Row duty={duty} tag={{ ...tag, name: duty.name, session: `T${i + 1}` }} column={column} />
        </g>
      ))}
    </>
  )
}

interface Tag extends Size, Pick<RosterProps, 'font' | 'small'> {
  name: string
  session: string
}

/** The free column has a remark on the magnet. */
function Row({ duty, tag, column }: { duty: Duty; tag: Tag; column(isOn: boolean): number }) {
  const { version, isRefused, isLockRefused, isStale, lockedBy } = duty
  if (version === undefined) return null
  const { width, height, font, small } = tag
  const isOn = version.value === 'true'
  const point = (text: string) => (isOn ? `← ${text}` : `${text} →`)
  const size = isRefused ? font : Math.max(small, font * 0.84)
  const stale = height < 2 * size ? [point('old')] : [point('out of'), 'date']
  const remark = isStale ? stale : version.committed ? [] : [point(width > 70 ? 'private' : 'new')]
  const look = version.committed ? { weight: 680, color: paint('bad') } : { color: paint('dim') }
  const lines = isLockRefused ? [point('lock refused')] : isRefused ? ['✕ refused'] : remark
  return (
    <>
      <Move x={column(isOn)} y={0}>
        <Magnet {...tag} isPrivate={!version.committed} isStale={isStale === true} />
        {lockedBy !== undefined && <Padlock tone={toneOf(lockedBy)} x={width / 2} y={-height / 4} scale={font / 56} />}
      </Move>
      <Presence>
        {lines.length > 0 && (
          <Appear key={lines.join()} x={column(!isOn)} y={0}>
            <Label text={lines.join('\n')} lines={2} size={size} {...look} />
          </Appear>
        )}
      </Presence>
    </>
  )
}

function Magnet({
  name,
  session,
  width,
  height,
  font,
  isPrivate,
  isStale,
}: Tag & { isPrivate: boolean; isStale: boolean }) {
  const tone = toneOf(session)
  const box = { x: -width / 2, y: -height / 2, width, height, rx: Math.min(7, height / 5) }
  const paper = isPrivate ? { fill: paint(`${tone}-soft`), stroke: paint(tone) } : { fill: paint(tone) }
  const circled = { rx: width * 0.58, ry: height * 0.62, transform: 'rotate(-5)' }
  const face = width > 140 ? height * 0.39 : 0
  return (
    <>
      {!isPrivate && <rect {...box} y={box.y + height * 0.07} opacity={0.2} />}
      <rect {...box} {...paper} className="tx-fades" strokeWidth={2} strokeDasharray="6 5" />
      {face > 0 && <Portrait session={session} x={height / 2 - width / 2} r={face} />}
      <Label text={name} x={face} size={font} weight={700} color={paint(isPrivate ? tone : 'on-strong')} />
      {isStale && <ellipse {...circled} fill="none" stroke={paint('bad')} strokeWidth={2.5} />}
    </>
  )
}

/** It has its session's colour, not that of the cast. */
function Portrait({ session, x, r }: { session: string; x: number; r: number }) {
  return (
    <g transform={`translate(${x} 0) scale(${r / 34})`}>
      <clipPath id={`tx-portrait-${session}`}>
        <circle r={34} />
      </clipPath>
      <circle r={34} fill="#fffaf0" />
      <g clipPath={`url(#tx-portrait-${session})`}>
        <Person y={110} hue={hueOf(session)} who={session} />
      </g>
    </g>
  )
}
