import { memo } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import { actions } from '../../core/actions.ts'
import { AssignmentButton } from '../../teach/assignment/AssignmentButton.tsx'
import { DialogButton } from '../../frame/controls/DialogButton.tsx'
import { useSuggestion } from '../../frame/dock/suggestion.ts'
import { FileChooser } from '../files/FileChooser.tsx'
import { guideOf, isLessonNarrating } from '../../core/time/next-stop.ts'
import { ChecksBadge } from '../../inspect/side/ChecksBadge.tsx'
import { useStore } from '../../core/store.ts'
import { LabPicker } from './LabPicker.tsx'
import { MoreButton } from './MoreButton.tsx'
import { experimentHere, isSetUp, storyHere } from '../../frame/catalogue/topics.ts'
import { StartButton } from '../../play/start/StartButton.tsx'
import { isExperiment } from '../../core/mode.ts'
import './top-bar.css'

const ABOUT_STORY = 'A short guided story of this topic'

/** The header. A first visit has only the labs, Course, Present and More. */
export const TopBar = memo(function TopBar() {
  const hasRun = useStore((s) => !s.welcome && s.dialog !== 'survey')
  const hasLab = useStore((s) => !s.welcome && s.mode.type !== 'comparison')
  const hasQuestion = useStore((s) => isLessonNarrating(s) && Boolean(s.cameFrom))
  // A later visit opens Raft without the welcome, in a run that is neither story nor experiment.
  const isLanding = useStore((s) => s.mode.type === 'free' && s.detour === null && s.lab?.engine.id === 'raft')
  return (
    <header className="top-bar" lang="en" data-question={hasQuestion || undefined}>
      <h1 className="brand">Netsplit</h1>
      <LabPicker />
      <AssignmentButton />
      {hasLab && <ExperimentButton />}
      {hasLab && isLanding && (
        <button type="button" className="button quiet top-experiment top-story" title={ABOUT_STORY} onClick={storyHere}>
          Story
        </button>
      )}
      {hasLab && <StartButton />}
      <DialogButton
        dialog="course"
        className="button quiet top-course"
        title="Lessons, challenges and scenarios of every lab (G)"
      >
        Course
      </DialogButton>
      <button
        type="button"
        className="button quiet top-wide"
        title="Present in full screen (F)"
        onClick={() => actions.setPresenting('on')}
      >
        Present
      </button>
      {hasRun && <RunButtons />}
      <MoreButton />
      <FileChooser />
    </header>
  )
})

/** *Story* and *Experiment* lead to each other. A lesson leads to the experiment itself, at its end. */
function ExperimentButton() {
  const isCurrent = useStore((s) => isExperiment(s) && !isSetUp(s))
  const isRepeated = useSuggestion((s) => s.offersExperiment)
  if (useStore((s) => guideOf(s.scenario) !== null)) return null
  return (
    <button
      type="button"
      className="button quiet top-experiment"
      data-repeated={isRepeated || undefined}
      title={isCurrent ? ABOUT_STORY : 'A free run of this topic, with things to try'}
      onClick={isCurrent ? storyHere : experimentHere}
    >
      <Icon name={isCurrent ? 'book' : 'flask'} size={18} />
      <span>{isCurrent ? 'Story' : 'Experiment'}</span>
    </button>
  )
}

function RunButtons() {
  const loading = useStore((s) => s.frame === null)
  const inspecting = useStore((s) => s.details)
  // A lesson gives its verdicts in the caption, and a badge would give an answer away.
  const isLesson = useStore((s) => s.mode.type === 'comparison' || (s.scenario?.recap?.length ?? 0) > 0)
  return (
    <>
      <DialogButton
        dialog="share"
        className="button quiet top-wide"
        disabled={loading ? 'the lab is loading' : null}
        title="A link to this run, files, pictures (S)"
      >
        Share
      </DialogButton>
      <button
        type="button"
        className="button quiet opens-part top-inspect"
        aria-expanded={inspecting}
        title="Events, servers, clients, checks, metrics and settings (I)"
        onClick={toggleInspect}
      >
        Inspect
        {!inspecting && !isLesson && <ChecksBadge />}
      </button>
    </>
  )
}

/** A drawer covers Inspect, so it closes too. */
function toggleInspect(): void {
  actions.openDialog(null)
  actions.keepOpen('details', !useStore.getState().details)
}
