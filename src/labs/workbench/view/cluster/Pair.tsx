import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import { type Mood, Person } from '../../../../ui/stage/figures/Person.tsx'
import { polar, type Point } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Pill } from '../../../../ui/stage/scene/shapes.tsx'
import { short } from '../../narration/labels.ts'
import type { Exchange, ServerView } from '../../view-model/view-types.ts'
import type { PairPlan } from './cluster-plan.ts'

export const CLIENT_HUE = 7

interface PairProps extends Pick<ServerView, 'id' | 'status'> {
  label: string
  names: { client: string; server: string }
  exchange: Exchange | undefined
  pair: PairPlan
  /** The checks reject this run. */
  isWrong: boolean
  /** No fault can be the reason for a missing reply. */
  isHealthy: boolean
  isSolved: boolean
  hasRestarted: boolean
}

/** A client and the only server, with the last request and what became of it. */
export const Pair = memoByValue(function Pair(props: PairProps) {
  const { id, status, label, names, exchange, pair, isSolved } = props
  const { client, server, ground, unit, font, within } = pair
  const { mood, bad, ...words } = clientWords(props)
  const isSilent = exchange?.verdict === 'open' && exchange.reply === null && props.isHealthy
  const says = isSilent
    ? 'I sent no reply.'
    : isSolved
      ? 'I passed every test!'
      : props.hasRestarted
        ? 'I restarted, and I work again.'
        : undefined
  const maxWidth = within.width / 2 - 8
  return (
    <>
      <Presence>{isSolved && <Confetti key="confetti" x={server} y={ground - 110 * unit} unit={unit} />}</Presence>
      <g role="img" aria-label={`${names.client}: ${words.title} ${words.text ?? ''}`}>
        <Person x={client} y={ground} size={236 * unit} hue={CLIENT_HUE} hair={5} facing="right" mood={mood} />
        <text className="name mid" x={client} y={ground + font * 1.8} style={{ fontSize: font * 1.15 }}>
          {names.client}
        </text>
      </g>
      <Server {...{ id, label, status }}>
        <Machine
          size={190 * unit}
          color="var(--blue)"
          text={status === 'down' ? 'crashed' : status === 'up' ? 'running' : status}
          fontSize={Math.max(14, 24 * unit)}
          status={status}
          face={isSilent || bad ? 'worried' : exchange?.verdict === 'ok' ? 'happy' : 'calm'}
        />
        <text className="name mid" y={95 * unit + font * 1.8} style={{ fontSize: font * 1.15 }}>
          {names.server}
        </text>
      </Server>
      {exchange && (
        <Lanes
          exchange={exchange}
          pair={pair}
          isWrong={bad === true}
          isLost={status === 'down' && exchange.verdict === 'open'}
        />
      )}
      {pair.speaks && (
        <Bubble
          to={{ x: client, y: ground - 246 * unit }}
          shift={30}
          {...{ ...words, bad, maxWidth, within }}
          size={font}
          hue={CLIENT_HUE}
        />
      )}
      {says && pair.speaks && (
        <Bubble to={{ x: server, y: ground - 228 * unit }} text={says} size={font} {...{ maxWidth, within }} />
      )}
    </>
  )
})

function clientWords({ exchange, isWrong }: PairProps): { title: string; text?: string; mood: Mood; bad?: boolean } {
  if (exchange === undefined) return { title: 'Hello!', text: 'I will send a request.', mood: 'calm' }
  const { request, reply, verdict } = exchange
  const value = request.startsWith('echo ') ? short(request.slice(5) || '""', 12) : null
  const asked = `I sent ${value ?? `“${short(request, 22)}”`}.`
  if (verdict === 'waiting') return { title: value ? `Send ${value} back, please.` : short(request, 20), mood: 'calm' }
  if (reply === null)
    return { title: 'No answer!', text: value ? `Where is my ${value}?` : asked, mood: 'worried', bad: true }
  if (verdict !== 'ok') return { title: 'An error!', text: asked, mood: 'worried', bad: true }
  if (value === null) return { title: 'I have my reply.', text: asked, mood: 'calm' }
  return isWrong
    ? { title: 'That is not my value!', text: asked, mood: 'worried', bad: true }
    : { title: `I got ${short(reply || '""', 12)} back!`, mood: 'happy' }
}

/** The request above and the reply below. Each is labelled once the exchange is over, because until then it travels. */
function Lanes({
  exchange,
  pair,
  isWrong,
  isLost,
}: {
  exchange: Exchange
  pair: PairPlan
  isWrong: boolean
  isLost: boolean
}) {
  const { from, to, lanes, font, unit } = pair
  const { request, bodies, reply, verdict } = exchange
  const isEcho = request.startsWith('echo ')
  const isOver = verdict !== 'waiting'
  const most = Math.floor((to - from) / 11)
  const back = isWrong ? 'var(--bad)' : 'var(--violet)'
  const note = { fontSize: Math.max(14, font - 3) }
  const pill = (y: number) => `translate(${(from + to) / 2} ${y}) scale(${Math.max(1, 1.25 * unit)})`
  return (
    <g aria-hidden="true">
      <g className="workbench-lane" stroke="var(--violet)">
        <path d={`M${from},${lanes[0]}H${isLost ? to - 30 : `${to}m-10,-8l10,8 -10,8`}`} />
        {isLost && <path d={`M${to - 22},${lanes[0] - 10}l20,20m0,-20l-20,20`} stroke="var(--bad)" strokeWidth={5} />}
      </g>
      <g className="workbench-lane" stroke={back} opacity={isOver ? 1 : 0.3}>
        <path d={`M${to},${lanes[1]}H${from}`} strokeDasharray={reply === null ? '1 9' : undefined} />
        {reply !== null && <path d={`M${from + 10},${lanes[1] - 8}l-10,8 10,8`} />}
      </g>
      {[isLost ? 'request, lost' : isEcho ? 'request m' : 'request', 'reply'].map((name, i) => (
        <text key={name} className="note mid" x={(from + to) / 2} y={(lanes[i] ?? 0) - font * 1.45} style={note}>
          {name}
        </text>
      ))}
      {isOver && (
        <>
          <g transform={pill(lanes[0])}>
            <Pill text={short(isEcho ? bodies[0] : request, most)} color="var(--violet)" />
          </g>
          <g transform={pill(lanes[1])}>
            <Pill text={short((isEcho ? bodies[1] : null) ?? reply ?? 'none', most)} color={back} hollow />
          </g>
        </>
      )}
    </g>
  )
}

const CONFETTI = [-0.62, -0.4, -0.2, 0.2, 0.4, 0.62].flatMap((angle, i) =>
  [0, 1].map((row) => ({
    ...polar({ x: 0, y: 0 }, angle * (1.1 - row * 0.35) - Math.PI / 2, 190, 236 + row * 30 + (i % 2) * 12),
    color: `var(--term-${[3, 2, 1, 4][(i + 2 * row) % 4]})`,
    turn: i * 67 + row * 31,
  })),
)

function Confetti({ x, y, unit }: Point & { unit: number }) {
  return (
    <Appear x={x} y={y}>
      <g transform={`scale(${unit})`} aria-hidden="true">
        {CONFETTI.map(({ color, turn, ...at }) => (
          <rect
            key={turn}
            x={-8}
            y={-4}
            width={16}
            height={8}
            rx={3}
            fill={color}
            transform={`translate(${at.x} ${at.y}) rotate(${turn})`}
          />
        ))}
      </g>
    </Appear>
  )
}
