import { type FormEvent, useState } from 'react'
import type { RolePlay, Standing, Turn } from '../../../features/rules/role-play.ts'
import { plural } from '../../../kit/text.ts'
import { Button, PrimaryButton, QuietButton } from '../../../ui/controls/buttons.tsx'
import { colorOf, columnsStyle, Facts, Headings, Robot, Row, sentence } from './Board.tsx'
import { focus, missedRule, showTurn, useGame } from './roles.ts'
import { watchRun } from './watch.ts'
import { willOpen } from '../../core/open/pending.ts'

interface Props {
  play: RolePlay
  turn: Turn
}

/** One message: the picture, the choices, and then the engine's own decision. */
export function TurnView({ play, turn }: Props) {
  const { chosen, turn: index } = useGame()
  const mine = chosen[index]
  return (
    <>
      <h2 ref={focus} tabIndex={-1}>
        You are {play.you}. What do you do?
      </h2>
      <Stage {...{ play, turn, mine }} />
      {mine === undefined ? <Choices turn={turn} /> : <Verdict {...{ play, turn, mine }} />}
    </>
  )
}

function Choices({ turn }: Pick<Props, 'turn'>) {
  const { role, chosen, numbers, turn: index } = useGame()
  const { choices, right, followUp } = turn
  const [isAsked, setAsked] = useState(false)
  const answer = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const value = Number(new FormData(event.currentTarget).get('value'))
    useGame.setState({ chosen: [...chosen, right], numbers: { ...numbers, [index]: value } })
  }
  return (
    <div className="role-foot">
      {isAsked ? (
        <form className="role-follow-up" onSubmit={answer}>
          <label>
            ✓ “{choices[right]?.label}”. What is your {followUp?.fact} afterwards?{' '}
            <input ref={focus} className="input" name="value" type="number" min={0} max={999} required />
          </label>
          <PrimaryButton type="submit">Check</PrimaryButton>
        </form>
      ) : (
        <div className="role-choices" role="group" aria-label="Your decision">
          {choices.map(({ label }, i) => (
            <Button
              key={label}
              onClick={() => (followUp && i === right ? setAsked(true) : useGame.setState({ chosen: [...chosen, i] }))}
            >
              {label}
            </Button>
          ))}
        </div>
      )}
      <p className="dim">
        {meanwhileText(turn)} {role.given}
      </p>
    </div>
  )
}

const MOST_CHANGES = 2

function meanwhileText({ meanwhile, before }: Turn): string {
  const { messages = 0, changes = [] } = meanwhile ?? {}
  const [fact] = Object.keys(before.facts)
  const values = changes.map(({ value, cause }) => `${value} (${cause})`)
  const change =
    changes.length > MOST_CHANGES
      ? `changed ${changes.length} times, last to ${values.at(-1)}`
      : `became ${values.join(', then ')}`
  const clauses = [
    messages > 0 && `you handled ${plural(messages, 'other message')}`,
    changes.length > 0 && `“${fact}” ${change}`,
  ].filter(Boolean)
  return clauses.length === 0 ? '' : `Since your last turn, ${clauses.join(', and ')}.`
}

/** The other servers are grey until the student has decided, because a server cannot see their state. */
function Stage({ play: { you }, turn, mine }: Props & { mine: number | undefined }) {
  const { axis } = useGame().role
  const { before, after, columns, cells, from, type, fields, right } = turn
  const isOpen = mine === undefined
  const own = isOpen ? before : (after.find(({ id }) => id === you) ?? before)
  const lit = cells.filter(({ look }, i) => look !== 'bar' || i === cells.length - 1)
  const peer = (one: Standing) => <Peer key={one.id} {...one} isKnown={!isOpen} isSender={one.id === from} />
  return (
    <div className="role-stage role-scene" style={columnsStyle(columns)}>
      <figure className="role-you">
        <Robot id={you} face={isOpen ? 'calm' : mine === right ? 'happy' : 'worried'} color={colorOf(own)} {...own} />
        <figcaption>You</figcaption>
      </figure>
      <div className="role-card role-own">
        <header className="row">
          <h3>{isOpen ? 'All that you know' : 'After the right decision'}</h3>
          <Facts facts={own.facts} before={before.facts} />
        </header>
        <Headings name={axis} columns={columns} />
        {own.rows.map((row, i) => (
          <Row key={row.label} {...row} {...{ columns, axis, lit }} before={before.rows[i]?.cells} />
        ))}
      </div>
      {after.filter(({ id }) => id === from).map(peer)}
      <div className="role-card role-message">
        {cells.length > 0 && <Row label="message" {...{ cells, columns, axis, lit }} />}
        <header className="row">
          <h3>
            {type} <span>from {from}</span>
          </h3>
          <Facts facts={fields} />
        </header>
      </div>
      <div className="role-peers">{after.filter(({ id }) => id !== you && id !== from).map(peer)}</div>
    </div>
  )
}

function Peer({ isKnown, isSender, ...peer }: Standing & { isKnown: boolean; isSender: boolean }) {
  const face = isSender && !isKnown ? 'calling' : 'calm'
  const isCut = isKnown && peer.isCut
  const [fact] = Object.entries(peer.facts).slice(0, useGame().role.facts)
  const state = peer.status === 'up' ? fact?.join(' ') : peer.status
  return (
    <figure className={isSender ? 'role-sender' : 'role-peer'} data-cut={isCut || undefined}>
      {isKnown ? (
        <Robot {...peer} face={face} color={colorOf(peer)} />
      ) : (
        <Robot id={peer.id} face={face} color={isSender ? 'var(--gold)' : 'var(--grey)'} />
      )}
      <figcaption>
        <span className="visually-hidden">{peer.id} </span>
        {isKnown && state}
        {isCut && <span className="visually-hidden">, cut off from you</span>}
      </figcaption>
    </figure>
  )
}

function Verdict({ play, turn, mine }: Props & { mine: number }) {
  const { choices, right, reason, followUp } = turn
  const game = useGame()
  const index = game.turn
  const missed = missedRule(turn, index, game)
  const number = game.numbers[index]
  const { rule, why } = missed ?? turn
  const hasSequel = choices[mine]?.sequel !== undefined
  return (
    <div className="role-foot role-verdict" data-mark={missed ? 'wrong' : 'right'}>
      <div>
        <h3 ref={focus} tabIndex={-1}>
          {mine === right ? '✓ Right: ' : `✕ Not “${choices[mine]?.label}”, but `}“{choices[right]?.label}”
          {followUp &&
            number !== undefined &&
            `. ${missed ? '✕' : '✓'} ${followUp.fact} is ${followUp.right}${missed ? `, not ${number}` : ''}`}
        </h3>
        <p>{sentence(reason)}</p>
        <p className="role-why">
          <b>{rule}.</b> {why}
        </p>
      </div>
      <div>
        {hasSequel && (
          <PrimaryButton onClick={() => useGame.setState({ frame: 0 })}>Go on with my decision</PrimaryButton>
        )}
        <button type="button" className={hasSequel ? 'button' : 'button primary'} onClick={() => showTurn(index + 1)}>
          {index === play.turns.length - 1 ? 'See your result' : 'Next message'}
        </button>
        <QuietButton onClick={() => willOpen(watchRun(play.run, turn, play.you))}>Open in the lab</QuietButton>
      </div>
    </div>
  )
}
