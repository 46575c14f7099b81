import { Icon } from '../../../ui/icons.tsx'
import { DialogButton } from '../../frame/controls/DialogButton.tsx'
import { useStore } from '../../core/store.ts'
import { guideOf } from '../../core/time/next-stop.ts'

/** A lesson, a challenge and a comparison keep their run. */
export const useMaySetUp = (): boolean =>
  useStore((s) => s.lab?.engine.start !== undefined && guideOf(s.scenario) === null && s.mode.type !== 'comparison')

/** Opens *Set up*. Beside a topic's name, a phone has room for it only under *More*. */
export function StartButton() {
  if (!useMaySetUp()) return null
  return (
    <DialogButton
      dialog="start"
      className="button quiet top-experiment top-set-up"
      title="Start from your own situation, such as one from a textbook"
    >
      <Icon name="pencil" size={18} />
      <span>Set up</span>
    </DialogButton>
  )
}
