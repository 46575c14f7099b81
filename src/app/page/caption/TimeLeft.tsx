import { type Micros, MS, SECOND } from '../../../base/units.ts'
import { Icon } from '../../../ui/icons.tsx'
import { useStore } from '../../core/store.ts'
import { isHurrying } from '../../core/time/auto.ts'

/** The countdown of a wait, with a sign while the speed *Auto* hurries through it. */
export function TimeLeft({ left }: { left: Micros }) {
  const time = left < SECOND ? `${Math.ceil(left / MS)} ms` : `${(left / SECOND).toFixed(left < 10 * SECOND ? 1 : 0)} s`
  return (
    <span className="caption-left" data-hurried={useStore(isHurrying) || undefined}>
      {` ${time} left `}
      <Icon name="fastForward" />
    </span>
  )
}
