import { useEffect, useState } from 'react'
import type { SearchNews } from '../../../../engine/messages.ts'
import type { SearchResult, SearchGraph } from '../../../../search/types.ts'
import { verdictText } from '../../../../search/words.ts'
import { searchOf, useReportDrawn } from '../../../frame/tools/search-picture.ts'
import { useStore } from '../../../core/store.ts'
import { beatSearch } from './beat-search.ts'
import { meetingPaths } from '../layout.ts'
import { MeetingPaths } from './MeetingPaths.tsx'
import { RandomRuns } from './RandomRuns.tsx'
import { runSearch } from '../search-engine.ts'
import { SearchPicture } from '../SearchPicture.tsx'
import { asSentence, counted } from '../../words.ts'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import { Drawing, isNarrow } from '../../../frame/tools/Drawing.tsx'

/** A beat's picture: a thousand random runs of its cluster, or a search from its moment. */
export function SearchStage({ words }: { words: readonly string[] }) {
  const beat = useStore(searchOf)
  const isThere = useStore((s) => s.frame !== null && s.fired[s.scenario?.steps[s.step]?.part ?? -1] !== undefined)
  if (words[0] === 'runs') return <RandomRuns key={beat} />
  return isThere && <BeatStates key={beat} words={words.join(' ')} />
}

const MAX_LABELS = 8

function BeatStates({ words }: { words: string }) {
  const [news, setNews] = useState<SearchNews | null>(null)
  useEffect(() => {
    const { run, fired, scenario, step } = useStore.getState()
    const from = fired[scenario?.steps[step]?.part ?? -1]
    if (run === null || from === undefined) return
    const asked = beatSearch(words.split(' '))
    return runSearch({ run, from: { at: from.at, steps: from.steps }, ...asked }, setNews).close
  }, [words])
  const isBusy = news === null || (news.type === 'states' && news.result === null && !words.includes('steps='))
  useReportDrawn(!isBusy)
  if (news?.type === 'refused') return <p role="alert">{asSentence(news.why)}</p>
  if (news?.type !== 'states') return <p className="loading" aria-busy />
  const { graph, result } = news
  if (graph !== null && words.endsWith(' steps=1') && graph.edges.length <= MAX_LABELS)
    return <FirstSteps graph={graph} />
  const paths = graph !== null && words.endsWith(' steps=2') ? meetingPaths(graph) : []
  if (paths.length > 0) return <MeetingPaths paths={paths} />
  return (
    <>
      <SearchPicture {...news} isBusy={isBusy} />
      <p className="search-outcome" data-verdict={result?.verdict.type}>
        {result && outcomeOf(result)}
      </p>
    </>
  )
}

function outcomeOf(result: SearchResult): string {
  const { verdict } = result
  if (verdict.type === 'safe') return '✓ Every state was visited, and none breaks a property'
  if (verdict.type !== 'broken') return verdictText(result).headline
  return `✕ The red path breaks a property in ${counted(verdict.trace.steps.length, 'step')}`
}

/** The start and the states that one step reaches, each with that step in words. */
function FirstSteps({ graph: { edges } }: { graph: SearchGraph }) {
  return (
    <div className="search-picture">
      <Drawing label="The start, and the states after one step">
        {({ width, height }) => {
          const size = isNarrow(width) ? 14 : 20
          const words = Math.max(...edges.map(({ label }) => textWidth(label, size, 400)))
          const reach = Math.max(40, Math.min(300, width - words - 90))
          const left = Math.max(16, (width - words - reach - 24) / 2)
          const gap = Math.min(90, height / edges.length)
          const middle = height / 2
          return (
            <>
              {edges.map(({ label, to }, i) => {
                const y = middle + gap * (i - (edges.length - 1) / 2)
                const bend = left + reach / 2
                return (
                  <g key={`${to} ${label}`}>
                    <path
                      className="state-edge"
                      d={`M${left},${middle}C${bend},${middle} ${bend},${y} ${left + reach},${y}`}
                    />
                    <circle className="state" cx={left + reach} cy={y} r={13} />
                    <text x={left + reach + 24} y={y} dy="0.35em" style={{ fontSize: size }}>
                      {label}
                    </text>
                  </g>
                )
              })}
              <circle className="state" cx={left} cy={middle} r={13} />
              <text className="note mid" x={left} y={middle + 34}>
                start
              </text>
            </>
          )
        }}
      </Drawing>
    </div>
  )
}
