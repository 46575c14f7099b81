import { memo } from 'react'
import { Icon } from '../../ui/icons.tsx'
import { later, onDemand } from '../../ui/later.ts'
import { actions } from '../core/actions.ts'
import { Part } from '../frame/controls/Part.tsx'
import { RulesButton } from '../frame/controls/RulesButton.tsx'
import { LiveButton } from '../play/live/LiveButton.tsx'
import { SettingsButton } from '../play/settings/SettingsButton.tsx'
import { stepToChange } from '../core/time/step-to-change.ts'
import { useStore } from '../core/store.ts'
import { MAIN_LABS } from '../frame/catalogue/topics.ts'
import { FaultButtons } from '../frame/dock/FaultButtons.tsx'
import { RequestSlot } from '../frame/dock/LabControls.tsx'
import { DockView } from '../frame/dock/DockView.tsx'
import { useNeededControls, useScenarioWays } from '../frame/dock/folding.ts'
import { useIsShortPhone } from '../frame/dock/phone/use-short-phone.ts'
import { ProgressNote } from '../frame/dock/ProgressNote.tsx'
import { Scrubber } from '../frame/dock/Scrubber.tsx'
import { SpeedControl } from '../play/time/SpeedControl.tsx'
import { UnfoldButton } from '../frame/dock/UnfoldButton.tsx'
import { dockOf } from '../core/time/playback-now.ts'
import { QuietButton } from '../../ui/controls/buttons.tsx'
import { TalkButtons } from '../frame/dock/QrButton.tsx'

const Timeline = later(async () => (await import('./Timeline.tsx')).Timeline)
const HiddenControls = onDemand(
  async () => (await import('../frame/dock/HiddenControls.tsx')).HiddenControls,
  SettingsButton,
)
const PageScenario = onDemand(async () => (await import('../learn/scenario/PageScenario.tsx')).PageScenario)
const NextStep = onDemand(async () => (await import('../share/embed/NextStep.tsx')).NextStep)

/** The dock of the page's run. On a first visit it has only the play button. */
export const Dock = memo(function Dock() {
  const playing = useStore((s) => s.playing)
  const disabled = useStore((s) => (s.frame === null ? 'the lab is loading' : null))
  const welcome = useStore((s) => s.welcome)
  const isExplaining = useStore((s) => s.dialog === 'why')
  const presenting = useStore((s) => s.presenting !== null)
  const needed = useNeededControls()
  const open = useStore((s) => s.timeline)
  const lab = useStore((s) => s.lab?.engine.id)
  const hasDozen = useStore((s) => [11, 12].includes(s.frame?.world.processes.length ?? 0))
  const watching = useStore(dockOf) === 'playback'
  const ways = useScenarioWays()
  const embedded = useStore((s) => s.embedded)
  // The requests of the other labs need a row of their own.
  const isSlim = useIsShortPhone() && !embedded && !presenting && !needed && (lab ?? '') in MAIN_LABS
  if (watching && ways === 'dock') return <PageScenario isDock />
  // On a phone, the play button would cover the button that closes *Why?*.
  if (welcome) return isExplaining ? null : <DockView {...{ playing, disabled }} onToggle={actions.toggle} />
  const timeline = open && (
    <div className="timeline" role="group" aria-label="Timeline" data-dozen={hasDozen || undefined}>
      <Part key={lab} name="The timeline">
        <Timeline />
      </Part>
    </div>
  )
  return (
    <DockView
      {...{ playing, disabled, isSlim }}
      above={timeline}
      actions={
        <>
          <RequestSlot key={lab} {...{ needed, isSlim }} />
          <FaultButtons needed={needed} />
        </>
      }
      isFolded={needed !== undefined}
      onStep={needed ? undefined : stepToChange}
      onToggle={actions.toggle}
    >
      <Scrubber />
      {presenting && <RulesButton className="dock-rules" />}
      {needed ? <UnfoldButton /> : <DockTools />}
      <ProgressNote />
    </DockView>
  )
})

function DockTools() {
  const embedded = useStore((s) => s.embedded)
  const presenting = useStore((s) => s.presenting !== null)
  const open = useStore((s) => s.timeline)
  const isShortPhone = useIsShortPhone()
  return (
    <>
      <LiveButton />
      <SpeedControl />
      {presenting || (isShortPhone && !embedded) ? <HiddenControls /> : <SettingsButton />}
      <QuietButton
        className="opens-part dock-timeline"
        aria-label="Timeline"
        aria-expanded={open}
        title="Space-time diagram, single steps, jumps, branches and held messages"
        onClick={() => actions.keepOpen('timeline', !open)}
      >
        <Icon name="timeline" size={20} />
        <span>Timeline</span>
      </QuietButton>
      {presenting && <TalkButtons />}
      {embedded && <NextStep />}
    </>
  )
}
