import { Icon } from '../../ui/icons.tsx'
import { useStore } from '../store.ts'
import { backToLesson } from './detour.ts'
import './lesson.css'

/** Says that the reader has left the lesson, and leads back to it. */
export function WayBack() {
  const step = useStore((s) => s.detour?.step ?? 0)
  return (
    <aside className="way-back" aria-label="Lesson paused">
      <p role="status">You are on your own now.</p>
      <button type="button" className="button primary" title={`To step ${step + 1}`} onClick={backToLesson}>
        <Icon name="undo" />
        Back to the lesson
      </button>
    </aside>
  )
}
