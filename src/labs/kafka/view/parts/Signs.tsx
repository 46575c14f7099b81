import { sum } from 'd3'
import { memoByValue, Plate, StagePart, textWidth } from '../../../../ui/index.ts'

export interface SignText {
  /** From the longest wording to the shortest. */
  text: readonly string[]
  tone?: keyof typeof TONES | undefined
}

/** The room that the signs take at the top of a stage. */
export const SIGNS_HEIGHT = 18

const GAP = 8
const TONES = {
  plain: { fill: '#fffaf0', stroke: 'var(--scene-wood-shade)' },
  sync: { fill: '#c6ece6', stroke: '#2a8a86' },
  allowed: { fill: '#ffd36b', stroke: '#9a6200' },
  broken: { fill: '#f9b4aa', stroke: '#a3261c' },
}

/** The deciding settings and their result, on the beam below the ceiling. The last signs give way if they do not fit. */
export const Signs = memoByValue(function Signs(props: { signs: readonly SignText[]; width: number }) {
  const size = props.width > 1100 ? 17 : props.width > 400 ? 15 : 14
  const layouts = props.signs.flatMap((_, dropped) =>
    [0, 1, 2].map((level) =>
      props.signs.slice(0, props.signs.length - dropped).map(({ text, tone = 'plain' }) => {
        const words = text[Math.min(level, text.length - 1)] ?? ''
        return { words, tone, width: textWidth(words, size, 660) + size * 1.2 }
      }),
    ),
  )
  const lengthOf = (signs: readonly { width: number }[]) => sum(signs, ({ width }) => width + GAP)
  const signs = layouts.find((one) => lengthOf(one) < props.width - GAP) ?? []
  const left = (props.width - lengthOf(signs) + GAP) / 2
  return (
    <StagePart name="settings">
      {signs.map(({ words, tone, width }, i) => {
        const box = { x: left + lengthOf(signs.slice(0, i)), y: 4, width, height: size + 10 }
        return (
          <g key={words} className="kafka-plaque" data-tone={tone}>
            <Plate {...{ box, size }} {...TONES[tone]} rx={6} text={words} weight={660} color="#2f2113" />
          </g>
        )
      })}
    </StagePart>
  )
})
