import {
  Appear,
  type Box,
  fitLine,
  Label,
  middleOf,
  Person,
  Pill,
  Plate,
  Presence,
  textWidth,
} from '../../../../ui/index.ts'
import type { Exchange, ServerView } from '../../view-model/view-types.ts'
import { actorOf, diskText, wordingsOf } from '../describe.ts'
import type { ClusterLayout } from './cluster-layout.ts'

/** One server's memory and disk. */
export function Inside({ server, layout }: { server: ServerView; layout: ClusterLayout }) {
  const { id, status, fields, disk } = server
  const { inside: box, isSmall, pair } = layout
  const half = { ...box, width: box.width / 2 - (isSmall && pair === null ? 3 : 6) }
  const [first] = fields
  const isDown = status === 'down'
  const memory = isDown ? ['erased by the crash', 'erased'] : first ? [...wordingsOf(first), 'in use'] : ['empty']
  const holds = pair && isDown ? ['erased'] : memory
  const saved = disk === null ? ['empty'] : [diskText(disk), 'saved data']
  const owner = pair === null && half.width > 112 ? ` of ${id}` : ''
  const second = { ...half, x: box.x + box.width - half.width }
  return (
    <g role="img" aria-label={`Memory of ${id}: ${memory[0]}. Disk: ${saved[0]}`}>
      <Store box={half} kind={isDown ? 'wiped' : 'memory'} name={`Memory${owner}`} holds={holds} />
      <Store box={second} kind="disk" name={`Disk${owner}`} holds={saved} />
    </g>
  )
}

function Store({ box, kind, name, holds }: { box: Box; kind: string; name: string; holds: readonly string[] }) {
  const art = box.width > 176 && box.height > 60 ? (box.width > 290 && box.height > 100 ? 96 : 62) : 0
  const text = fitLine(holds, box.width - art - 10, box.height > 60 ? 17 : 14)
  const isLarge = box.height > 80 && box.width > 200 && textWidth(text, 26) < box.width - art - 14
  const alarm = kind === 'wiped' ? 'var(--fault)' : undefined
  const font = isLarge ? 26 : box.height > 60 ? 17 : 14
  const { x, y } = middleOf({ ...box, x: box.x + art, width: box.width - art })
  return (
    <g data-kind={kind}>
      <Plate box={box} rx={box.height > 80 ? 14 : 7} stroke={alarm ?? 'var(--scene-shade)'} strokeWidth={3} />
      {art > 0 && (
        <g transform={`translate(${box.x + art * 0.64} ${y}) scale(${art / 62})`} opacity={alarm ? 0.3 : 1}>
          {kind === 'disk' ? <Platter /> : <Chip />}
        </g>
      )}
      <Label text={name} x={x} y={y - font * 0.66} size={isLarge ? 19 : Math.max(14, font - 2)} />
      <Label text={text} x={x} y={y + font * (isLarge ? 0.55 : 0.7)} size={font} weight={700} color={alarm} />
    </g>
  )
}

const Chip = () => (
  <>
    <path d="M-10,-25v50M0,-25v50M10,-25v50M-25,-10h50M-25,0h50M-25,10h50" stroke="#f6c944" strokeWidth={4} />
    <rect x={-19} y={-19} width={38} height={38} rx={5} fill="#3f8488" />
    <rect x={-11} y={-11} width={22} height={22} rx={3} fill="#5fa8a8" />
  </>
)

const Platter = () => (
  <>
    <circle r={25} fill="#c3ccda" />
    <path d="M0,0l-22,-12a25,25 0 0 1 14,-12zM0,0l22,12a25,25 0 0 1 -14,12z" fill="#e9eef5" />
    <circle r={6} fill="#6f7d97" />
    <path d="M-23,23l16,-12" stroke="#e08a4c" strokeWidth={5} strokeLinecap="round" />
  </>
)

const TOLD = { waiting: 'awaits a reply', ok: 'got its reply', failed: 'was refused', open: 'got no answer' } as const

/** One figure for all clients, with a request and its outcome. */
export function Client(props: { name: string; exchange: Exchange | undefined; layout: ClusterLayout }) {
  const { name, exchange, layout } = props
  const { client: box, isSmall } = layout
  const size = Math.min(box.height, isSmall ? 48 : 110)
  const left = box.x + size * 0.5
  const room = box.x + box.width - left
  const x = left + room / 2
  const y = middleOf(box).y
  const told = exchange === undefined ? 'has not asked' : TOLD[exchange.verdict]
  const words = exchange?.request.split(' ') ?? []
  const request = fitLine([words.join(' '), words.slice(words.length > 1 ? 1 : 0).join(' ')], room - 20, 14)
  const color = exchange?.verdict === 'failed' ? 'var(--bad)' : 'var(--violet)'
  const mood = exchange?.verdict === 'open' ? 'worried' : 'calm'
  const heading = { x, y: y + (isSmall ? -7 : 8), size: isSmall ? 14 : 18, weight: 700 }
  return (
    <g role="img" aria-label={`${name}: ${exchange?.request ?? ''} ${told}`}>
      <Person x={box.x + size * 0.25} y={y + size / 2} size={size} who={actorOf(name)} mood={mood} />
      <Presence>
        {exchange && (
          <Appear key="request" x={x} y={y - (isSmall ? 10 : 24)}>
            <Pill text={request} color={color} hollow={exchange.verdict !== 'ok'} />
          </Appear>
        )}
      </Presence>
      {(!isSmall || exchange === undefined) && <Label {...heading} text={name} />}
      <Label text={told} x={x} y={y + (isSmall ? 16 : 30)} size={14} />
    </g>
  )
}
