import { memo } from 'react'
import { hueColor, hueSoft } from '../../../ui/hue.ts'
import { Appear } from '../../../ui/motion/Appear.tsx'
import { Server } from '../../../ui/stage/scene/Server.tsx'
import { Card, StatusBadge } from '../../../ui/stage/scene/shapes.tsx'
import { numberOf, processAt } from '../protocol/rules.ts'
import type { InstanceView, ListView } from '../view-model/view-types.ts'
import { lineY, type Sheet } from './layout.ts'

export const slotOf = (address: string): number => numberOf(processAt(address)) - 1
const isSame = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b)

/** An address in its instance's colour, centred on `y`. A `gone` one is struck through. */
export function Chip(props: { address: string; x: number; y: number; width: number; height: number; gone?: boolean }) {
  const { address, x, y, width, height, gone = false } = props
  const hue = address.startsWith('lb') ? null : slotOf(address) + 1
  const size = Math.max(14, Math.min(20, Math.floor(width / 7.4), Math.floor(height * 0.55)))
  const half = address.length * size * 0.31
  return (
    <g transform={`translate(${x} ${y})`} className="sd-chip" data-gone={gone || undefined}>
      <rect
        y={-height / 2}
        width={width}
        height={height}
        rx={9}
        fill={gone ? 'none' : hueSoft(hue)}
        stroke={hueColor(hue)}
      />
      <text className="mono mid" x={width / 2} y={size * 0.35} style={{ fontSize: size }}>
        {address}
      </text>
      {gone && <path d={`M${width / 2 - half} 0h${2 * half}`} />}
    </g>
  )
}

function standing({ list, status, silent }: ListView): { text: string; bad: boolean } {
  const stale = list.filter((one) => one.stale && !one.ejected).length
  if (status !== 'up') return { text: status === 'down' ? 'Crashed' : 'Paused', bad: true }
  if (list.length === 0) return { text: 'No address known', bad: true }
  if (stale > 0) return { text: `${stale} of ${list.length} ${stale > 1 ? 'are' : 'is'} stale`, bad: true }
  return { text: silent ? 'Registry silent' : 'None stale', bad: false }
}

export const describeList = (book: ListView): string =>
  `${book.id}, knows ${book.list.map(({ address }) => address).join(', ') || 'no address'}. ${standing(book).text}`

function Line({ entry, sheet, pad }: { entry: ListView['list'][number]; sheet: Sheet; pad: number }) {
  const [y, height, inner] = [lineY(sheet, slotOf(entry.address)), sheet.pitch * 0.8, sheet.width - 2 * pad]
  const width = Math.round(inner * 0.6)
  const step = (inner - width - 8) / 3
  const marks = entry.results.map((result, i) => ({ x: pad + width + 4 + step * (i + 0.5), ok: result === 'ok' }))
  return (
    <g data-address={entry.address} data-stale={entry.stale || undefined}>
      {entry.stale && <rect x={pad} y={y - height / 2} width={inner} height={height} rx={9} fill="var(--bad-soft)" />}
      <Chip address={entry.address} x={pad} y={y} width={width} height={height} gone={entry.ejected} />
      {marks.map(({ x, ok }) => (
        <path
          key={x}
          className="sd-result"
          data-ok={ok}
          transform={`translate(${x} ${y})`}
          d={ok ? 'M-6 0l4 4 8 -9' : 'M-5 -5 5 5M5 -5 -5 5'}
        />
      ))}
    </g>
  )
}

function Countdown({
  refresh: { seconds, share },
  x,
  y,
}: {
  refresh: NonNullable<ListView['refresh']>
  x: number
  y: number
}) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle r={13} fill="none" stroke="var(--dim)" strokeWidth={1.5} />
      <circle className="sd-pie" r={5.5} pathLength={1} strokeDasharray={`${share} 1`} transform="rotate(-90)" />
      <text className="note end" x={-19} y={5}>
        {seconds > 99 ? `${Math.ceil(seconds / 60)} min` : `${seconds} s`} left
      </text>
    </g>
  )
}

