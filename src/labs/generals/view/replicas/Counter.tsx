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

/** The box office: a striped awning over a window for each replica. */
export const Windows = memoByValue(function Windows({ office }: { office: Office }) {
  const { ids, left, step, size, counterY, narrow } = office
  const length = step * ids.length
  const [top, drop] = narrow ? [counterY - size * 1.7, 16] : [counterY > 280 ? 26 : 2, counterY > 280 ? 20 : 12]
  const stripes = narrow ? 13 : 33
  const [x, stripe] = narrow ? [left - 4, (length + 8) / stripes] : [left - 10, (length + 20) / stripes]
  return (
    <g aria-hidden="true">
      <rect x={left} y={top + 4} width={length} height={counterY - top} style={{ fill: WOOD(30) }} />
      {ids.map((id) => (
        <rect
          key={id}
          {...{ x: columnX(office, id) - step * 0.48, y: top + 4, width: step * 0.96, height: counterY - top }}
          style={{ fill: WOOD(8) }}
        />
      ))}
      {range(stripes).map((i) => (
        <path
          key={i}
          d={`M${x + i * stripe} ${top}v${drop}a${stripe / 2} ${drop * 0.55} 0 0 0 ${stripe} 0V${top}z`}
          style={{ fill: tint('violet', i % 2 === 0 ? 72 : 20) }}
        />
      ))}
    </g>
  )
})

export const Counter = memoByValue(function Counter({ office }: { office: Office }) {
  const { ids, left, step, counterY, counterHeight, narrow } = office
  const [length, lip] = [step * ids.length, narrow ? 4 : 10]
  return (
    <g aria-hidden="true">
      <rect x={left} y={counterY} width={length} height={counterHeight} rx={8} style={{ fill: WOOD(30) }} />
      <rect
        {...{ x: left - lip, y: counterY - 1, width: length + 2 * lip, height: counterHeight * 0.22 }}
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
  const job = role === 'primary' ? 'head clerk' : role === 'backup' ? 'clerk' : null
  const word = job === null ? role : `${traitor === null ? 'honest' : 'lying'} ${job}`
  const said = step > 160 ? word : step > 84 ? word.replace(/^(honest|lying|wants) | clerk$/g, '') : ''
  return (
    <>
      <Server id={id} label={label} status={status} data={{ 'data-role': role }}>
        <g opacity={status === 'down' ? 0.25 : 1}>
          {/* The figure sits: the view box ends at its waist. */}
          <svg x={-size * 0.55} y={-size * 0.62} width={size * 1.1} height={size * 1.12} viewBox="-55 -152 110 112">
            <Person hue={7} hair={[2, 3, 4, 5, 0, 1][ids.indexOf(id) % 6] ?? 0} mood={mood} facing="right">
              {traitor !== null && <Mask x={2} y={-111} size={1.45} />}
            </Person>
          </svg>
        </g>
        {role === 'primary' && <Crown y={-size * 0.47} size={size / 150} color="#e0a526" />}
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
  /** The last three numbers up to the one in focus. The digest is null if this replica has not. */
  lines: readonly { number: number; digest: string | null }[]
  /** The number at which this replica differs from another loyal one. */
  split: number | null
  /** The number in focus, which is the only one shown if there is no room for a book. */
  line: number
}

/** The end of a replica's log. */
export const Book = memoByValue(function Book(props: BookProps) {
  const { office, id, lines, split, line } = props
  const written = lines.flatMap(({ number, digest }) => (digest === null ? [] : [{ number, digest }]))
  const label = `${id} has executed ${written.map(({ digest }) => short(digest)).join(', ') || 'nothing'}`
  const last = written.find(({ number }) => number === line)
  if (office.hasBooks) return <Page {...props} label={label} />
  const { x, y } = cellAt(office, id, 3)
  return (
    <g role="img" aria-label={label} transform={`translate(${x} ${y})`}>
      {last !== undefined && <Line {...chipSize(office)} digest={last.digest} isSplit={last.number === split} />}
    </g>
  )
})

function Page({ office, id, lines, split, label }: BookProps & { label: string }) {
  const { step, size, counterY } = office
  const [width, height] = [Math.min(140, step * 0.45), Math.max(84, size * 0.95)]
  const head = height > 120 ? 34 : 22
  const pitch = (height - head - 8) / 3
  const x = columnX(office, id) + step * 0.23 - width / 2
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
                <text className="note end" x={15 - width / 2} y={5}>
                  {number % 100}
                </text>
                <Line width={width - 42} height={pitch - 5} digest={digest} isSplit={number === split} />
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
