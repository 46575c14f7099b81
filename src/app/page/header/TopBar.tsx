import { memo } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import { actions } from '../../core/actions.ts'
import { AssignmentButton } from '../../teach/assignment/AssignmentButton.tsx'
import { DialogButton } from '../../frame/controls/DialogButton.tsx'
import { RulesButton } from '../../frame/controls/RulesButton.tsx'
import { FileChooser } from '../files/FileChooser.tsx'
import { later, onDemand } from '../../../ui/later.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { LabPicker } from './LabPicker.tsx'
import { goToBook, switchTo } from '../../frame/catalogue/topics.ts'
import { wayOf } from '../../core/address/whereabouts.ts'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { Logo } from '../../frame/controls/Logo.tsx'
import { HAS_ASK, openAsk } from '../../core/pages/open-ask.ts'
import { narratorOf } from '../../core/time/playback-now.ts'
import { hidesRun } from '../../core/mode.ts'
import { Button, QuietButton } from '../../../ui/controls/buttons.tsx'
import { useMenuButton } from '../../../ui/controls/MenuButton.tsx'
import './top-bar.css'

const ChecksBadge = later(async () => (await import('../../inspect/side/ChecksBadge.tsx')).ChecksBadge)

/** The header. An intro and a lesson leave out the tabs. */
export const TopBar = memo(function TopBar() {
  const isWelcome = useStore((s) => s.welcome)
  const isReading = useStore(isReader)
  const hasRun = useStore((s) => !s.welcome && !hidesRun(s))
  const hasTwin = useStore((s) => s.dialog === 'compare')
  const hasLab = useStore((s) => !s.welcome && s.mode.type !== 'comparison')
  const hasQuestion = useStore((s) => narratorOf(s) === 'steps' && Boolean(s.cameFrom))
  return (
    <header className="top-bar" lang="en" data-question={hasQuestion || undefined}>
      <h1 className="brand" aria-label="Netsplit">
        <Logo />
      </h1>
      {hasTwin ? <MyRun /> : <LabPicker hasTabs={!isReading} />}
      <AssignmentButton />
      {hasLab && !hasTwin && <WaySwitch />}
      {HAS_ASK && (
        <Button
          className="top-ask"
          aria-label="Ask"
          aria-haspopup="dialog"
          title="Search everything with a question (/)"
          onClick={() => openAsk()}
        >
          <Icon name="search" size={18} />
          <span>Ask…</span>
          <kbd aria-hidden="true">/</kbd>
        </Button>
      )}
      {!isWelcome && <BookButton />}
      <DialogButton dialog="course" className="button quiet top-course" title="All lessons, by chapter (G)">
        Lessons
      </DialogButton>
      {isWelcome && (
        <DialogButton dialog="exercises" className="button quiet top-exercises" title="All exercises, by chapter">
          Exercises
        </DialogButton>
      )}
      {hasRun && <RunButtons />}
      <MoreButton />
      <FileChooser />
    </header>
  )
})

/** Whether an intro, a lesson or a comparison of two labs is on screen. */
function isReader(state: PageState): boolean {
  if (state.welcome || hidesRun(state)) return false
  return state.mode.type === 'lesson' || state.mode.type === 'comparison' || wayOf(state) === 'story'
}

const BookButton = () => (
  <QuietButton className="top-book" title="Chapters to read, with live figures" onClick={goToBook}>
    Book
  </QuietButton>
)

const MyRun = () => (
  <QuietButton className="top-my-run" title="Back to my run (Esc)" onClick={actions.closeDialog}>
    <Icon name="chevronLeft" /> My run
  </QuietButton>
)

const WAYS = [
  { value: 'story', label: 'Intro' },
  { value: 'experiment', label: 'Free play' },
] as const

/** The switch between *Intro* and *Free play*. It is hidden during a lesson. */
function WaySwitch() {
  const way = useStore(wayOf)
  if (useStore((s) => s.scenario?.playback.isLocked)) return null
  return (
    <div className="top-way" data-both={way === null || undefined}>
      <Segments label="Mode" options={WAYS} value={way} onChange={switchTo} />
    </div>
  )
}

function RunButtons() {
  const inspecting = useStore((s) => s.details)
  // A lesson gives its verdicts in the caption, and a badge would give an answer away.
  const isLesson = useStore((s) => s.mode.type === 'comparison' || (s.scenario?.recap?.length ?? 0) > 0)
  return (
    <>
      <RulesButton />
      <QuietButton
        className="opens-part top-inspect"
        aria-expanded={inspecting}
        title="Events, servers, clients, checks, metrics and settings (I)"
        onClick={toggleInspect}
      >
        Inspect
        {!inspecting && !isLesson && <ChecksBadge />}
      </QuietButton>
    </>
  )
}

/** A drawer covers Inspect, so it closes too. */
function toggleInspect(): void {
  actions.openDialog(null)
  actions.keepOpen('details', !useStore.getState().details)
}

const MoreMenu = onDemand(async () => (await import('./MoreMenu.tsx')).MoreMenu)

/** Opens help, tools, files and the page's settings. */
function MoreButton() {
  const { open, close, button } = useMenuButton()
  return (
    <div className="top-more">
      <QuietButton aria-label="More" title="Help, tools, files and theme" {...button}>
        <Icon name="more" size={20} />
      </QuietButton>
      {open && <MoreMenu onClose={close} />}
    </div>
  )
}
