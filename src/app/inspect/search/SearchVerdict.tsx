import type { ReactNode } from 'react'
import type { SearchJob } from '../../../engine/messages.ts'
import type { SearchGraph, SearchResult } from '../../../search/types.ts'
import { showsLittle, verdictText } from '../../../search/words.ts'
import { Icon, type IconName } from '../../../ui/icons.tsx'
import { spelled } from '../../core/names.ts'
import { pathTo } from './layout.ts'
import { openPath, type OpenPath, openPathTo } from './open-path.ts'
import { cancelSearch, chooseStart, nearestStart, searchOn, useSearch } from './search-controller.ts'
import { asSentence, counted } from '../words.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'

type Tone = 'plain' | 'bad' | 'good' | 'open'
const SIGNS: Record<Tone, IconName> = { plain: 'orders', bad: 'close', good: 'check', open: 'question' }
const TONES = { broken: 'bad', reached: 'good', safe: 'good', unreachable: 'good', unfinished: 'open' } as const

interface Said {
  tone: Tone
  headline: string
  details: readonly string[]
  more?: readonly string[]
  button?: { label: string; isQuiet?: boolean; press(): void } | undefined
}

/** What the search has found so far, and the one thing to do next. */
export function SearchVerdict() {
  const state = useSearch()
  const { job, news, start } = state
  const small = start === 'here' ? nearestStart(state) : undefined
  const toSmall = small && { label: 'Search a small cluster', press: () => void chooseStart(small) }
  if (news?.type === 'refused' && news.about?.field === 'goal')
    return <Verdict tone="open" headline="Change the goal." details={[asSentence(news.about.problem)]} />
  if (news?.type === 'refused')
    return <Verdict tone="open" headline="This cannot be searched." details={[asSentence(news.why)]} button={toSmall} />
  if (job !== null && news?.result) {
    const said = resultOf(job, news.result)
    const { verdict } = news.result
    return (
      <Verdict {...said} button={said.button ?? (toSmall && { ...toSmall, isQuiet: true })}>
        {verdict.type === 'reached' && (
          <LinkButton onClick={() => searchOn(job, verdict.trace)}>Search on from there</LinkButton>
        )}
      </Verdict>
    )
  }
  const depth = job?.stages ? 0 : (news?.progress.completeDepth ?? 0)
  return (
    <Verdict
      isBusy
      tone="plain"
      headline={job?.stages ? 'Searching stage by stage…' : 'Trying every order…'}
      details={[
        depth > 0 ? `Every order of up to ${counted(depth, 'step')} is checked.` : '',
        'A step is one event, such as a message that arrives. Orders that end in the same state are followed only once.',
      ]}
      button={job === null ? undefined : { label: 'Cancel', isQuiet: true, press: cancelSearch }}
    />
  )
}

function resultOf(job: SearchJob, result: SearchResult): Said {
  const { verdict } = result
  const { headline, details, more } = verdictText(result)
  const tone: Tone = verdict.type === 'safe' && showsLittle(result) ? 'open' : TONES[verdict.type]
  const said = { tone, headline, more, details: details.map((text) => spelled(text)) }
  if (!('trace' in verdict)) return said
  const path = { ...pathOf(job, verdict), trace: verdict.trace }
  return { ...said, button: { label: 'Watch it step by step', press: () => openPath(job, path) } }
}

function pathOf({ request }: SearchJob, verdict: SearchResult['verdict']): Pick<OpenPath, 'name' | 'ending'> {
  if (verdict.type !== 'broken')
    return { name: 'Path to the goal', ending: { tone: 'good', text: `The goal holds: ${request.goal}.` } }
  const text = `A property is broken: ${spelled(verdict.text).replace(/\.$/, '')} (${verdict.monitor}).`
  return { name: 'Counterexample', ending: { tone: 'bad', text } }
}

/** The state that the user chose in the graph. */
export function ChosenState(props: { job: SearchJob; graph: SearchGraph; chosen: number; onBack(): void }) {
  const { job, graph, chosen, onBack } = props
  const path = pathTo(graph, chosen)
  return (
    <Verdict
      tone="plain"
      headline={
        chosen === 0
          ? 'The search starts in this state.'
          : `This state is ${counted(path.length, 'step')} from the start.`
      }
      details={[path.map(({ label }, i) => `${i + 1}.\u00A0${spelled(label)}`).join('\u2003')]}
      button={chosen === 0 ? undefined : { label: 'Watch it step by step', press: () => openPathTo(job, chosen) }}
    >
      <LinkButton onClick={onBack}>Back to the verdict</LinkButton>
    </Verdict>
  )
}

function Verdict(props: Said & { isBusy?: boolean; children?: ReactNode }) {
  const { tone, headline, details, more, button, isBusy, children } = props
  return (
    <section className="search-verdict" aria-label="Verdict" data-tone={tone}>
      <span className="search-sign">
        <Icon name={SIGNS[tone]} size={22} />
      </span>
      <h3 aria-live="polite">{headline}</h3>
      <p aria-live={isBusy ? undefined : 'polite'}>
        {details.join(' ')} {children}
        {more !== undefined && more.length > 0 && <span className="search-limits">{more.join(' ')}</span>}
      </p>
      {button && (
        <button type="button" className={`button ${button.isQuiet ? '' : 'primary'}`} onClick={button.press}>
          {button.label}
        </button>
      )}
    </section>
  )
}
