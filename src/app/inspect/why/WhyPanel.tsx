import { who } from '../../../base/names.ts'
import { keepsIds, spelled } from '../../core/names.ts'
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react'
import { formatInstant, type Micros } from '../../../base/units.ts'
import type { Explanation, Line, Root } from '../../../features/narration/explain.ts'
import { actions } from '../../core/actions.ts'
import { Drawer } from '../../frame/controls/Drawer.tsx'
import { scrollable } from '../../../ui/controls/scrollable.ts'
import { tracked } from '../../../ui/unsettled.ts'
import { client } from '../../core/time/playback.ts'
import { useStore } from '../../core/store.ts'
import { type AskedCaption, askWhy, playOn, useWhy } from '../../core/answers/ask.ts'
import type { PageState } from '../../core/state.ts'
import { Questions } from './Questions.tsx'
import { Reason } from './Reason.tsx'
import { type Offered, useQuestions } from './use-questions.ts'
import { WhyDiagram } from './WhyDiagram.tsx'
import { Button } from '../../../ui/controls/buttons.tsx'
import './why-panel.css'

const ROOTS: Record<Root, string> = {
  user: 'what you did',
  scenario: 'the scenario',
  workload: 'the workload',
  timer: 'a timer',
  chance: 'chance',
  start: 'the start of the run',
}

/** How long the panel waits for an answer before it says that it is searching. Words that go at once would only flicker. */
const ANSWER_WAIT_MS = 400

const SEARCHING = 'Looking for it in the run …'
const CHOOSE = 'Choose a question about this run. Each action that you take brings new ones.'

type Asked = Pick<ReturnType<typeof useWhy.getState>, 'subject' | 'answer' | 'caption'>

/** The list would be in the way of a talk, a lesson, an exercise, or an embed without all its controls. */
const offersQuestions = ({ presenting, scenario }: PageState): boolean =>
  presenting === null &&
  !scenario?.playback.isLocked &&
  (document.documentElement.dataset['controls'] ?? 'all') === 'all'

/** Answers *Why?* with the diagram of the cause, or else in words. `tools` stand in the diagram's corner. */
export function WhyPanel({ tools }: { tools: ReactNode }) {
  const at = useAnswer()
  const shown = useShown()
  const hasList = useStore(offersQuestions)
  const questions = useQuestions(hasList && shown !== null)
  if (shown === null) return null
  const { answer, caption } = shown
  const offered = hasList ? questions : null
  const { diagram = null, further = [] } = (typeof answer === 'string' ? null : answer) ?? {}
  const stage = document.querySelector('.stage-area > .stage-slot')
  if (stage === null || !(diagram || caption?.isListed)) return <WhyWords {...{ ...shown, at, offered }} />
  const words = diagram ? { question: diagram.question, paragraphs: paragraphsOf(caption?.authors) } : wordsOf(shown)
  return <WhyDiagram {...{ ...words, diagram, further, offered, stage, tools }} />
}

/** The words that stand beside the list in place of a diagram. */
function wordsOf({ subject, answer, caption }: Asked) {
  if (subject === null) return { question: 'Why …?', paragraphs: [CHOOSE] }
  const { heading, paragraphs } = reasonOf(caption, typeof answer === 'string' ? null : answer)
  return { question: heading ?? '', paragraphs: paragraphs.length > 0 ? paragraphs : [statusOf(answer)] }
}

const statusOf = (answer: Asked['answer']): string => (typeof answer === 'string' ? answer : SEARCHING)

/** The question on screen. The previous one stays for a moment while the next is searched for. */
function useShown(): Asked | null {
  const asked = useWhy()
  const [shown, setShown] = useState<Asked | null>(null)
  const isPending = asked.subject !== null && asked.answer === null
  if (!isPending && shown !== asked) setShown(asked)
  // The wait needs a timer outside React.
  useEffect(() => {
    const timer = setTimeout(() => setShown(asked), ANSWER_WAIT_MS)
    return () => clearTimeout(timer)
  }, [asked])
  return isPending ? shown : asked
}

const NOTHING = 'Nothing has happened to it yet that needs a reason.'

const paragraphsOf = (text: string | undefined): string[] => text?.split('\n').filter(Boolean) ?? []

/** The first of these that exists: the author's reason, the lab's steps, its words for the headline, the chain of causes. */
function reasonOf(caption: AskedCaption | null, answer: Explanation | null) {
  const heading = caption?.text ?? null
  if (caption?.authors) return { heading, paragraphs: paragraphsOf(caption.authors) }
  if (answer?.question)
    return { heading: spelled(answer.question), paragraphs: answer.steps.map(({ text }) => spelled(text)) }
  if (caption?.labs || answer === null) return { heading, paragraphs: paragraphsOf(caption?.labs) }
  const { summary } = answer.chain
  return { heading, paragraphs: summary.length > 0 ? summary.map((one) => spelled(one)) : [NOTHING] }
}

