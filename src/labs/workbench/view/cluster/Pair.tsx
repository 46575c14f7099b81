import { castOf } from '../../../../kit/index.ts'
import {
  type Box,
  Bubble,
  bubbleBox,
  Cross,
  Label,
  Machine,
  memoByValue,
  overlaps,
  Person,
  Pill,
  Server,
  type Speech,
  SpeechBubble,
  Stroke,
} from '../../../../ui/index.ts'
import { short } from '../../narration/labels.ts'
import type { Exchange, ServerView } from '../../view-model/view-types.ts'
import { actorOf } from '../describe.ts'
import type { PairLayout } from './cluster-layout.ts'
import { isEcho } from './speech.ts'

interface PairProps extends Pick<ServerView, 'id' | 'status'> {
  label: string
  names: { client: string; server: string; plate: string }
  /** The request on stage, and what its client says. Both are missing before the first one. */
  exchange: Exchange | undefined
  speech: Speech | undefined
  pair: PairLayout
  /** The memory and the disk, if they hang above the server. */
  wall: Box | null
  /** No fault can be the reason for a missing reply. */
  isHealthy: boolean
  /** What the server says if it has done nothing wrong. */
  news: string | undefined
  isExample: boolean
  hasLanes: boolean
}

const HELLO: Speech = { title: ['Hello!'], text: ['I will send a request.'], mood: 'calm' }
const NOBODY: Speech = { title: ['It is down.'], text: ['Nobody would answer me.'], mood: 'worried' }

/** A client and the only server, with the last request and what became of it. */
export const Pair = memoByValue(function Pair(props: PairProps) {
  const { id, status, label, names, exchange, pair } = props
  const { client, server, ground, unit, font, within, speaks } = pair
  const { speech = status === 'down' ? NOBODY : HELLO } = props
  const { mood, title, text } = speech
  const bad = exchange !== undefined && mood === 'worried'
  const isSilent = exchange?.verdict === 'open' && exchange.reply === null && props.isHealthy
  const says = isSilent ? 'I sent no reply.' : props.news
  const maxWidth = within.width / 2 - 8
  const tall = (speaks ? 268 : 230) * unit
  const head = pair.floor - tall - 10
  const name = { size: font * 1.05, weight: 700 }
  const nameY = (speaks ? head : ground + 21) - 0.37 * font
  const bubble = { to: { x: client, y: head - font * 1.3 }, shift: -24, size: font, maxWidth, within }
  return (
    <>
      <g role="img" aria-label={`${names.client}: ${title.join()} ${text.join()}`}>
        <Person x={client} y={pair.floor} size={tall} who={actorOf(names.client)} facing="left" mood={mood} />
        <Label {...name} text={names.client} x={client} y={nameY} />
      </g>
      <Server {...{ id, label }}>
        <Machine
          size={190 * unit}
          color={props.isExample ? 'var(--green)' : 'var(--blue)'}
          text={status === 'down' ? 'crashed' : status !== 'up' ? status : speaks ? names.plate : 'running'}
          fontSize={Math.max(14, 21 * unit)}
          face={isSilent || bad ? 'worried' : exchange?.verdict === 'ok' ? 'happy' : 'calm'}
        />
      </Server>
      {!speaks && <Label {...name} text={names.server} x={server} y={nameY} />}
      {exchange && props.hasLanes && <Lanes {...{ exchange, pair }} isWrong={bad} isLost={isLost(props)} />}
      {speaks && (exchange !== undefined || says === undefined) && (
        <SpeechBubble {...bubble} speech={speech} hue={castOf(actorOf(names.client)).hue} />
      )}
      {says && speaks && <Bubble {...serverBubble(says, props)} />}
    </>
  )
})

/** Above the server, or beside its head if the memory hangs too low for that. */
function serverBubble(text: string, { pair, wall }: PairProps) {
  const { server, ground, unit, font: size, within } = pair
  const above = { to: { x: server, y: ground - 240 * unit }, text, size, maxWidth: within.width / 2 - 8, within }
  if (wall === null || !overlaps(bubbleBox(above), wall)) return above
  const to = { x: server + 40 * unit, y: ground - 218 * unit }
  return { ...above, to, side: 'right', size: 14, maxWidth: 210 * unit, shift: -8 } as const
}

const isLost = ({ status, exchange }: PairProps): boolean => status === 'down' && exchange?.verdict === 'open'

/** The request above and the reply below. Each is labelled once the exchange is over, because until then it travels. */
function Lanes(props: { exchange: Exchange; pair: PairLayout; isWrong: boolean; isLost: boolean }) {
  const { exchange, pair, isWrong } = props
  const { from, to, lanes, font, unit } = pair
  const { request, bodies, reply, verdict } = exchange
  const isOver = verdict !== 'waiting'
  const most = Math.floor((from - to) / 11)
  const back = isWrong ? 'var(--bad)' : props.isLost ? 'var(--dim)' : 'var(--violet)'
  const note = { x: (from + to) / 2, size: Math.max(14, font - 3), className: 'note' }
  const pill = (y: number) => `translate(${(from + to) / 2} ${y}) scale(${Math.max(1, 1.25 * unit)})`
  const there = `M${from},${lanes[0]}H${props.isLost ? to + 30 : `${to}m10,-8l-10,8 10,8`}`
  const home = `M${to},${lanes[1]}H${from}${reply === null ? '' : 'm-10,-8l10,8 -10,8'}`
  return (
    <g aria-hidden="true">
      <Stroke d={there} color="var(--violet)" width={3} />
      {props.isLost && <Cross x={to + 12} y={lanes[0]} r={10} width={5} />}
      <Stroke d={home} color={back} width={3} dash={reply === null && '1 9'} opacity={isOver ? 1 : 0.3} />
      <Label {...note} text={props.isLost ? 'request, lost' : 'request m'} y={lanes[0] - font * 1.75} />
      <Label {...note} text="reply" y={lanes[1] - font * 1.75} />
      {isOver && (
        <>
          <g transform={pill(lanes[0])}>
            <Pill text={short(isEcho(exchange) ? bodies[0] : request, most)} color="var(--violet)" />
          </g>
          <g transform={pill(lanes[1])}>
            <Pill text={short(bodies[1] ?? reply ?? 'none', most)} color={back} hollow />
          </g>
        </>
      )}
    </g>
  )
}
