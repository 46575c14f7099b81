import { nameIds } from '../../base/names.ts'
import { MotionConfig } from 'framer-motion'
import { AnswersContext } from '../../ui/stage/answers.ts'
import { MarkedFaultsContext } from '../../ui/stage/figures/FaultBadges.tsx'
import { memo, useMemo } from 'react'
import { MessageReaderContext } from '../../ui/stage/flights/message-reader.ts'
import { StageChoiceContext } from '../../ui/stage/parts.tsx'
import { SitePanelContext } from '../../ui/stage/site-panel.ts'
import { useArmed, VerbsContext } from '../../ui/stage/verbs/armed.ts'
import { onDemand } from '../../ui/later.ts'
import type { PageState } from '../core/state.ts'
import { answersOf, markedFaultsOf } from '../core/answers/answers.ts'
import { comingStills, cueOf, isAtAnswer, isAtStills } from '../core/time/cues.ts'
import { arrivalOf } from '../core/time/next-stop.ts'
import { ServerPlace } from '../inspect/server/ServerPlace.tsx'
import { messageReader } from '../frame/stage/message-reader.ts'
import { useStore } from '../core/store.ts'
import { Part } from '../frame/controls/Part.tsx'
import { type Shown, useKept, useLabProps, useShown } from '../frame/controls/use-shown.ts'
import { SettingsStrip } from '../frame/dock/LabControls.tsx'
import { headingOf } from '../frame/stage/heading.ts'
import { Loading } from '../frame/stage/Loading.tsx'
import { useBare } from '../frame/stage/use-bare.ts'
import { useOffers } from '../frame/stage/use-offers.ts'
import { isFreePlay, useVerbs } from '../frame/stage/use-verbs.ts'
import { narratorOf } from '../core/time/playback-now.ts'
import { useWelcomeStep } from './header/use-welcome-step.ts'
import '../frame/stage/stage-area.css'

/** From this multiple of a lab's own speed on, a transition would be overtaken by the next one, so there is none. */
const RACING = 10
const INSTANT = { transition: { duration: 0 } }

/** The lab's stage, under the scenario's question or title. */
export const StageArea = memo(function StageArea() {
  const loading = useStore((s) => s.frame === null)
  const embedded = useStore((s) => s.embedded)
  const heading = useStore(headingOf)
  // The first caption is the question itself.
  const isInCaption = useStore((s) => cueOf(s)?.isTitle === true)
  const watching = useStore(narratorOf) === 'cues'
  const isMarked = useStore(marksDamage)
  const showsStills = useShowsStills()
  const showsCause = useStore((s) => s.scenario?.cause?.shown === true && isAtAnswer(s))
  const armed = useArmed()
  const racing = useStore(({ playing, speed, lab }) => playing && speed >= RACING * (lab?.engine.defaults.speed ?? 1))
  return (
    <main className="stage-area" aria-label="Stage" aria-busy={loading}>
      {embedded && <Name />}
      {heading && (
        <h2 className="stage-question" data-stays={watching || undefined} data-in-caption={isInCaption || undefined}>
          {nameIds(heading)}
        </h2>
      )}
      <div className="stage-slot" data-racing={racing || undefined}>
        <Part name="The stage">
          <MotionConfig {...(racing && INSTANT)}>
            <SitePanelContext value={SitePanel}>
              <Slot />
            </SitePanelContext>
          </MotionConfig>
        </Part>
      </div>
      {armed !== null && (
        <Part key={armed} name="This bar">
          <ArmedBar tool={armed} />
        </Part>
      )}
      {!showsStills && <SettingsStrip />}
      {isMarked && (!showsStills || showsCause) && <DamageMark />}
      <ServerPlace of="beat" />
    </main>
  )
})

/** A scenario's caption and a talk leave out the header's count of broken properties. */
function marksDamage(state: PageState): boolean {
  const { scenario, outline, violations, run, frame, presenting, embedded } = state
  if (narratorOf(state) === 'cues') return outline?.breaksRule === true || violations.length > 0
  const isTalk = scenario ? scenario.playback.pace === 'replay' : presenting !== null || embedded
  if (!isTalk) return false
  const hasLoss = (frame?.lostWrites ?? 0) > 0
  return violations.length > 0 || hasLoss || run?.commands.some(({ command }) => command.type === 'wipe') === true
}

/** On a slide there is no top bar to say what this is. */
function Name() {
  const name = useStore((s) => s.scenario?.title ?? s.lab?.engine.about.title ?? '')
  return <h1 className="visually-hidden">Netsplit: {name}</h1>
}

