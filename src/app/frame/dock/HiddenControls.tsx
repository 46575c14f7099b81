import { PopoverDialog } from '../../../ui/controls/Popover.tsx'
import { useLabControls } from '../../../ui/controls/row/lab-controls.ts'
import { SettingsGroup } from '../../../ui/controls/row/StageControls.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { usePopoverButton } from '../controls/closing.tsx'

/** Takes the place of *Settings* where the stage has no room for every control: on a phone, and in a presentation. */
export function HiddenControls() {
  const { isOpen, close, button } = usePopoverButton()
  return (
    <div className="dock-hidden">
      <QuietButton className="opens-part" aria-label="More controls" title="More controls" {...button}>
        <Icon name="sliders" size={20} />
      </QuietButton>
      {isOpen && (
        <PopoverDialog label="More controls" className="hidden-controls" takesKeys onClose={close}>
          <Contents onLeave={close} />
        </PopoverDialog>
      )}
    </div>
  )
}

function Contents({ onLeave }: { onLeave(): void }) {
  const all = useLabControls((s) => s.all)
  const hasTimeline = useStore((s) => s.timeline)
  const leaveFor = (open: () => void) => () => {
    onLeave()
    open()
  }
  return (
    <>
      <SettingsGroup controls={all.filter(({ setting }) => setting)} direction="column" />
      <Tool onClick={leaveFor(() => actions.openDialog('settings'))}>Settings</Tool>
      <Tool pressed={hasTimeline} onClick={leaveFor(() => actions.keepOpen('timeline', !hasTimeline))}>
        Timeline
      </Tool>
    </>
  )
}
