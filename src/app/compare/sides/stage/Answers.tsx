import { type CSSProperties, memo } from 'react'
import { hueColor } from '../../../../ui/hue.ts'
import { type Exchange, hueOf, type Said } from '../answers.ts'

interface AnswersProps {
  /** The names of the two sides. */
  first: string
  second: string
  latest: Exchange | undefined
  /** Whether the network has been healed since. */
  isPast: boolean
  /** Where the cards point at the asked server, from 0 to 1; null if it is not right above them. */
  tail: number | null
}

const askedOf = ({ text, otherText, via }: Exchange): string =>
  otherText === null ? (via === null ? text : `${text} at ${via}`) : `${text} | ${otherText}`

/** The newest pair of answers in large cards, where the picture has no clients. */
export const Answers = memo(function Answers(props: AnswersProps) {
  const { first, second, latest, isPast, tail } = props
  const [isFirstLost = false, isSecondLost = false] = latest?.said.map(({ isLost }) => isLost) ?? []
  const fateOf = (isLost: boolean) => (isLost ? 'lost' : isFirstLost || isSecondLost ? 'safe' : undefined)
  return (
    <div className="sides-latest" role="group" aria-label="The latest request" data-past={isPast || undefined}>
      <div className="sides-request" data-empty={latest === undefined || undefined}>
        <p>
          <span data-both={typeof latest?.otherText === 'string' || undefined}>
            {latest === undefined ? 'no request yet' : askedOf(latest)}
          </span>
        </p>
      </div>
      <Answer name={first} said={latest?.said[0]} fate={fateOf(isFirstLost)} {...{ tail, isPast }} />
      <Answer name={second} said={latest?.said[1]} fate={fateOf(isSecondLost)} {...{ tail, isPast }} />
    </div>
  )
})

interface AnswerProps extends Pick<AnswersProps, 'tail' | 'isPast'> {
  name: string
  said: Said | undefined
  fate: 'lost' | 'safe' | undefined
}

function Answer({ name, said, tail, isPast, fate }: AnswerProps) {
  if (fate !== undefined && said?.kind === 'ok')
    return (
      <div className="sides-card" role="group" aria-label={`${name} answers`} data-fate={fate}>
        <strong data-long="">{fate === 'lost' ? '✕ Acknowledged, then LOST' : '✓ Acknowledged, safe'}</strong>
      </div>
    )
  const tone = isPast ? 'var(--dim)' : said?.values.length === 1 ? hueColor(hueOf(said.values[0])) : undefined
  const style = { '--tone': tone, '--tail': `${(tail ?? 0) * 100}%` } as CSSProperties
  return (
    <div
      className="sides-card"
      role="group"
      aria-label={`${name} answers`}
      data-kind={said?.kind ?? 'empty'}
      data-tail={(tail !== null && !isPast) || undefined}
      style={style}
    >
      <strong key={said?.text} data-long={(said?.text.length ?? 0) > 6 || undefined}>
        {said?.text}
      </strong>
      {said !== undefined && said.kind !== 'waiting' && (
        <p>
          {said.broken !== null && <b>{said.broken}</b>}
          <span>{isPast ? 'before healing' : said.why}</span>
        </p>
      )}
    </div>
  )
}