/** The address list of a caller or a load balancer. */
export const Book = memo(function Book({ book, sheet }: { book: ListView; sheet: Sheet }) {
  const { width, height, head, pitch } = sheet
  const [pad, isRoomy, isCaller] = [width > 280 ? 26 : width > 200 ? 16 : 10, head > 42, book.id.startsWith('c')]
  const { text, bad } = standing(book)
  const name = isCaller
    ? width > 240 || book.refresh === null
      ? `Caller ${book.id}`
      : book.id
    : `Load balancer ${book.id}`
  const slots = Array.from({ length: sheet.slots }, (_, slot) => lineY(sheet, slot))
  return (
    <Server id={book.id} status={book.status} label={describeList(book)}>
      <g transform={`translate(${-width / 2} ${-height / 2})`}>
        <Card x={0} y={0} width={width} height={height} />
        <text className={isRoomy ? 'name' : 'title'} x={pad} y={isRoomy ? 38 : 28}>
          {name}
        </text>
        {isRoomy && (
          <text className="note" x={pad} y={61}>
            {book.refresh === null
              ? 'address list'
              : `address list · ${book.lookups} ${book.lookups === 1 ? 'lookup' : 'lookups'}`}
          </text>
        )}
        {book.refresh !== null && <Countdown refresh={book.refresh} x={width - pad - 13} y={isRoomy ? 31 : 22} />}
        {slots.map((y) => (
          <rect
            key={y}
            className="sd-slot"
            x={pad}
            y={y - pitch * 0.4}
            width={Math.round((width - 2 * pad) * 0.6)}
            height={pitch * 0.8}
            rx={9}
          />
        ))}
        {book.list.map((entry) => (
          <Appear key={entry.address} x={0} y={0}>
            <Line entry={entry} sheet={sheet} pad={pad} />
          </Appear>
        ))}
        <text className={bad ? 'sd-bad' : 'note'} x={pad} y={height - (isRoomy ? 17 : 12)}>
          {text}
        </text>
        {isCaller && width > 215 && (
          <text className="note end" x={width - pad} y={height - (isRoomy ? 17 : 12)}>
            {book.failed} failed
          </text>
        )}
        <StatusBadge status={book.status} x={width - 4} y={4} />
      </g>
    </Server>
  )
}, isSame)

export const describeInstance = ({ id, address, says }: InstanceView): string => `${id} at ${address}, ${says}`

/** An instance as a rack of side `size`, with its address beside it, or below it if narrow. */
export const Rack = memo(function Rack({
  instance,
  size,
  narrow,
}: {
  instance: InstanceView
  size: number
  narrow: boolean
}) {
  const { id, address, running, says, status } = instance
  const [hue, unit, x] = [slotOf(address) + 1, size / 3, narrow ? -44 : size / 2 + 14]
  const isLarge = size > 100
  return (
    <Server id={id} status={status} label={describeInstance(instance)} data={{ 'data-running': running }}>
      {[-1, 0, 1].map((row) => (
        <g
          key={row}
          className="sd-rack"
          data-dead={!running || undefined}
          transform={`translate(0 ${row * unit})`}
          style={{ color: hueColor(hue) }}
        >
          <rect
            x={-size / 2}
            y={-unit / 2 + 1.5}
            width={size}
            height={unit - 3}
            rx={unit / 4}
            fill={running ? hueSoft(hue) : 'var(--panel)'}
          />
          <circle cx={-size * 0.32} r={size / 22} />
          {!narrow && <path d={`M${size * 0.05} 0h${size * 0.3}`} />}
        </g>
      ))}
      <text className={isLarge ? 'name' : 'title'} x={narrow ? 0 : x} y={narrow ? 5 : isLarge ? -34 : -23}>
        {isLarge ? `Instance ${id}` : id}
      </text>
      <Chip
        address={address}
        x={x}
        y={narrow ? 49 : 0}
        width={narrow ? 88 : isLarge ? 150 : 100}
        height={isLarge ? 40 : 26}
        gone={!running}
      />
      <text className={says === 'running' ? 'note' : 'sd-bad'} x={x} y={narrow ? 81 : isLarge ? 44 : 32}>
        {says}
      </text>
      <StatusBadge status={status} x={-size / 2} y={-size / 2} />
    </Server>
  )
}, isSame)
