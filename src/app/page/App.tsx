import { useShallow } from 'zustand/react/shallow'
import { AskWhy } from '../../ui/ask-why.ts'
import { useArmed } from '../../ui/stage/verbs/armed.ts'
import { later, onDemand } from '../../ui/later.ts'
import { actions } from '../core/actions.ts'
import { Caption } from './caption/Caption.tsx'
import { Part } from '../frame/controls/Part.tsx'
import { ControlSource } from '../frame/dock/LabControls.tsx'
import { Dock } from './Dock.tsx'
import { DropTarget } from './files/DropTarget.tsx'
import { Ask, Dialogs } from './Dialogs.tsx'
import { Notice } from './Notice.tsx'
import { TopBar } from './header/TopBar.tsx'
import { Welcome } from './header/Welcome.tsx'
import { SkipLink } from './SkipLink.tsx'
import { StageArea } from './StageArea.tsx'
import { stepShowsPanel } from '../frame/stage/use-bare.ts'
import type { PageState } from '../core/state.ts'
import { useStore } from '../core/store.ts'
import { isFrozen } from '../core/frozen.ts'
import { ServerPlace } from '../inspect/server/ServerPlace.tsx'
import { askWhy } from '../core/answers/ask.ts'
import { useLanguage } from '../frame/caption/language.ts'
import { hidesRun, makingOf } from '../core/mode.ts'
import { modes } from '../core/mode-actions.ts'
import { dockOf, narratorOf } from '../core/time/playback-now.ts'
import './app.css'
import './short-phone.css'

/** Includes the Markdown parser, so it loads only for lessons and challenges. */
const Guide = onDemand(async () => (await import('../learn/lesson/Lesson.tsx')).Guide)

/** The stage of two labs may be the page's first content, so it must not wait for the first paint. */
const SidesView = onDemand(async () => (await import('../compare/sides/SidesView.tsx')).SidesView)
const SidesInspect = onDemand(async () => (await import('../compare/sides/frame/SidesInspect.tsx')).SidesInspect)

const SurveyPage = onDemand(async () => (await import('./SurveyPage.tsx')).SurveyPage)
const WhatIfPage = onDemand(async () => (await import('./WhatIfPage.tsx')).WhatIfPage)
const WayBack = onDemand(async () => (await import('../learn/lesson/WayBack.tsx')).WayBack)
const FrozenGuide = onDemand(async () => (await import('./FrozenGuide.tsx')).FrozenGuide)
const Maker = onDemand(async () => (await import('../teach/maker/Maker.tsx')).Maker)
const Present = onDemand(async () => (await import('../teach/present/Present.tsx')).Present)
const SidePanel = later(async () => (await import('../inspect/side/SidePanel.tsx')).SidePanel)

const endPresentation = () => actions.setPresenting(null)

/** What the styles need to know of the page. */
function marksOf(state: PageState) {
  const { embedded, mode, welcome, details, timeline, showsCut, scenario } = state
  const isComparing = mode.type === 'comparison'
  const guide = mode.type === 'challenge' ? 'challenge' : mode.type === 'lesson' ? 'steps' : undefined
  return {
    'data-embedded': embedded || undefined,
    'data-sides': isComparing || undefined,
    'data-lesson': hasGuide(state) ? guide : undefined,
    'data-in-story': scenario?.playback.isStory,
    'data-welcome': welcome || undefined,
    'data-details': (details && !embedded && !welcome) || undefined,
    'data-timeline': (timeline && !isComparing && !welcome) || undefined,
    'data-frontier': showsCut || undefined,
    'data-step-panel': stepShowsPanel(state) || undefined,
  }
}

/** The page: header, stage, caption and dock. Inspect and Timeline exist only while they are open. */
export function App() {
  const embedded = useStore((s) => s.embedded)
  const presenting = useStore((s) => s.presenting !== null)
  const dialogs = useStore(({ dialog, menu }) => dialog !== null || menu !== null)
  const isComparing = useStore((s) => s.mode.type === 'comparison')
  const welcome = useStore((s) => s.welcome)
  const view = useStore((s) => (hidesRun(s) ? s.dialog : null))
  const inspecting = useStore((s) => s.details && !s.embedded) && view === null && !welcome
  // Parts that keep data of a run in their own state start again in another lab.
  const lab = useStore((s) => s.lab?.engine.id)
  const isArmed = useArmed((tool) => tool !== null)
  const marks = useStore(useShallow(marksOf))
  useLanguage(useStore((s) => (isComparing ? undefined : (s.scenario ?? s.detour?.scenario)?.source)))
  return (
    <AskWhy value={askWhy}>
      <div className="shell" {...marks} data-armed={isArmed || undefined}>
        {!embedded && (
          <Part name="The header">
            <TopBar />
          </Part>
        )}
        {welcome && <Welcome />}
        {isComparing ? (
          <Part name="The comparison" onClose={modes.endComparison}>
            <SidesView />
          </Part>
        ) : view ? (
          <Part key={view} name={view === 'survey' ? 'The chart' : 'The comparison'} onClose={actions.closeDialog}>
            {view === 'survey' ? <SurveyPage /> : <WhatIfPage />}
          </Part>
        ) : (
          <>
            <SkipLink />
            <StageArea key={`stage ${lab}`} />
            <BelowStage />
            <ServerPlace of="reader" />
          </>
        )}
        {inspecting && (
          <aside id="side" className="side" lang="en" aria-label="Inspect">
            {isComparing ? <SidesInspect /> : <SidePanel key={lab} />}
          </aside>
        )}
        {presenting && (
          <Part name="The presentation" onClose={endPresentation}>
            <Present />
          </Part>
        )}
        <Notice />
        {dialogs && <Dialogs />}
        <Ask />
        {!embedded && <DropTarget />}
      </div>
    </AskWhy>
  )
}

/** Whether steps or a challenge stand below the stage. */
const hasGuide = (state: PageState): boolean =>
  narratorOf(state) === 'steps' || (!state.embedded && state.scenario?.playback.isLocked === true)

/** A lesson is the only narrator while it runs: its beats replace the caption and, unless Timeline is open, the dock. */
function BelowStage() {
  const guided = useStore(hasGuide)
  const narrating = useStore(narratorOf) === 'steps'
  const docked = useStore(dockOf) !== 'none'
  const editing = useStore((s) => makingOf(s) === 'edit' && s.presenting === null)
  const frozen = useStore(isFrozen)
  const lab = useStore((s) => (s.welcome ? undefined : s.lab?.engine.id))
  const astray = useStore((s) => s.cameFrom !== null || (s.detour !== null && !s.detour.scenario.playback.isStory))
  return (
    <>
      {(guided || editing || astray) && (
        <div className="guide-place">
          <Part name="The lesson">{editing ? <Maker /> : guided ? <Guide /> : <WayBack />}</Part>
        </div>
      )}
      {!narrating && !editing && <Part name="The caption">{frozen ? <FrozenGuide /> : <Caption />}</Part>}
      {lab !== undefined && <ControlSource key={lab} />}
      {docked && (
        <Part name="The dock">
          <Dock />
        </Part>
      )}
    </>
  )
}
