import { nameIds } from '../../../base/names.ts'
import { useStore } from '../../core/store.ts'

/**
 * Counts broken properties and failed expectations. A missed goal of a challenge is neither, nor is what a story's
 * suggested action has changed.
 */
export function ChecksBadge() {
  const broken = useStore((s) => {
    const names = s.frame?.watched.filter(({ upshot }) => upshot?.held === false).map(({ monitor }) => monitor) ?? []
    return new Set([...names, ...s.violations.map(({ monitor }) => monitor)]).size
  })
  const unmet = useStore((s) => {
    const { length } = s.expectations.filter(({ ok }) => ok === false)
    return length === 0 || s.scenario?.challenge || s.scenario?.converted?.answered || s.wrong ? 0 : length
  })
  return broken + unmet === 0 ? <Unbroken /> : <Count count={broken + unmet} held={false} />
}

/** Warns of a property that the settings do not promise, or else counts those that have withstood a fault. */
function Unbroken() {
  const reason = useStore((s) => s.frame?.watched.find((one) => one.unpromised)?.unpromised)
  // A story names the anomaly in its own words.
  const isStory = useStore((s) => s.question !== undefined && s.scenario?.playback.type !== 'cues')
  const label = useStore((s) => !isStory && s.frame?.watched.find((one) => one.unpromised)?.unpromisedLabel)
  const held = useStore((s) => s.frame?.watched.filter(({ upshot }) => upshot?.held).length ?? 0)
  if (!reason) return held > 0 && <Count count={held} held />
  return (
    label && (
      <span className="badge warn" title={nameIds(reason)}>
        {label}
      </span>
    )
  )
}

function Count({ count, held }: { count: number; held: boolean }) {
  return (
    <span className={held ? 'badge ok' : 'badge bad'}>
      {count}
      <span className="visually-hidden">{held ? ' held' : ' broken'}</span>
      <span aria-hidden="true">{held ? ' ✓' : ' ✗'}</span>
    </span>
  )
}
