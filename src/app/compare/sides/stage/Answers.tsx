import { type CSSProperties, memo } from 'react'
import { Person } from '../../../../ui/stage/scene/shapes.tsx'
import { type Exchange, type Said, toneOf } from '../answers.ts'
import { playSides, seekSides } from '../sides-controller.ts'

interface AnswersProps {
  /** The names of the two sides. */
  first: string
  second: string
  exchanges: readonly Exchange[]
  /** Where the cards point at the asked server, from 0 to 1; null if it is not right above them. */
  tail: number | null
}

const askedOf = ({ text, via }: Exchange): string => (via === null ? text : `${text} at ${via}`)

/** The newest pair of answers in large cards, and the two pairs before it. */
export const Answers = memo(function Answers({ first, second, exchanges: [latest, ...earlier], tail }: AnswersProps) {
  return (
    <>
      <div className="sides-latest" role="group" aria-label="The latest request">
        <div className="sides-request" data-empty={latest === undefined || undefined}>
          <svg viewBox="-18 -19 36 38" aria-hidden="true">
            <Person />
          </svg>
          <p>
            <span>{latest === undefined ? 'no request yet' : askedOf(latest)}</span>
          </p>
        </div>
        <Answer name={first} said={latest?.said[0]} tail={tail} />
        <Answer name={second} said={latest?.said[1]} tail={tail} />
      </div>
      <ol className="sides-earlier" aria-label="Earlier requests">
        {earlier.map((exchange) => (
          <li key={exchange.id}>
            <span data-bad={exchange.said[0].broken ?? undefined}>{briefOf(exchange.said[0])}</span>
            <button type="button" title="Go back to this request" onClick={() => rewindTo(exchange)}>
              <span className="sides-wide">earlier: </span>
              {askedOf(exchange)}
            </button>
            <span data-bad={exchange.said[1].broken ?? undefined}>{briefOf(exchange.said[1])}</span>
          </li>
        ))}
      </ol>
    </>
  )
})

const briefOf = ({ text, broken, values }: Said): string =>
  broken === 'not consistent' && values.length < 2 ? `${text} (stale)` : text

function rewindTo({ call }: Exchange): void {
  playSides(false)
  seekSides(call)
}

function Answer({ name, said, tail }: { name: string; said: Said | undefined; tail: number | null }) {
  const tone = said?.values.length === 1 ? `var(--${toneOf(said.values[0])})` : undefined
  const style = { '--tone': tone, '--tail': `${(tail ?? 0) * 100}%` } as CSSProperties
  return (
    <div
      className="sides-card"
      role="group"
      aria-label={`${name} answers`}
      data-kind={said?.kind ?? 'empty'}
      data-tail={tail !== null || undefined}
      style={style}
    >
      <strong key={said?.text} data-long={(said?.text.length ?? 0) > 6 || undefined}>
        {said?.text}
      </strong>
      {said !== undefined && said.kind !== 'waiting' && (
        <p>
          {said.broken !== null && <b>{said.broken}</b>}
          <span>{said.why}</span>
        </p>
      )}
    </div>
  )
}
