import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { type Mood, Person } from '../../../../ui/stage/figures/Person.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { type Exchange, hueOf, missedValue, type Said } from '../answers.ts'
import type { Situation } from '../use-situation.ts'
import { clientPlace, type Seating, type Sizes } from './seating.ts'

interface Words {
  title: string
  text: string
  mood: Mood
  hue?: number | null
  /** The guarantee that the answer breaks. */
  broken?: Said['broken']
}

/** A client at each end of the shelf, with this store's answer to the latest request on that side. */
export function Clients(props: { name: string; side: 0 | 1; situation: Situation } & Pick<Seating, 'sizes' | 'row'>) {
  const { name, side, situation, sizes } = props
  const { latest, opposite, apart, isJustHealed } = situation
  const clients = ([0, 1] as const).map((end) => {
    const exchange = [latest, opposite].find((one) => one && apart.includes(one.via ?? '') === (end === 0))
    const words = isJustHealed ? undefined : exchange && wordsOf(exchange, exchange.said[side])
    const label = exchange !== undefined && exchange === latest ? `${name} answers` : undefined
    if (sizes.strip > 0) return <SmallClient key={end} {...{ end, sizes, label }} words={label ? words : undefined} />
    return <Client key={end} {...{ end, sizes, label }} words={words} />
  })
  return (
    <>
      {clients}
      <Reply {...props} />
    </>
  )
}

/** Over a cut-off server that was asked: how few servers it reaches, or that its answer is out of date. */
function Reply({
  side,
  situation,
  sizes,
  row,
}: { side: 0 | 1; situation: Situation } & Pick<Seating, 'sizes' | 'row'>) {
  const { latest, apart, servers, network } = situation
  const { floor, size, font, gap, left } = sizes
  const asked = row.find(({ id }) => id === latest?.via && apart.includes(id))
  const said = latest?.said[side]
  if (asked === undefined || said === undefined || network !== 'split' || !situation.isAskedSinceCut) return null
  if (said.kind === 'waiting' || gap - left - sizes.side < font * 10.5 || floor - size * 1.22 < font * 4.4) return null
  const missed = missedValue(said)
  if (missed !== undefined)
    return (
      <g className="sides-stale" transform={`translate(${asked.x - font} ${floor - size * 1.22 - font * 2.6})`}>
        <text className="name mid" style={{ fontSize: font * 1.2 }}>
          Old answer
        </text>
        <text className="mid" y={font * 1.4} style={{ fontSize: font }}>
          it is really {missed}
        </text>
      </g>
    )
  if (said.broken !== 'not available') return null
  const within = { x: left, y: 0, width: gap - left - 62, height: floor }
  const text = `Only ${apart.length} of ${servers.length}.`
  return (
    <Bubble
      to={{ x: asked.x - 4, y: floor - size * 1.22 }}
      title="I can’t tell"
      text={text}
      size={font}
      within={within}
    />
  )
}

function wordsOf({ text: request, via }: Exchange, { kind, text, values, broken }: Said): Words {
  const server = via ?? 'the store'
  const key = /^read (.*)/.exec(request)?.[1]
  const what = key === undefined ? request.replace(/^write /, '') : key.length > 2 ? `the ${key}` : key
  // One side's engine may report a new request a frame later than the other's.
  if (kind === 'waiting' || text === 'not asked')
    return {
      title: key === undefined ? `Save ${what}` : `What is ${what}?`,
      text: `I am asking ${server}.`,
      mood: 'calm',
    }
  if (kind === 'none')
    return { title: text === 'no answer' ? 'No answer' : text, text: 'I give up.', mood: 'worried', broken }
  if (kind === 'ok') return { title: `Saved: ${what}`, text: `${server} said “${text}”.`, mood: 'happy' }
  return {
    title: text,
    text: `Thanks, ${server}!`,
    mood: 'happy',
    hue: values.length === 1 ? hueOf(values[0]) : null,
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
          text={words.broken ? `This store is ${words.broken}.` : words.text}
          hue={words.hue}
          bad={Boolean(words.broken)}
          size={sizes.font}
        />
      )}
    </g>
  )
})

const Client = memoByValue(function Client({ end, sizes, words, label }: ClientProps) {
  const { size, font, side, shelf, width, left, floor } = sizes
  const { x, y } = clientPlace(sizes, end)
  const height = Math.min(Math.max(size * 1.08, 90), floor - font * 5.4)
  return (
    <g role={label && 'group'} aria-label={label}>
      <Person {...{ x, y }} {...LOOKS[end]} size={height} mood={words?.mood ?? 'calm'} />
      {words !== undefined && (
        <Bubble
          to={{ x, y: y - height - 6 }}
          title={words.title}
          text={words.text}
          hue={words.hue}
          size={font}
          maxWidth={side + 30}
          within={{ x: left, y: 0, width: width - left, height: floor }}
        />
      )}
      <text className="sides-name mid" x={x} y={floor + shelf / 2 + font * 0.33} style={{ fontSize: font }}>
        {end === 0 ? 'Ada' : 'Ben'}
      </text>
    </g>
  )
})
