import { Icon } from '../../ui/icons.tsx'
import { DialogButton } from '../controls/DialogButton.tsx'

export function SettingsButton() {
  return (
    <DialogButton
      dialog="settings"
      icon={<Icon name="sliders" />}
      className="button"
      title="Timeouts, network, disk, presets, workload, mistakes"
    >
      <span>Settings</span>
    </DialogButton>
  )
}
