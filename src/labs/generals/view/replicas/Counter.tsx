import { range } from 'd3'
import type { ProcessId } from '../../../../kernel/types.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Crown, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { short } from '../../narration/labels.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { Mask, tint } from '../Scenery.tsx'
import { Chip, chipSize } from './Phases.tsx'
import { cellAt, columnX, type Office } from './plan.ts'

const WOOD = (share: number) => `color-mix(in srgb, #b9803f ${share}%, var(--stage))`

/** The counter, with an arched booth for each replica. */
export const Counter = memoByValue(function Counter({ office }: { office: Office }) {
  const { ids, left, step, size, counterY, counterHeight, narrow } = office
  const [width, rise] = [step * 0.94, Math.min(step * 0.3, size * 0.42)]
  const length = step * ids.length
  return (
    <g aria-hidden="true">
      {ids.map((id) => (
        <path
          key={id}
          d={`M${columnX(office, id) - width / 2} ${counterY}v${rise - size * 1.32}a${width / 2} ${rise} 0 0 1 ${width} 0V${counterY}z`}
          strokeWidth={Math.min(6, step / 30)}
          style={{ fill: tint('gold-soft', 55), stroke: WOOD(34) }}
        />
      ))}
      <rect x={left} y={counterY} width={length} height={counterHeight} rx={8} style={{ fill: WOOD(24) }} />
      <rect
        x={left - (narrow ? 4 : 8)}
        y={counterY - 1}
        width={length + (narrow ? 8 : 16)}
        height={counterHeight * 0.22}
        rx={counterHeight * 0.11}
        style={{ fill: WOOD(75) }}
      />
    </g>
  )
})

interface ClerkProps extends Pick<PersonView, 'id' | 'status' | 'traitor'> {
  office: Office
  role: string
  label: string
  mood: 'calm' | 'happy' | 'worried'
}

/** A replica, with its name and role on the front of the counter. */
export const Clerk = memoByValue(function Clerk({ office, id, status, traitor, role, label, mood }: ClerkProps) {
  const { size, step, counterY, counterHeight, ids } = office
  const fontSize = step < 60 ? 13 : counterHeight > 40 && step > 200 ? 23 : 16
  const word = traitor === null ? role : role === 'primary' ? 'lying primary' : role === 'backup' ? 'liar' : role
  const said = step > 140 ? word : step > 84 ? word.replace(/^(lying|wants) /, '') : ''
  return (
    <>
      <Server id={id} label={label} status={status} data={{ 'data-role': role }}>
        <g opacity={status === 'down' ? 0.25 : 1}>
          <Person y={size / 2} size={size} hue={traitor === null ? 7 : null} hair={ids.indexOf(id) + 2} mood={mood}>
            <path d="M0 -76l-10 -5v11l20 -11v11z" style={{ fill: 'var(--panel)' }} />
            {traitor !== null && <Mask x={0} y={-109} size={1.75} />}
          </Person>
        </g>
        {role === 'primary' && <Crown y={-size * 0.46} size={size / 170} color="#e0a526" />}
        <StatusBadge status={status} x={size * 0.2} y={-size * 0.4} r={Math.min(13, size / 6)} />
      </Server>
      <text
        className="name mid"
        x={columnX(office, id)}
        y={counterY + counterHeight * 0.6 + fontSize * 0.36}
        style={{ fontSize }}
        aria-hidden="true"
      >
        {id}
        {said !== '' && (
          <tspan dx={fontSize / 3} style={{ fontSize: fontSize > 16 ? 17 : 14, fontWeight: 450 }}>
            {said}
          </tspan>
        )}
      </text>
    </>
  )
})

interface BookProps {
  office: Office
  id: ProcessId
  /** The last three numbers that anybody has executed. The digest is null if this replica has not. */
  lines: readonly { number: number; digest: string | null }[]
  /** The number at which this replica differs from another loyal one. */
  split: number | null
}

/** The end of a replica's log. */
export const Book = memoByValue(function Book({ office, id, lines, split }: BookProps) {
  const written = lines.flatMap(({ number, digest }) => (digest === null ? [] : [{ number, digest }]))
  const label = `${id} has executed ${written.map(({ digest }) => short(digest)).join(', ') || 'nothing'}`
  const last = written.at(-1)
  if (office.hasBooks) return <Page {...{ office, id, lines, split, label }} />
  const { x, y } = cellAt(office, id, 3)
  return (
    <g role="img" aria-label={label} transform={`translate(${x} ${y})`}>
      {last !== undefined && <Line {...chipSize(office)} digest={last.digest} isSplit={last.number === split} />}
    </g>
  )
})

function Page({ office, id, lines, split, label }: BookProps & { label: string }) {
  const { step, size, counterY } = office
  const [width, height] = [Math.min(156, step * 0.5), Math.max(84, size * 0.82)]
  const head = height > 120 ? 34 : 22
  const pitch = (height - head - 8) / 3
  const x = columnX(office, id) + step * 0.18 - width / 2
  return (
    <g role="img" aria-label={label} transform={`translate(${x} ${counterY - height - 1})`}>
      <rect width={width} height={height} rx={7} style={{ fill: tint('violet', 80) }} />
      <rect x={7} y={3} width={width - 10} height={height - 6} rx={4} style={{ fill: 'var(--panel)' }} />
      <path
        d={range(4)
          .map((i) => `M12 ${head + i * pitch}H${width - 8}`)
          .join('')}
        style={{ stroke: tint('violet', 22) }}
      />
      <text className="title mid" x={width / 2 + 2} y={head * 0.74} style={{ fontSize: head > 30 ? 16 : 14 }}>
        {width > 90 ? `${id}’s book` : 'book'}
      </text>
      <Presence>
        {lines.map(
          ({ number, digest }, i) =>
            digest !== null && (
              <Appear key={number} x={width / 2 + 10} y={head + (i + 0.5) * pitch}>
                <text className="note end" x={14 - width / 2} y={5}>
                  {number % 100}
                </text>
                <Line width={width - 38} height={pitch - 5} digest={digest} isSplit={number === split} />
              </Appear>
            ),
        )}
      </Presence>
    </g>
  )
}

function Line({ isSplit, ...chip }: { width: number; height: number; digest: string; isSplit: boolean }) {
  return (
    <>
      <Chip {...chip} />
      {isSplit && <StatusBadge status="down" x={chip.width / 2} y={-chip.height / 2} r={10} />}
    </>
  )
}
