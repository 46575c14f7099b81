import { formatInstant } from '../../../base/units.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { useThrottled } from '../controls/use-throttled.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

/** Shows the progress of a long seek or search, with a stop button. */
export function ProgressNote() {
  const latest = useStore((s) => s.progress)
  const progress = useThrottled(latest, 60)
  const loading = useStore((s) => s.loading && s.frame !== null)
  if (latest === null || progress === null)
    return loading ? (
      <span className="late dock-note" role="status">
        Loading …
      </span>
    ) : null
  const { at, target } = progress
  // A forward seek stops where it has got to. A backward search stays at the displayed instant.
  const stop = () => {
    const shownAt = useStore.getState().frame?.moment.at ?? 0
    actions.pause()
    actions.seek(target > shownAt ? Math.max(at, shownAt) : shownAt)
  }
  return (
    <div className="dock-note progress">
      <progress
        max={progress.target}
        value={progress.at}
        aria-label={`Running on to ${formatInstant(progress.target)}`}
      />
      <span className="mono">{formatInstant(progress.at)}</span>
      <QuietButton className="small" title="Stop here" onClick={stop}>
        Stop
      </QuietButton>
    </div>
  )
}
