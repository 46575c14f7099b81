import { nameIds } from '../../../base/names.ts'
import { type ComponentProps, memo, useEffect, useMemo, useReducer, useRef, useState } from 'react'
import type { Script } from '../../../features/script/script.ts'
import { later, onDemand } from '../../../ui/later.ts'
import { useReadable, useSlowly, wholeState } from '../../frame/controls/use-throttled.ts'
import type { PageState } from '../../core/state.ts'
import type { features } from '../../core/features.ts'
import { useStore } from '../../core/store.ts'
import { actions } from '../../core/actions.ts'
import { isByUser, welcomePart } from '../../core/time/next-stop.ts'
import { type AskedCaption, askWhy } from '../../core/answers/ask.ts'
import { useCaptionWarns } from '../../core/answers/warning.ts'
import { forceLayout } from '../../frame/force-layout.ts'
import { headingOf } from '../../frame/stage/heading.ts'
import { captionOf, READ_MS, type CaptionWords } from '../../frame/caption/caption.ts'
import { CaptionView } from '../../frame/caption/CaptionView.tsx'
import { formatInstant, type Micros, MS } from '../../../base/units.ts'
import type { FreePlay } from '../../frame/caption/free-play.ts'
import { useFreePlay } from '../../frame/caption/use-free-play.ts'
import { withoutCounts } from '../../../features/pace/stretch.ts'
import { TimeLeft } from './TimeLeft.tsx'
import { cueIndexOf, isAtAnswer } from '../../core/time/cues.ts'
import { useScenarioWays } from '../../frame/dock/folding.ts'
import { narratorOf } from '../../core/time/playback-now.ts'
import { isPreparation } from '../../../kernel/run.ts'
import { useWelcomeStep } from '../header/use-welcome-step.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import './free-caption.css'

/** How often the caption is chosen during playback. */
const CHOOSE_MS = 200

const FreePlayWays = onDemand(async () => (await import('../../learn/story/FreePlayWays.tsx')).FreePlayWays)
const GUIDE = <FreePlayWays />
const WAY_BACK = <FreePlayWays isBackOnly />
const PageScenario = onDemand(async () => (await import('../../learn/scenario/PageScenario.tsx')).PageScenario)
const Suggestion = onDemand(async () => (await import('./Suggestion.tsx')).Suggestion)
const Phases = onDemand(async () => (await import('./Phases.tsx')).Phases)
const Spoken = later(async () => (await import('./Spoken.tsx')).Spoken)
const FaultTags = later(async () => (await import('./FaultTags.tsx')).FaultTags)

const SILENT: CaptionWords = { text: '', hint: '', tone: 'plain', seq: null, subject: null }

type CaptionProps = ComponentProps<typeof features.Caption>

/** The caption of the page's run. */
export const Caption = memo(function Caption(props: CaptionProps) {
  return useStore(narratorOf) === 'cues' ? <CueCaption /> : <RunCaption {...props} />
})

/** The words of a scenario that plays by itself. The pacer gives them their time. */
function CueCaption() {
  const state = useCueState()
  const { script, outline, embedded, question } = state
  const free = useFreePlay(state)
  const told = useCurrent(state, free)
  const { text, hint, tone } = told
  const longest = useMemo(() => longestOf(script, outline?.cues), [script, outline])
  return (
    <div ref={forceLayout} className="caption-place" data-watching="">
      <CaptionView
        {...{ text, hint, tone, longest }}
        // On a slide, no question stands above the stage.
        above={'slide' in document.documentElement.dataset && isAtAnswer(state) && question && nameIds(question)}
        guide={useScenarioWays() === 'caption' && <PageScenario />}
        after={!embedded && isAtAnswer(state) && WHAT_IF}
        onWhy={embedded ? undefined : isAtAnswer(state) ? answerExplainer(state, told) : explainer(told)}
      />
      <Spoken text={text} reason={hint} />
    </div>
  )
}

/** A new cue shows at once, and anything else in its own time. */
function useCueState(): PageState {
  const slow = useReadable(wholeState, CHOOSE_MS)
  return useStore((now) => (now.generation === slow.generation && cueIndexOf(now) === cueIndexOf(slow) ? slow : now))
}

