import { useContext, useState } from 'react'
import { castOf } from '../../../base/cast.ts'
import { formatInstant, type Micros } from '../../../base/units.ts'
import { isWrong, type JudgedAnswer } from '../../../check/answers/judged-answer.ts'
import { AskWhy } from '../../../ui/ask-why.ts'
import { Icon } from '../../../ui/icons.tsx'
import { NUMBERS } from '../../../ui/numbers.ts'
import { Person } from '../../../ui/stage/figures/Person.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { duration } from '../side/metrics/format.ts'
import type { Bar } from './diagram/track.ts'
import type { Judged } from './judge-client.ts'
import { type RowVerdict, rowVerdict } from './row-verdict.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import './operation-list.css'

const PAGE = 6
const LATER: RowVerdict = { word: 'later', tone: 'none' }
const SIGNS = { ok: '✓', warn: '!', bad: '✕', none: '' }

/** What a run knows about its requests, and a file does not. */
export interface RunRequests {
  /** Requests after the moment on screen. They stay listed, so that a click can lead back to them. */
  later: readonly Bar[]
  /** Judges at least these requests. */
  judge(ids: readonly string[]): readonly JudgedAnswer[]
  onGo(bar: Bar): void
}

interface ListProps {
  bars: readonly Bar[]
  judged: Judged | null
  /** Whether the store promises less than linearizability. */
  isWeak: boolean
  timed: boolean
  run: RunRequests | undefined
}

/** The requests, newest first, one page at a time. */
export function OperationList({ bars, judged, isWeak, timed, run }: ListProps) {
  const all = bars.concat(run?.later ?? [])
  const [end, turnTo] = usePage(all.length, bars.length)
  const shown = all.slice(Math.max(0, end - PAGE), end).toReversed()
  const answers = run?.judge(shown.map(({ id }) => id)) ?? []
  const wrong = answers.findLast(isWrong)
  const stuck = new Set(judged?.found.partitions.flatMap((part) => (part.verdict === 'illegal' ? [part.stuck] : [])))
  const verdictOf = ({ id, verdict, place, flaw }: Bar): RowVerdict => {
    if (flaw !== undefined) return { ...flaw, tone: 'warn' }
    const answer = answers.find(({ operation }) => operation === id)
    return rowVerdict(verdict, answer, stuck.has(place ?? -1) ? (isWeak ? 'warn' : 'bad') : undefined)
  }
  const longest = timed ? Math.max(1, ...shown.map(took)) : null
  const go = (bar: Bar) => {
    turnTo(end)
    run?.onGo(bar)
  }
  return (
    <section className="operations" aria-label="Requests">
      {all.length > PAGE && <Pages count={all.length} end={end} onTurn={turnTo} />}
      {wrong !== undefined && !shown.some(({ id }) => id === wrong.operation) && (
        <button
          type="button"
          className="operations-wrong"
          data-tone={rowVerdict('ok', wrong).tone}
          onClick={() => turnTo(all.findIndex(({ id }) => id === wrong.operation) + 1)}
        >
          {wrong.text} <u>Show it</u>
        </button>
      )}
      <ol className="plain-list">
        {shown.map((bar, i) => (
          <Row
            key={bar.id}
            {...{ bar, longest }}
            verdict={end - i > bars.length ? LATER : verdictOf(bar)}
            onGo={run && go}
          />
        ))}
      </ol>
    </section>
  )
}

/** The number of the page's newest request. It follows the run until the user turns to an older page. */
function usePage(count: number, asked: number) {
  const [held, hold] = useState<{ end: number; count: number } | null>(null)
  const holds = held !== null && (count === held.count || (count > held.count && held.end < held.count))
  const end = holds ? held.end : count - Math.floor((count - Math.max(1, asked)) / PAGE) * PAGE
  return [Math.min(count, Math.max(PAGE, end)), (to: number) => hold({ end: to, count })] as const
}

function Pages({ count, end, onTurn }: { count: number; end: number; onTurn(end: number): void }) {
  return (
    <div className="operations-pages">
      <span>
        {NUMBERS.format(end - PAGE + 1)}–{NUMBERS.format(end)} of <b>{NUMBERS.format(count)} requests</b>
      </span>
      {end + PAGE < count && <LinkButton onClick={() => onTurn(count)}>Newest</LinkButton>}
      <Tool
        className="icon-button small quiet"
        label="Newer requests"
        title="Newer requests"
        disabled={end < count ? null : 'these are the newest'}
        onClick={() => onTurn(end + PAGE)}
      >
        <Icon name="chevronUp" />
      </Tool>
      <Tool
        className="icon-button small quiet"
        label="Older requests"
        title="Older requests"
        disabled={end > PAGE ? null : 'these are the oldest'}
        onClick={() => onTurn(end - PAGE)}
      >
        <Icon name="chevronDown" />
      </Tool>
    </div>
  )
}

const took = ({ call, end }: Bar): Micros => (end ?? call) - call

interface RowProps {
  bar: Bar
  verdict: RowVerdict
  /** The longest duration on the page; null if the history has no times. */
  longest: Micros | null
  onGo: ((bar: Bar) => void) | undefined
}

function Row({ bar, verdict, longest, onGo }: RowProps) {
  const ask = useContext(AskWhy)
  const { word, tone, note } = verdict
  const Body = onGo === undefined ? 'div' : 'button'
  const when = formatInstant(bar.call)
  return (
    <li data-operation={bar.id} data-tone={tone}>
      <Body
        className="operation"
        {...(onGo && { title: `Asked at ${when}. Go to the answer`, onClick: () => onGo(bar) })}
      >
        <Face name={bar.client} isWorried={tone === 'warn' || tone === 'bad'} />
        <span>
          <b>{bar.client}:</b> {bar.text}
        </span>
        <span className="operation-answer">
          {tone === 'none' ? (
            `asks at ${when}`
          ) : (
            <>
              → <b>{bar.told}</b>
            </>
          )}
          {note && ` · ${note}`}
          {onGo === undefined && ` · ${bar.id}`}
        </span>
        {longest !== null && bar.end !== null && (
          <span className="operation-took">
            <i style={{ width: `${(3 * took(bar)) / longest}em` }} />
            <span>{took(bar) === 0 ? 'at once' : duration(took(bar))}</span>
          </span>
        )}
        <span className="operation-verdict">
          <span aria-hidden="true">{SIGNS[tone]}</span> {word}
        </span>
      </Body>
      {ask !== null && onGo !== undefined && (
        <LinkButton
          disabled={verdict === LATER}
          aria-label={`Why did ${bar.client} hear this of ${bar.text}?`}
          onClick={() =>
            ask(bar.seq === undefined ? { type: 'operation', id: bar.id } : { type: 'event', seq: bar.seq })
          }
        >
          Why?
        </LinkButton>
      )}
    </li>
  )
}

/** A client that is not of the cast gets its initial. */
function Face({ name, isWorried }: { name: string; isWorried: boolean }) {
  return (
    <svg viewBox="-39 -146 78 78" aria-hidden="true">
      {castOf(name).name === name ? (
        <Person who={name} mood={isWorried ? 'worried' : 'calm'} />
      ) : (
        <text y={-94} fontSize={36} fontWeight={650} textAnchor="middle" fill="var(--dim)">
          {name.slice(0, 1).toUpperCase()}
        </text>
      )}
    </svg>
  )
}
