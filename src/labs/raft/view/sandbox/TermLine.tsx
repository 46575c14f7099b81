import { fitLine, hueColor, Label, memoByValue, Stroke, textWidth, WhyMark } from '../../../../ui/index.ts'
import type { EntryView } from '../../view-model/view-types.ts'
import { entryMark } from '../describe.ts'

interface Props extends Pick<EntryView, 'index' | 'term' | 'hue' | 'committed'> {
  server: string
  /** The term of the first no-op that shares the line. */
  since: number
  width: number
  hasTerms: boolean
}

/** The no-op with which a leader begins its term. */
export const TermLine = memoByValue(function TermLine(props: Props) {
  const { server, term, since, hue, committed, width, hasTerms } = props
  const color = hueColor(hue)
  const words =
    since < term ? [`terms ${since}–${term}`, `t${since}–${term}`, `t${term}`] : [`term ${term}`, `t${term}`]
  const text = hasTerms ? fitLine(words, width - 16, 14, 600) : 'start'
  const inner = textWidth(text, 14) / 2 + 5
  const outer = width / 2 - 2
  const mark = entryMark(server, { ...props, text: hasTerms ? 'no-op' : 'start, no-op' })
  return (
    <WhyMark {...mark}>
      <g aria-hidden="true">
        <title>{mark.label}</title>
        <rect x={-outer} y={-8} width={2 * outer} height={16} fill="transparent" />
        <Stroke d={`M${-outer} 0H${-inner}M${outer} 0H${inner}`} color={color} width={2.5} dash={!committed && '3 6'} />
        <Label text={text} size={13} weight={600} color={color} />
      </g>
    </WhyMark>
  )
})
