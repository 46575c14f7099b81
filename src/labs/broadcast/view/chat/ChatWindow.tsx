import { castName, castOf } from '../../../../kit/index.ts'
import { type Box, Card, hueColor, hueSoft, Label, middleOf, Move, StagePart } from '../../../../ui/index.ts'
import { SEQUENCER } from '../../protocol/config.ts'
import { entryOf } from '../../protocol/delivery-rule.ts'
import type { ChatServer, Pending } from '../../view-model/view-types.ts'
import { awaitedText } from '../../narration/labels.ts'
import { Line, softTone, TONES, Vector, vectorWidth } from './Bubbles.tsx'
import { layOutWindow, TRAY_LINE, type WindowLayout } from './window-layout.ts'

export interface WindowOptions {
  font: number
  hasVectors: boolean
  hasValue: boolean
  hasAcks: boolean
  /** A server that has the same messages and another value. */
  unlike: string | null
}

const ROUND = 16

/** A band across the window, rounded where it meets the window's top or bottom. */
function band(width: number, top: number, bottom: number, height: number): string {
  const a = top <= 0 ? ROUND : 0
  const b = bottom >= height - 0.5 ? ROUND : 0
  const corner = (r: number, dx: number, dy: number) => `a${r},${r} 0 0 1 ${dx * r},${dy * r}`
  return `M0,${top + a}${corner(a, 1, -1)}H${width - a}${corner(a, 1, 1)}V${bottom - b}${corner(b, -1, 1)}H${b}${corner(b, -1, -1)}z`
}

/** What a server has delivered, and below it what it has not. */
export function ChatWindow(props: WindowOptions & { server: ChatServer; box: Box }) {
  const { server, box, font, hasVectors, hasValue, hasAcks, unlike } = props
  const { id, status, vector, value, pending } = server
  const { width, height } = box
  const layout = layOutWindow(server, box, font, hasValue)
  const { pad, header, footer, rows, earlier } = layout
  const { hue } = castOf(id)
  const cell = font >= 20 ? 26 : width >= 170 ? 22 : 19
  const room = width - 2 * pad - vectorWidth(vector, cell) - 4
  const vectorCell = hasVectors && room >= 32 ? cell : 0
  const [first] = pending
  return (
    <g transform={`translate(${box.x} ${box.y})`} data-chat={id} role="group" aria-label={`${castName(id)}’s chat`}>
      <Card x={0} y={0} width={width} height={height} rx={ROUND} />
      <path d={band(width, 0, header, height)} style={{ fill: hueSoft(status === 'down' ? null : hue) }} />
      <Label
        text={[`${castName(id)}’s chat`, castName(id)]}
        x={pad}
        y={header / 2 + 1}
        anchor="start"
        size={font}
        weight={700}
        width={vectorCell > 0 ? room : width - 2 * pad}
      />
      {vectorCell > 0 && (
        <StagePart name="vectors">
          <Vector counts={vector} cell={cell} marked={awaitedEntry(first)} x={width - pad - 2} y={header / 2 + 1} />
        </StagePart>
      )}
      {first && <Tray server={server} first={first} layout={layout} box={box} cell={vectorCell} />}
      {footer > 0 && <Value value={value} box={box} height={footer} hue={hue} unlike={unlike} />}
      {earlier > 0 && (
        <Label
          text={`↑ ${earlier} earlier`}
          x={width / 2}
          y={header + 11}
          size={font >= 16 ? 16 : 13}
          color="var(--dim)"
        />
      )}
      {hasAcks && !first && <Receipts receipts={server.receipts} box={box} />}
      {rows.map(({ said, measures, y, isPending }) => (
        <Move key={said.key} x={pad} y={y}>
          <Line said={said} measures={measures} isPending={isPending} />
        </Move>
      ))}
      <rect
        width={width}
        height={height}
        rx={ROUND}
        fill="none"
        strokeWidth={3}
        style={{ stroke: hueColor(status === 'down' ? null : hue) }}
      />
    </g>
  )
}

/** In place of a chat, while the reader plays another server. */
export function CoveredWindow({ id, box, font }: { id: string; box: Box; font: number }) {
  const { hue } = castOf(id)
  return (
    <>
      <rect {...box} rx={ROUND} strokeWidth={3} style={{ fill: hueSoft(hue), stroke: hueColor(hue) }} />
      <Label
        text={`You cannot see\n${castName(id)}’s chat`}
        {...middleOf(box)}
        width={box.width - 12}
        size={font}
        lines={3}
        color="var(--dim)"
      />
    </>
  )
}