function RunCaption({ step }: CaptionProps) {
  const playing = useStore((s) => s.playing)
  const pace = useStore((s) => s.pace)
  const state = useSlowly(wholeState, playing && pace?.isTurning !== true ? CHOOSE_MS : 0)
  const { lab, frame, script, generation, welcome } = state
  const free = useFreePlay(state)
  const current = useCurrent(step ? { ...state, scenario: null } : state, free)
  const told = useLingering(current, generation, playing && pace?.isPaced !== true)
  const next = useWelcomeStep()?.hint
  const { text, hint, tone, wrong, at, until } = welcome
    ? welcomeWords(state, current, told, next)
    : withTitle(told, step?.title)
  const longest = useMemo(() => longestOf(script), [script])
  const hasTools = isFreePlay(state)
  const phases =
    (hasTools || step) && hint === '' ? (free?.phases.filter((phase) => `${phase.text}.` !== text) ?? []) : []
  const whatIf = !step && mayChange(state) && (hasTools || wrong !== undefined || hasActions(state)) && WHAT_IF
  const left = (until ?? 0) - (frame?.moment.at ?? 0)
  return (
    <div ref={forceLayout} className="caption-place" {...marksOf(state, hasTools && !step)}>
      {free && frame && !step && tagsFaults(state) && (
        <FaultTags faults={free.faults} world={frame.world} drawsPartialCuts={lab?.engine.drawsPartialCuts === true} />
      )}
      <CaptionView
        {...{ text, hint, tone, longest }}
        mark={isLongPast(at, state) && <span className="caption-when">At {formatInstant(at ?? 0)}: </span>}
        after={
          <>
            {left > 0 && phases.every((phase) => phase.state !== 'now') && <TimeLeft left={left} />}
            {whatIf && ' '}
            {whatIf}
          </>
        }
        guide={hasTools ? state.detour !== null && WAY_BACK : !step && isOfStory(state) && GUIDE}
        tools={
          step?.guide ??
          (hasTools && (
            <>
              {whatIf}
              {suggestionOf(free)}
            </>
          ))
        }
        offer={phases.length > 0 && <Phases phases={phases} left={left} />}
        onWhy={welcome || (state.embedded && !hasTools) ? undefined : explainer(told, hasTools && !step)}
      />
      <Spoken text={text} reason={hint || (welcome ? '' : spokenReason(told, free))} />
    </div>
  )
}

/** What the styles need to know of the caption. */
const marksOf = ({ detour, scenario }: PageState, isFree: boolean) => ({
  'data-after-story': detour?.scenario.playback.isStory,
  'data-unscripted': scenario === null || undefined,
  'data-free': isFree ? (detour === null ? '' : 'back') : undefined,
})

const withTitle = (told: CaptionWords, title = told.text): CaptionWords =>
  title === told.text ? told : { ...SILENT, text: nameIds(title) }

/** In free play, only an outcome is spoken with a reason: the first sentence of *Why?*. */
function spokenReason({ why = '' }: CaptionWords, free: FreePlay | null): string {
  const state = free?.situation?.state
  if (state === undefined) return why
  return state === 'busy' || state === 'waiting' ? '' : why.replace(/\.\s.*/s, '.')
}

/** It stands beside *Why?*, or after the headline where that row is full. The styles show one of the two. */
const WHAT_IF = (
  <LinkButton
    className="caption-what-if"
    data-what-if=""
    aria-haspopup="dialog"
    title="This run with one thing changed, at another time, with other luck, or many times (V)"
    onClick={() => actions.openDialog('whatIf')}
  >
    What if…
  </LinkButton>
)

function suggestionOf(free: FreePlay | null) {
  if (free === null) return <span className="suggestion" />
  const { state, isHopeless = false } = free.situation ?? {}
  return <Suggestion offers={free.offers} isUrgent={state === 'stuck'} isHopeless={isHopeless} />
}

/** *Why?* explains the caption's own subject. Without a subject and without words, free play opens the list of questions. */
function explainer(told: CaptionWords, isFree = false): (() => void) | undefined {
  const { subject, why } = told
  if (subject !== null || why !== undefined) return () => askWhy(subject, askedAt(told))
  return isFree ? () => askWhy(null, { text: '', isListed: true }) : undefined
}

/** Only a script's words are about a moment. Any other reason is the lab's. */
const askedAt = ({ text, why, subject }: CaptionWords): AskedCaption =>
  subject?.type === 'moment' ? { text, authors: why } : { text, labs: why }

/** *Why?* at a scenario's answer explains what the scenario names, or else the run's latest result. */
function answerExplainer({ scenario, frame }: PageState, told: CaptionWords): () => void {
  const { at = frame?.moment.at ?? 0, of, diagram, why } = scenario?.cause ?? {}
  return () => askWhy({ type: 'moment', at, of, diagram }, { ...askedAt(told), ...(why && { authors: nameIds(why) }) })
}

const isOfStory = ({ question, detour, scenario }: PageState): boolean =>
  (question !== undefined && scenario?.playback.type !== 'cues') ||
  (detour?.scenario ?? scenario)?.playback.isStory === true

/** No story, lesson, challenge or script has the word, and the page has all its controls. */
const isFreePlay = (state: PageState): boolean => mayChange(state) && !isNarrated(state)

const isNarrated = ({ scenario, script, run }: PageState): boolean =>
  scenario?.playback.isStory === true ||
  (script.some(({ title, say }) => (title ?? say) !== null) && run?.commands.some(isByUser) !== true)

/** A story, lesson or script tells its own faults. */
function tagsFaults(state: PageState): boolean {
  const { type, isLocked } = state.scenario?.playback ?? {}
  return type === 'challenge' || (!isLocked && !state.welcome && !isNarrated(state))
}