/** The only part that re-renders on every frame. */
function Slot() {
  const shown = useKept(useShown())
  const example = useStore(exampleOf)
  const tool = useStore(toolOf)
  const stills = useStore(comingStills)
  const generation = useStore((s) => s.generation)
  const showsStills = useShowsStills()
  const cause = useStore((s) => (isAtAnswer(s) ? s.scenario?.cause : undefined))
  if (shown === null) return <Loading />
  if (tool !== undefined) return <ToolStage thing={tool} />
  if (example !== undefined) return <ExampleStage key={example} shown={shown} name={example} />
  const pictures = (
    <>
      {!(showsStills && stills) && <LabStage shown={shown} />}
      {stills && <Stills key={generation} stills={stills} shown={showsStills ? shown : null} />}
    </>
  )
  return showsStills && cause?.shown ? <AnswerCause {...{ cause, stills }}>{pictures}</AnswerCause> : pictures
}

/** *Inspect* and a tool in the hand need the run's own stage. */
function useShowsStills(): boolean {
  const armed = useArmed()
  return useStore((s) => isAtStills(s) && !s.details) && armed === null
}

const Stills = onDemand(async () => (await import('../compare/evidence/Stills.tsx')).Stills)

const AnswerCause = onDemand(async () => (await import('../compare/evidence/AnswerCause.tsx')).AnswerCause, Loading)

const ExampleStage = onDemand(async () => (await import('../frame/stage/ExampleStage.tsx')).ExampleStage, Loading)

const DamageMark = onDemand(async () => (await import('../frame/stage/DamageMark.tsx')).DamageMark)

const SitePanel = onDemand(async () => (await import('../play/sites/SitePanel.tsx')).SitePanel)

const ArmedBar = onDemand(async () => (await import('../frame/stage/ArmedBar.tsx')).ArmedBar)

const ToolStage = onDemand(async () => (await import('./ToolStage.tsx')).ToolStage, Loading)

/** The tool that the reader or the current beat shows in place of the stage. */
function toolOf(state: PageState): string | undefined {
  const step = narratorOf(state) === 'steps' ? state.scenario?.steps[state.step] : undefined
  if (state.showsCut || (step?.cut !== undefined && hasArrived(state))) return 'cut'
  const tool = step?.highlight.find((thing) => /^(bytes|history|latency|calculator|review|search) /.test(thing))
  // A step without beats has its calculator beside the stage.
  if (tool?.startsWith('calculator') && step?.kind === undefined) return undefined
  // Only the latencies follow a run that plays on to the next beat.
  return state.playing && step?.task === undefined && !tool?.startsWith('latency') ? undefined : tool
}

/** A beat's cut needs the events up to that beat. */
const hasArrived = (state: PageState): boolean =>
  !state.playing && (state.frame?.moment.at ?? 0) >= (arrivalOf(state, state.step)?.at ?? Infinity)

/** The scenario that the lesson's current step shows in place of its own run. */
function exampleOf(state: PageState): string | undefined {
  if (narratorOf(state) !== 'steps') return undefined
  const things = state.scenario?.steps[state.step]?.highlight
  return things?.find((thing) => thing.startsWith('scenario '))?.slice('scenario '.length)
}

function LabStage({ shown }: { shown: Shown }) {
  const { Stage } = shown.lab.view
  // Loaded ahead, because a late first item would push the others from under the pointer.
  useOffers(shown.lab.view)
  const scene = useWelcomeStep()?.scene
  const bare = useBare() && !scene
  const verbs = useVerbs()
  const own = useStore((s) => (narratorOf(s) === 'cues' ? s.scenario : s.scenario?.steps[s.step])?.stage)
  // Free play keeps the picture of its story, with all its parts.
  const picture = useStore(({ detour, question }) => question && detour?.scenario.steps[detour.step]?.stage?.picture)
  const choice = useMemo(() => own ?? (picture ? { picture, parts: {} } : undefined), [own, picture])
  return (
    <MessageReaderContext value={messageReader}>
      <StageChoiceContext value={scene?.choice ?? choice}>
        <AnswersContext value={useStore(answersOf)}>
          <VerbsContext value={scene?.verbs ?? verbs}>
            <MarkedFaultsContext value={useStore((s) => (scene || isFreePlay(s) ? markedFaultsOf(s) : null))}>
              <Stage {...useLabProps(shown)} {...(scene && { guide: 'script' as const })} bare={bare} />
            </MarkedFaultsContext>
          </VerbsContext>
        </AnswersContext>
      </StageChoiceContext>
    </MessageReaderContext>
  )
}
