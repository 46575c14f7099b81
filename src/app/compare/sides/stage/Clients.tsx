import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { type Mood, Person } from '../../../../ui/stage/figures/Person.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { type Exchange, hueOf, type Said } from '../answers.ts'
import type { Situation } from '../use-situation.ts'
import { clientPlace, type Sizes } from './seating.ts'

interface Words {
  title: string
  text: string
  mood: Mood
  hue?: number | null
  /** The guarantee that the answer breaks. */
  broken?: Said['broken']
}

/** A client at each end of the shelf, with this store's answer to the latest request on that side. */
export function Clients(props: { name: string; side: 0 | 1; situation: Situation; sizes: Sizes }) {
  const { name, side, situation, sizes } = props
  const { latest, opposite, apart, network, isJustHealed } = situation
  return ([0, 1] as const).map((end) => {
    const exchange = [latest, opposite].find((one) => one && apart.includes(one.via ?? '') === (end === 0))
    const words = exchange && wordsOf(exchange, exchange.said[side], end === 0 && network === 'split')
    const label = exchange !== undefined && exchange === latest ? `${name} answers` : undefined
    const past = words && isJustHealed ? { ...words, text: 'That was before healing.', broken: null } : words
    if (sizes.strip > 0) return <SmallClient key={end} {...{ end, sizes, label }} words={label ? past : undefined} />
    return <Client key={end} {...{ end, sizes, label }} words={past} />
  })
}

function wordsOf({ text: request, via }: Exchange, { kind, text, values, broken }: Said, isCutOff: boolean): Words {
  const server = via ?? 'the store'
  const key = /^read (.*)/.exec(request)?.[1]
  const what = key === undefined ? request.replace(/^write /, '') : key.length > 2 ? `the ${key}` : key
  const asked = key === undefined ? `I asked ${server} to save ${what}.` : `I asked ${server} for ${what}.`
  if (kind === 'waiting')
    return {
      title: key === undefined ? `Save ${what}` : `What is ${what}?`,
      text: `I am waiting for ${server}.`,
      mood: 'calm',
    }
  if (kind === 'none')
    return {
      title: text === 'no answer' ? 'No answer' : text,
      text: isCutOff ? `${server} cannot reach enough servers to be sure.` : asked,
      mood: 'worried',
      broken,
    }
  if (kind === 'ok') return { title: `Saved: ${what}`, text: `${server} said “${text}”.`, mood: 'happy' }
  const doubt = broken === null ? '' : values.length > 1 ? '\nIt is a conflict.' : '\nIt is out of date!'
  const hue = values.length === 1 ? hueOf(values[0]) : null
  return {
    title: text,
    text: `That is ${server}’s answer.${doubt}`,
    mood: broken === null ? 'happy' : 'calm',
    hue,
    broken,
  }
}

interface ClientProps {
  end: 0 | 1
  sizes: Sizes
  words: Words | undefined
  label: string | undefined
}

const LOOKS = [
  { hue: 4, hair: 1, facing: 'right' },
  { hue: 2, hair: 4, facing: 'left' },
] as const

/** On a phone, the clients stand below the shelf, and only one of them speaks. */
const SmallClient = memoByValue(function SmallClient({ end, sizes, words, label }: ClientProps) {
  const { x, y } = clientPlace(sizes, end)
  return (
    <g role={label && 'group'} aria-label={label}>
      <Person {...{ x, y }} {...LOOKS[end]} size={62} mood={words?.mood ?? 'calm'} />
      {words !== undefined && (
        <Bubble
          to={{ x: x + (end === 0 ? 17 : -17), y: y - 33 }}
          side={LOOKS[end].facing}
          title={words.title}
          text={words.broken ? `This store is ${words.broken}.` : words.text.replace('\n', ' ')}
          hue={words.hue}
          bad={Boolean(words.broken)}
          size={sizes.font}
        />
      )}
    </g>
  )
})

const Client = memoByValue(function Client(props: ClientProps) {
  const { end, sizes, words, label } = props
  const { size, font, side, shelf, width, floor } = sizes
  const { x, y } = clientPlace(sizes, end)
  const way = end === 0 ? -1 : 1
  const baseline = floor + shelf / 2 + font * 0.33
  return (
    <g role={label && 'group'} aria-label={label}>
      <Person {...{ x, y }} size={size * 1.05} {...LOOKS[end]} mood={words?.mood ?? 'calm'} />
      {words !== undefined && (
        <Bubble
          to={{ x: x + way * size * 0.28, y: y - size * 0.66 }}
          side={end === 0 ? 'left' : 'right'}
          title={words.title}
          text={words.text}
          hue={words.hue}
          size={font}
          maxWidth={side - size * 0.68 - font - 10}
          within={{ x: 0, y: 0, width, height: floor - 6 }}
        />
      )}
      {words?.broken && (
        <text
          className="sides-broken name"
          x={end === 0 ? 18 : width - 18}
          y={baseline}
          textAnchor={end === 0 ? 'start' : 'end'}
          style={{ fontSize: font }}
        >
          {side > 380 && <tspan>{words.broken === 'not available' ? 'Consistent' : 'Available'}, but </tspan>}
          {words.broken}
        </text>
      )}
      <text className="sides-name mid" x={x} y={baseline} style={{ fontSize: Math.min(18, font) }}>
        {end === 0 ? 'Ada' : 'Ben'}
      </text>
    </g>
  )
})
