import { fitLine, hueColor, Label, memoByValue, textWidth, WhyMark } from '../../../../ui/index.ts'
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
  const { server, term, since, hue, width, hasTerms } = props
  const words =
    since < term ? [`terms ${since}–${term}`, `t${since}–${term}`, `t${term}`] : [`term ${term}`, `t${term}`]
  const text = hasTerms ? fitLine(words, width - 16, 14, 600) : 'start'
  const inner = textWidth(text, 14) / 2 + 5
  const outer = width / 2 - 2
  const mark = entryMark(server, { ...props, text: hasTerms ? 'no-op' : 'start, no-op' })
  return (
    <WhyMark {...mark}>
      <g className="raft-term-line" aria-hidden="true" style={{ color: hueColor(hue) }}>
        <title>{mark.label}</title>
        <rect x={-outer} y={-8} width={2 * outer} height={16} />
        <path d={`M${-outer} 0H${-inner}M${outer} 0H${inner}`} />
        <Label text={text} size={13} weight={600} color="currentColor" />
      </g>
    </WhyMark>
  )
})
