import { Move } from '../../../../ui/motion/Move.tsx'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import { Label, paint, Sign } from '../Label.tsx'
import { metricsOf, type PlacedCard, placeCards, sideOf } from './cards.ts'
import type { PartProps } from './props.ts'
import { runNext } from './run-next.ts'
import { type Space, toneOf } from './space.ts'

/** The statements of the sessions in one order of time. Each session's next one runs when it is pressed. */
export function Statements({ database, space, dispatch }: PartProps) {
  const cards = placeCards(database, space)
  const ids = cards.filter(({ state }) => state === 'next').map(({ session }) => `next ${session}`)
  return (
    <Marks label="Statements" ids={ids}>
      {!space.isNarrow && [0, 1].map((side) => <Spine key={side} {...{ side, cards, space }} />)}
      {cards.map((card) => {
        const { key, session: id, text, says, state } = card
        const session = database.sessions.find((one) => one.id === id)
        const isFree = session?.busy === false && session.status === 'up'
        const face = <Face card={card} space={space} />
        return (
          <Move key={key} x={card.x} y={card.y}>
            {state === 'next' ? (
              <Mark
                id={`next ${id}`}
                label={isFree ? `${id}, run next: ${text}` : `${id} is busy; next: ${text}`}
                className="tx-next"
                data={{ 'data-next': id, 'data-free': isFree || undefined }}
                onPress={() => isFree && dispatch(runNext(session))}
              >
                {face}
              </Mark>
            ) : (
              <g
                role="img"
                aria-label={`${id}: ${text}. ${state === 'later' ? 'Planned' : says}`}
                data-session={id}
                data-state={state}
              >
                <title>{says === '' ? text : `${text}: ${says}`}</title>
                {face}
              </g>
            )}
          </Move>
        )
      })}
    </Marks>
  )
}

function Spine({ side, cards, space }: { side: number; cards: readonly PlacedCard[]; space: Space }) {
  const { size, small, width } = space
  const { spine, top, bottom } = space.cards
  const x = side === 0 ? spine : width - spine
  const ids = [...new Set([`T${side + 1}`, ...cards.map(({ session }) => session).filter((id) => sideOf(id) === side)])]
  const edge = (side === 0 ? -1 : 1) * size(16, 10)
  return (
    <g aria-hidden="true">
      <Label
        x={x + edge}
        y={top - size(34, 18)}
        size={size(24, 19)}
        weight={700}
        tone={ids.length > 1 ? 'ink' : toneOf(ids[0] ?? '')}
        anchor={side === 0 ? 'start' : 'end'}
      >
        {ids.length > 1 ? `Sessions ${ids.toSorted().join(', ')}` : `Session ${ids[0]}`}
      </Label>
      <path
        className="tx-line-art"
        d={`M${x},${top - 8}V${bottom - 28}m-5,-7l5,7 5,-7`}
        stroke={paint('line-strong')}
        strokeWidth={2}
      />
      <Label x={x} y={bottom - 8} size={size(15, small)} tone="dim">
        time
      </Label>
    </g>
  )
}

function Face({ card, space }: { card: PlacedCard; space: Space }) {
  const { session, text, state, says, rows, height } = card
  const { lead, pad, inset } = metricsOf(space)
  const { font, width } = space.cards
  const tone = toneOf(session)
  const isCommit = state === 'done' && /^commit/i.test(text) && !says.startsWith('ROLLBACK')
  const edge = {
    failed: 'bad',
    waits: 'warn',
    unknown: 'warn',
    next: tone,
    asked: tone,
    done: 'line',
    later: 'line-strong',
  }[state]
  const middle = pad + lead / 2
  const corner = width - inset - font / 2
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={space.size(14, 9)}
        fill={paint(isCommit ? `${tone}-soft` : state === 'later' ? 'stage' : 'panel')}
        stroke={isCommit ? 'none' : paint(edge)}
        strokeWidth={state === 'done' || state === 'later' ? 1 : 2}
        strokeDasharray={state === 'later' || state === 'waits' ? '5 4' : undefined}
      />
      {[...rows.entries()].map(([i, row]) => (
        <Label
          key={i}
          x={inset}
          y={middle + i * lead + font * 0.35}
          size={font}
          weight={500}
          tone={state === 'later' ? 'dim' : 'ink'}
          anchor="start"
          isMono
        >
          {state === 'later' ? row : <Code text={row} tone={tone} />}
        </Label>
      ))}
      {card.answer.length > 0 && <Answer card={card} space={space} />}
      {state === 'next' && (
        <path
          className="tx-play"
          d="M-6,-8l14,8 -14,8z"
          transform={`translate(${corner} ${middle}) scale(${font / 16})`}
          fill={paint(tone)}
        />
      )}
      {isCommit && <Sign name="tick" tone={tone} x={corner - (space.isNarrow ? 24 : 0)} y={middle} scale={font / 17} />}
      {card.number !== null && <Ordinal card={card} y={middle} space={space} />}
    </>
  )
}

const KEYWORD =
  /\b([A-Z]{2,}|^T\d(?=:)|^(?:begin|read|find|write|add|update|insert|remove|commit|rollback|select|from|set|where))\b/

function Code({ text, tone }: { text: string; tone: string }) {
  return [...text.split(KEYWORD).entries()].map(([i, part]) =>
    i % 2 === 0 ? (
      part
    ) : (
      <tspan key={i} style={{ fill: paint(tone) }}>
        {part}
      </tspan>
    ),
  )
}

function Answer({ card: { rows, answer, state, session }, space }: { card: PlacedCard; space: Space }) {
  const { lead, pad, inset, answerFont } = metricsOf(space)
  const top = pad + (rows.length + 0.2) * lead
  const ink = state === 'failed' ? 'bad' : state === 'done' ? 'ink' : 'warn'
  const ground = { bad: 'bad-soft', ink: `${toneOf(session)}-soft`, warn: 'gold-soft' }[ink]
  const longest = Math.max(...answer.map(({ length }) => length))
  const width = Math.min(space.cards.width - 2 * inset + 6, longest * answerFont * 0.56 + 22)
  return (
    <>
      <rect
        x={inset - 3}
        y={top}
        width={width}
        height={(answer.length + 0.15) * lead}
        rx={lead * 0.55}
        fill={paint(ground)}
      />
      {[...answer.entries()].map(([i, row]) => (
        <Label
          key={i}
          x={inset - 3 + width / 2}
          y={top + (i + 0.57) * lead + answerFont * 0.35}
          size={answerFont}
          weight={640}
          tone={ink}
        >
          {row}
        </Label>
      ))}
    </>
  )
}

/** The statement's place in time: on the spine, or on a phone in the card's corner. */
function Ordinal({ card, y, space }: { card: PlacedCard; y: number; space: Space }) {
  const { isNarrow, size, small, width, cards } = space
  const x = isNarrow ? cards.width - 12 : (sideOf(card.session) === 0 ? cards.spine : width - cards.spine) - card.x
  return (
    <>
      {!isNarrow && <circle cx={x} cy={y} r={size(15, 12)} fill={paint(`${toneOf(card.session)}-soft`)} />}
      <Label x={x} y={y + 5} size={size(15, small)} weight={640} tone={isNarrow ? 'dim' : 'ink'}>
        {card.number}
      </Label>
    </>
  )
}