function welcomeWords(
  state: PageState,
  current: CaptionWords,
  { text, tone }: CaptionWords,
  next = 'Click a server to crash or restart it.',
): CaptionWords {
  const { lab, frame, script, run } = state
  if (run?.commands.some(isByUser)) return { ...SILENT, text, tone, hint: next }
  const part = script[welcomePart(state)]
  const standing = frame === null ? undefined : lab?.view.caption?.(frame.view, frame.world)?.text
  const hint = 'Each heartbeat resets a follower’s timer. If a timer runs out, the servers elect a new leader.'
  return { ...SILENT, tone: current.tone, text: part?.title ?? standing ?? current.text, hint: part?.say ?? hint }
}

/** After this much playback, an event gives way to the present. Bad news stays, with its time. */
const STALE_MS = 7_000

const isLongPast = (at: Micros | undefined, { frame, speed }: PageState): boolean =>
  at !== undefined && (frame?.moment.at ?? 0) - at > STALE_MS * MS * Math.min(speed, 1)

/** The caption of the moment on screen, without the events that have had their time. */
function useCurrent(state: PageState, free: FreePlay | null): CaptionWords {
  const { lab, frame, run, generation, playing } = state
  const [, refresh] = useReducer((count: number) => count + 1, 0)
  // A lab's caption may also depend on a store of its own.
  useEffect(() => lab?.view.subscribe?.(refresh), [lab])
  const [read, setRead] = useState({ generation, upTo: -1, since: 0 })
  const readUpTo = read.generation === generation && (frame?.moment.at ?? 0) >= read.since ? read.upTo : undefined
  const isReady = lab !== null && frame !== null && run?.lab === lab.engine.id
  const more = { readUpTo, free, hasSuggestion: isFreePlay(state) }
  const told = isReady ? withoutHeading(captionOf({ ...state, lab, frame, ...more }), state) : SILENT
  const { at, tone } = told
  useEffect(() => useCaptionWarns.setState(tone === 'bad' || tone === 'allowed'), [tone])
  // Reading takes real time.
  useEffect(() => {
    if (!playing || at === undefined) return
    const timer = setTimeout(
      () => setRead({ generation, upTo: at, since: useStore.getState().frame?.moment.at ?? 0 }),
      STALE_MS,
    )
    return () => clearTimeout(timer)
  }, [at, generation, playing])
  return told
}

/** A challenge or a lesson sets the settings, and an embed may have no controls. */
const mayChange = ({ scenario, welcome }: PageState): boolean =>
  !scenario?.playback.isLocked && !welcome && (document.documentElement.dataset['controls'] ?? 'all') === 'all'

/** In free play after a scenario, its commands count too. */
const hasActions = ({ run, scenario, detour }: PageState) =>
  run?.commands.some((one) => ((scenario ?? detour) ? isByUser(one) : !isPreparation(one)))

/** A scenario opens with its title, which already stands above the stage. */
const withoutHeading = (told: CaptionWords, state: PageState): CaptionWords =>
  told.text === headingOf(state) && told.hint !== '' ? { ...SILENT, hint: told.hint } : told

/** At a constant speed, keeps a sentence for a moment. A pause, an action or a loss replaces it at once. */
function useLingering(next: CaptionWords, generation: number, playing: boolean): CaptionWords {
  const [shown, setShown] = useState({ told: next, generation })
  const since = useRef({ sentence: '', time: 0 })
  const latest = useRef(next)
  const isUrgent =
    !playing ||
    generation !== shown.generation ||
    shown.told.text === '' ||
    (next.tone === 'bad' && shown.told.tone !== 'bad') ||
    (next.wrong !== undefined && shown.told.wrong === undefined)
  const isSame = next.text === shown.told.text
  // A count goes on counting with the stage, within the sentence's time.
  const sentence = withoutCounts(shown.told.text)
  const isDue = isUrgent || withoutCounts(next.text) === sentence
  if (isDue && (!isSame || generation !== shown.generation)) setShown({ told: next, generation })
  useEffect(() => {
    latest.current = next
    if (since.current.sentence !== sentence) since.current = { sentence, time: performance.now() }
  })
  // The timer shows whatever is newest once the sentence has had its time.
  useEffect(() => {
    if (isSame) return
    const left = since.current.time + READ_MS[shown.told.tone] - performance.now()
    const timer = setTimeout(() => setShown({ told: latest.current, generation }), Math.max(0, left))
    return () => clearTimeout(timer)
  }, [isSame, shown, generation])
  return isDue ? next : shown.told
}

type Words = Pick<CaptionWords, 'text' | 'hint'>

function longestOf(script: Script, cues: readonly Words[] = []): Words | undefined {
  const lengthOf = ({ text, hint }: Words) => text.length + hint.length
  const parts = script.map(({ title, say }) => ({ text: title ?? say ?? '', hint: title === null ? '' : (say ?? '') }))
  return [...parts, ...cues].toSorted((a, b) => lengthOf(b) - lengthOf(a))[0]
}
