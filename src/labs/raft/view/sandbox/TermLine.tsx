import { use } from 'react'
import { who } from '../../../../kit/index.ts'
import { AskWhy, fitLine, hueColor, Label, Mark, memoByValue, textWidth } from '../../../../ui/index.ts'
import type { EntryView } from '../../view-model/view-types.ts'

interface Props extends Pick<EntryView, 'index' | 'term' | 'hue' | 'committed'> {
  server: string
  /** The term of the first no-op that shares the line. */
  since: number
  width: number
  hasTerms: boolean
}

/** The no-op with which a leader begins its term. */
export const TermLine = memoByValue(function TermLine({
  server,
  index,
  term,
  since,
  hue,
  committed,
  width,
  hasTerms,
}: Props) {
  const ask = use(AskWhy)
  const words =
    since < term ? [`terms ${since}–${term}`, `t${since}–${term}`, `t${term}`] : [`term ${term}`, `t${term}`]
  const text = hasTerms ? fitLine(words, width - 16, 14, 600) : 'start'
  const [inner, outer] = [textWidth(text, 14) / 2 + 5, width / 2 - 2]
  const label = `${who(server)}, entry ${index}: ${hasTerms ? '' : 'start, '}no-op, term ${term}, ${committed ? '' : 'not '}committed`
  return (
    <Mark
      id={`${server}:${index}`}
      label={`${label}. Show its causes`}
      data={{ 'data-entry': `${server}:${index}`, 'data-term': term, 'data-committed': committed }}
      onPress={() => ask?.({ type: 'item', process: server, name: String(index) })}
    >
      <g className="raft-term-line" aria-hidden="true" style={{ color: hueColor(hue) }}>
        <title>{label}</title>
        <rect x={-outer} y={-8} width={2 * outer} height={16} />
        <path d={`M${-outer} 0H${-inner}M${outer} 0H${inner}`} />
        <Label text={text} size={13} weight={600} color="currentColor" />
      </g>
    </Mark>
  )
})
