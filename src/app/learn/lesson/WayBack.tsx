import { nameIds } from '../../../base/names.ts'
import { PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { useLabels } from '../../frame/caption/language.ts'
import { useStore } from '../../core/store.ts'
import { backToLesson } from '../../core/lesson/detour.ts'
import './lesson.css'

/** Leads back to the lesson or the exercise that the reader has left. */
export function WayBack() {
  const step = useStore((s) => s.detour?.step ?? 0)
  const say = useLabels()
  const cameFrom = useStore((s) => s.cameFrom)
  // An audience has not left any lesson.
  const isPresenting = useStore((s) => s.presenting !== null)
  if (cameFrom !== null) {
    return (
      <div className="way-back">
        {cameFrom.about !== undefined && <p role="status">{nameIds(cameFrom.about)}</p>}
        <PrimaryButton onClick={() => cameFrom.open()}>
          <Icon name="undo" />
          {cameFrom.label}
        </PrimaryButton>
      </div>
    )
  }
  return (
    <aside className="way-back" aria-label="Lesson paused">
      <p role="status">{isPresenting ? `${say('step')} ${step + 1}` : say('onYourOwn')}</p>
      <PrimaryButton title={`${say('step')} ${step + 1}`} onClick={backToLesson}>
        <Icon name="undo" />
        {say(isPresenting ? 'back' : 'backToLesson')}
      </PrimaryButton>
    </aside>
  )
}
