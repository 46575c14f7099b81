import { castName, castOf } from '../../../../kit/index.ts'
import {
  type Box,
  Card,
  hueColor,
  hueSoft,
  inset,
  Label,
  middleOf,
  Move,
  Plate,
  StagePart,
} from '../../../../ui/index.ts'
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
  const own = status === 'down' ? null : hue
  const name = { x: pad, y: header / 2 + 1, width: vectorCell > 0 ? room : width - 2 * pad, anchor: 'start' } as const
  return (
    <g transform={`translate(${box.x} ${box.y})`} data-chat={id} role="group" aria-label={`${castName(id)}’s chat`}>
      <Card x={0} y={0} width={width} height={height} rx={ROUND} />
      <path d={band(width, 0, header, height)} fill={hueSoft(own)} />
      <Label {...name} text={[`${castName(id)}’s chat`, castName(id)]} size={font} weight={700} />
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
      <rect width={width} height={height} rx={ROUND} fill="none" stroke={hueColor(own)} strokeWidth={3} />
    </g>
  )
}

/** In place of a chat, while the reader plays another server. */
export function CoveredWindow({ id, box, font }: { id: string; box: Box; font: number }) {
  const { hue } = castOf(id)
  const words = {
    text: `You cannot see\n${castName(id)}’s chat`,
    size: font,
    lines: 3,
    weight: 400,
    color: 'var(--dim)',
  }
  return <Plate box={box} {...words} rx={ROUND} fill={hueSoft(hue)} stroke={hueColor(hue)} strokeWidth={3} />
}

/** Who has acknowledged the server's own latest message. */
function Receipts({ receipts, box }: { receipts: ChatServer['receipts']; box: Box }) {
  const [x, pitch, size] = box.width >= 200 ? [16, 24, 18] : [8, 17, 13]
  const line = { x, size, anchor: 'start', width: box.width - 24, weight: 650 } as const
  return receipts.slice(0, 2).map(({ id, isConfirmed }, i) => {
    const text = isConfirmed ? [`✓ ${id} has confirmed`, `✓ ${id}`] : [`… waiting for ${id}`, `… ${id}`]
    const color = isConfirmed ? 'var(--ok)' : 'var(--dim)'
    return <Label key={id} {...line} {...{ text, color }} y={box.height - pitch * (1.9 - i)} />
  })
}

function Value(props: { value: number; box: Box; height: number; hue: number; unlike: string | null }) {
  const { value, box, height, hue, unlike } = props
  const [fill, color] = unlike === null ? [hueSoft(hue)] : [softTone('allowed'), TONES.allowed]
  const foot = inset({ x: 0, y: box.height - height, width: box.width, height }, 6, 0)
  const sign = { x: box.width - 12, y: middleOf(foot).y, anchor: 'end', width: 75 } as const
  return (
    <StagePart name="values">
      <path d={band(box.width, foot.y, box.height, box.height)} fill={fill} />
      <Label
        text={`${value}`}
        box={foot}
        size={0.66 * height}
        weight={750}
        color={color}
        data={{ 'data-value': value }}
      />
      {unlike !== null && box.width >= 240 && value < 1000 && (
        <Label {...sign} text={[`≠ ${castName(unlike)}`, '≠']} size={22} weight={700} color={color} />
      )}
    </StagePart>
  )
}

const awaitedEntry = (pending: Pending | undefined): number =>
  typeof pending?.awaits === 'string' ? entryOf(pending.awaits) : -1

function titleOf({ id, pendingCount }: ChatServer, { kind }: Pending, isCompared: boolean): string[] {
  const count = pendingCount > 1 ? ` (${pendingCount})` : ''
  if (kind === 'missing') return [`Never arrived${count}`, 'Missing']
  if (kind === 'unnumbered') return [`Sent to ${SEQUENCER}${count}`, 'Sent']
  return [...(isCompared ? [] : [`Held back by ${id}${count}`]), `Held back${count}`, 'Held']
}

/** `has` is the server's count for the awaited sender, if vectors are shown. */
function reasonOf(first: Pending, has: number | undefined): string[] {
  if (first.kind === 'missing') return ['no running server resends it', 'nobody resends it', 'not resent']
  if (first.kind === 'unnumbered') return ['waits for its number', 'no number']
  const awaited = typeof first.awaits === 'string' ? castName(first.awaits) : `#${first.awaits}`
  const needed = first.vector[awaitedEntry(first)]
  if (has === undefined) return [`waits for ${awaitedText(first)}`, `waits for ${awaited}`, `for ${awaited}`]
  if (needed !== undefined) return [`needs ${needed} from ${awaited}, has ${has}`, `${needed} > ${has}`]
  return [`is no. ${first.number}, but no. ${has + 1} is next`, `needs no. ${has + 1}`]
}

function Tray(props: { server: ChatServer; first: Pending; layout: WindowLayout; box: Box; cell: number }) {
  const { server, first, layout, box, cell } = props
  const { pad, tray } = layout
  const marked = awaitedEntry(first)
  const has = cell > 0 ? server.vector[marked] : undefined
  const [fill, stroke] =
    first.kind === 'missing' ? [softTone('allowed'), TONES.allowed] : ['var(--grey-soft)', 'var(--dim)']
  const bottom = tray.y + tray.height
  const inner = box.width - 2 * pad
  const small = Math.min(cell, 25)
  const needs = cell > 0 && first.kind === 'held' && first.vector.length > 0
  const text = { x: pad, anchor: 'start', size: inner >= 200 ? 17 : 13, width: inner } as const
  const title = { y: tray.y + TRAY_LINE / 2 + 1, width: needs ? inner - vectorWidth(first.vector, small) - 3 : inner }
  const y = bottom - tray.reason / 2 - 5
  return (
    <g data-tray={first.kind}>
      <path d={band(box.width, tray.y, bottom, box.height)} fill={fill} />
      <path d={`M0,${tray.y}h${box.width}`} stroke={stroke} strokeWidth={2} strokeDasharray="6 5" />
      <Label {...text} {...title} text={titleOf(server, first, has !== undefined)} weight={700} />
      {tray.reason > 0 && <Label {...text} text={reasonOf(first, has)} weight={needs ? 700 : 400} y={y} />}
      {needs && (
        <Vector counts={first.vector} cell={small} marked={marked} x={box.width - pad - 2} y={tray.y + small / 2 + 3} />
      )}
    </g>
  )
}
