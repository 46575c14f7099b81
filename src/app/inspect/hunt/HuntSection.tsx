import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { useHunt } from './hunt-state.ts'
import { Button } from '../../../ui/controls/buttons.tsx'

/** Opens the hunt from the Checks tab, and shows its progress while the dialog is closed. */
export function HuntSection() {
  const lab = useStore((s) => s.lab?.engine.id)
  const hunt = useHunt((s) => (s.hunt?.huntTarget.lab === lab ? s.hunt : null))
  const found = hunt === null ? 0 : new Set(hunt.found.map(({ monitor }) => monitor)).size
  return (
    <section className="checks checks-hunt section" aria-labelledby="hunt-title">
      <h3 id="hunt-title">Many runs at once</h3>
      <p className="dim">
        {hunt === null
          ? 'Random faults, seed by seed, until a property breaks; then the fewest commands that break it.'
          : `${STATES[hunt.state]}: ${hunt.runs.toLocaleString('en')} of ${hunt.count.toLocaleString('en')} seeds, ${broke(found)}.`}
      </p>
      <Button onClick={() => actions.openDialog('hunt')}>Hunt …</Button>
    </section>
  )
}

const STATES = {
  running: 'A hunt goes on',
  paused: 'A hunt is paused',
  done: 'The last hunt',
  cancelled: 'The last hunt was cancelled',
  failed: 'The last hunt failed',
} as const

const broke = (found: number): string =>
  found === 0 ? 'nothing broke' : found === 1 ? 'one property broke' : `${found} properties broke`