/** Gives the reason at the caption, and on request the causal chains beside the stage. Each cause links to its instant. */
function WhyWords({ subject, answer, caption, at, offered }: Asked & { at: Micros | null; offered: Offered | null }) {
  const isUnfolded = useWhy((s) => s.isUnfolded)
  const isPlaying = useStore((s) => s.playing)
  // At a scenario's caption, the menu would make the panel cover the stage.
  const hasRoom = useStore((s) => s.scenario === null) || isUnfolded
  const now = useStore((s) => s.frame?.moment.at ?? 0)
  const moved = at !== null && at !== now && (subject?.type === 'process' || subject?.type === 'item')
  const isExplained = answer !== null && typeof answer !== 'string'
  const { heading, paragraphs } = reasonOf(caption, isExplained ? answer : null)
  // A question about the stage leaves a lesson's words in sight.
  const place = useStore((s) => (caption === null && s.scenario?.playback.isLocked ? 'above' : 'over'))
  useMarks([heading, ...paragraphs].join(' '))
  return (
    <Drawer title="Why?" mayFloat atCaption={isUnfolded ? undefined : place}>
      <div ref={scrollable} className="why" aria-busy={subject !== null && answer === null} aria-live="polite">
        <Reason heading={heading} paragraphs={paragraphs} />
        {!isExplained && paragraphs.length === 0 && (
          <p className={answer === null ? 'dim' : undefined}>{statusOf(answer)}</p>
        )}
        {isExplained && answer.chain.lines.length > 0 && (
          <details
            open={isUnfolded}
            onToggle={({ currentTarget }) => useWhy.setState({ isUnfolded: currentTarget.open })}
          >
            <summary>The events</summary>
            <ol className="plain-list">
              {answer.chain.lines.map((line, i) => (
                <LineOf key={line.event.seq} line={line} now={now} first={i === 0} />
              ))}
            </ol>
          </details>
        )}
        {offered && hasRoom && !isPlaying && <Questions {...offered} current={heading} isMenu />}
      </div>
      {moved && subject !== null && (
        <footer>
          <span className="dim">As of {formatInstant(at)}.</span>
          <Button className="small" onClick={() => askWhy({ ...subject })}>
            Ask about {formatInstant(now)}
          </Button>
        </footer>
      )}
    </Drawer>
  )
}

const MOST_MARKS = 60

/** Marks the servers that the words name. The stage belongs to the lab, so this reaches into it. */
function useMarks(words: string): void {
  useEffect(() => {
    const names = new Set(words.split(/\W+/))
    const marks = [...document.querySelectorAll<SVGElement>('.stage-area :is([data-server], [data-client])')]
      .slice(0, MOST_MARKS)
      .filter(({ dataset }) => names.has(who(dataset['server'] ?? dataset['client'] ?? '')))
    for (const mark of marks) mark.setAttribute('data-explained', '')
    return () => marks.forEach((mark) => mark.removeAttribute('data-explained'))
  }, [words])
}

/** Queries the engine when the subject changes. Returns the instant at which the question was asked. */
function useAnswer(): Micros | null {
  const subject = useWhy((s) => s.subject)
  const [at, setAt] = useState<Micros | null>(null)
  const moment = useEffectEvent(() => useStore.getState().frame?.moment.at ?? 0)
  // The cleanup clears the causal past from the diagram.
  useEffect(() => {
    if (subject === null) return
    let wanted = true
    const offersSteps = offersQuestions(useStore.getState())
    void tracked(client.ask({ type: 'why', subject, keepsIds: keepsIds(), offersSteps })).then((answer) => {
      if (!wanted) return
      setAt(moment())
      if (answer.type === 'why') useWhy.setState({ answer: answer.explanation })
      else useWhy.setState({ answer: answer.type === 'error' ? `No answer: ${answer.text}.` : 'No answer.' })
    })
    return () => {
      wanted = false
    }
  }, [subject])
  useEffect(
    () => () => {
      // React's strict mode also runs this cleanup while the panel stays open.
      if (useStore.getState().dialog === 'why') return
      useWhy.setState({ subject: null, answer: null, isUnfolded: false })
      playOn()
    },
    [],
  )
  return at
}

function LineOf({ line: { text, tone, event, root }, now, first }: { line: Line; now: Micros; first: boolean }) {
  const { at, seq } = event
  return (
    <li data-tone={tone} data-root={root ?? undefined} data-first={first || undefined} data-event={seq}>
      <button
        type="button"
        className="why-line row-button"
        aria-current={at === now || undefined}
        title="Go to this moment"
        onClick={() => actions.seek(at)}
      >
        <span className="mono">{formatInstant(at)}</span>
        <span>
          {spelled(text)}
          {root !== null && <em className="why-root">{ROOTS[root]}</em>}
        </span>
      </button>
    </li>
  )
}