/** Who has acknowledged the server's own latest message. */
function Receipts({ receipts, box }: { receipts: ChatServer['receipts']; box: Box }) {
  const isWide = box.width >= 200
  return receipts
    .slice(0, 2)
    .map(({ id, isConfirmed }, i) => (
      <Label
        key={id}
        text={isConfirmed ? [`✓ ${id} has confirmed`, `✓ ${id}`] : [`… waiting for ${id}`, `… ${id}`]}
        x={isWide ? 16 : 8}
        y={box.height - (isWide ? 24 : 17) * (1.9 - i)}
        anchor="start"
        size={isWide ? 18 : 13}
        width={box.width - 24}
        weight={650}
        color={isConfirmed ? 'var(--ok)' : 'var(--dim)'}
      />
    ))
}

function Value(props: { value: number; box: Box; height: number; hue: number; unlike: string | null }) {
  const { value, box, height, hue, unlike } = props
  const tone = unlike === null ? null : 'allowed'
  return (
    <StagePart name="values">
      <path
        d={band(box.width, box.height - height, box.height, box.height)}
        style={{ fill: tone ? softTone(tone) : hueSoft(hue) }}
      />
      <Label
        text={`${value}`}
        x={box.width / 2}
        y={box.height - height / 2}
        size={0.66 * height}
        width={box.width - 12}
        weight={750}
        color={tone ? TONES[tone] : undefined}
        data={{ 'data-value': value }}
      />
      {tone && box.width >= 240 && value < 1000 && (
        <Label
          text={[`≠ ${castName(unlike ?? '')}`, '≠']}
          x={box.width - 12}
          y={box.height - height / 2}
          anchor="end"
          size={22}
          width={75}
          weight={700}
          color={TONES[tone]}
        />
      )}
    </StagePart>
  )
}

const awaitedEntry = (pending: Pending | undefined): number =>
  typeof pending?.awaits === 'string' ? entryOf(pending.awaits) : -1

function wordsOf(
  { id, pendingCount, vector }: ChatServer,
  first: Pending,
  hasVector: boolean,
): [title: string[], reason: string[]] {
  const count = pendingCount > 1 ? ` (${pendingCount})` : ''
  if (first.kind === 'missing')
    return [
      [`Never arrived${count}`, 'Missing'],
      ['no running server resends it', 'nobody resends it', 'not resent'],
    ]
  if (first.kind === 'unnumbered')
    return [
      [`Sent to ${SEQUENCER}${count}`, 'Sent'],
      ['waits for its number', 'no number'],
    ]
  const entry = awaitedEntry(first)
  const needed = first.vector[entry]
  const has = vector[entry]
  if (hasVector && needed !== undefined)
    return [
      [`Held back${count}`, 'Held'],
      [`needs ${needed} from ${castName(`${first.awaits}`)}, has ${has}`, `${needed} > ${has}`],
    ]
  if (hasVector && has !== undefined)
    return [
      [`Held back${count}`, 'Held'],
      [`is no. ${first.number}, but no. ${has + 1} is next`, `needs no. ${has + 1}`],
    ]
  const awaited = typeof first.awaits === 'string' ? castName(first.awaits) : `#${first.awaits}`
  return [
    [`Held back by ${id}${count}`, `Held back${count}`, 'Held'],
    [`waits for ${awaitedText(first)}`, `waits for ${awaited}`, `for ${awaited}`],
  ]
}

function Tray(props: { server: ChatServer; first: Pending; layout: WindowLayout; box: Box; cell: number }) {
  const { server, first, layout, box, cell } = props
  const { pad, tray } = layout
  const [title, reason] = wordsOf(server, first, cell > 0)
  const isMissing = first.kind === 'missing'
  const bottom = tray.y + tray.height
  const inner = box.width - 2 * pad
  const small = Math.min(cell, 25)
  const needs = cell > 0 && first.kind === 'held' && first.vector.length > 0
  const text = {
    x: pad,
    anchor: 'start',
    size: inner >= 200 ? 17 : 13,
    width: inner,
  } as const
  const y = bottom - tray.reason / 2 - 5
  return (
    <g data-tray={first.kind}>
      <path
        d={band(box.width, tray.y, bottom, box.height)}
        style={{ fill: isMissing ? softTone('allowed') : 'var(--grey-soft)' }}
      />
      <path
        d={`M0,${tray.y}h${box.width}`}
        strokeWidth={2}
        strokeDasharray="6 5"
        style={{ stroke: isMissing ? TONES.allowed : 'var(--dim)' }}
      />
      <Label
        {...text}
        width={needs ? inner - vectorWidth(first.vector, small) - 3 : inner}
        text={title}
        y={tray.y + TRAY_LINE / 2 + 1}
        weight={700}
      />
      {tray.reason > 0 && <Label {...text} text={reason} weight={needs ? 700 : 400} y={y} />}
      {needs && (
        <Vector
          counts={first.vector}
          cell={small}
          marked={awaitedEntry(first)}
          x={box.width - pad - 2}
          y={tray.y + small / 2 + 3}
        />
      )}
    </g>
  )
}
