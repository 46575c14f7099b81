import { damageText } from '../../../features/run/damage.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { useStore } from '../../core/store.ts'
import { damageNow } from './damage-now.ts'
import './damage-mark.css'

/** Keeps lost writes, broken properties and wiped disks in sight, while the caption goes on to other things. */
export function DamageMark() {
  const text = useStore((s) => damageText(damageNow(s)))
  const first = useStore((s) => damageNow(s).broken[0])
  return (
    <div className="damage-mark" aria-live="polite">
      {first ? (
        <button type="button" title={first.text} onClick={() => askWhy({ type: 'event', seq: first.seq })}>
          {text}
        </button>
      ) : (
        text && <span>{text}</span>
      )}
    </div>
  )
}
