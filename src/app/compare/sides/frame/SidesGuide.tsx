import { useShallow } from 'zustand/react/shallow'
import { actions } from '../../../actions.ts'
import { GuideView } from '../../../scene/GuideView.tsx'
import { useStore } from '../../../store.ts'
import { backToStory, playSides } from '../sides-controller.ts'
import { useSides } from '../sides-state.ts'
import { progressOf } from '../story.ts'

const BACK = { label: 'Back to the story', open: backToStory }
const COURSE = { label: 'Go on with the course', open: () => actions.openDialog('course') }

/** Leads through the stops of a scene with two sides. */
export function SidesGuide() {
  const progress = useSides(useShallow(progressOf))
  const playing = useSides((s) => s.playing)
  const hasLeft = useSides((s) => s.left !== null)
  const embedded = useStore((s) => s.embedded)
  const onward = hasLeft ? BACK : embedded ? undefined : COURSE
  return <GuideView {...progress} playing={playing} onPlay={() => playSides(true)} onward={onward} />
}
