import { Icon } from '../../../ui/icons.tsx'
import { DialogButton } from '../../frame/controls/DialogButton.tsx'

export function SettingsButton() {
  return (
    <DialogButton
      dialog="settings"
      className="button quiet opens-part dock-all-settings"
      label="Settings"
      title="Timeouts, network, disk, presets, workload, mistakes (O)"
    >
      <Icon name="sliders" size={20} />
      <span>Settings</span>
    </DialogButton>
  )
}
