import type { ReactNode } from 'react'
import { formatInstant } from '../../base/units.ts'
import { writeRunFile } from '../../files/saved-runs/file.ts'
import { LinkField } from '../frame/controls/LinkField.tsx'
import { fileName, save } from '../frame/controls/save.ts'
import { usePacked } from '../frame/controls/use-packed.ts'
import type { Packed } from './share-comparison.ts'
import { Button, IconButton } from '../../ui/controls/buttons.tsx'
import { actions } from '../core/actions.ts'
import { sharedSides } from './sides/share-sides.ts'

/** Shares the comparison at the current moment. `first` stands before the link, and the children after it. */
export function CompareShare({ first, children }: { first: ReactNode; children: ReactNode }) {
  const ready = usePacked(sharedSides)
  return (
    <section className="compare-share" aria-label="Share this comparison">
      <header>
        <h3>Share this comparison</h3>
        <IconButton icon="close" label="Close the link" onClick={actions.closeDialog} />
      </header>
      {first}
      {ready === null && <p className="dim">Both runs are being packed…</p>}
      {ready === 'failed' && <p role="alert">Both are still being played. Close this and try again.</p>}
      {ready !== null && ready !== 'failed' && (
        <>
          <LinkField
            address={ready.address}
            fingerprint={[ready.shared, ready.shared.beside].map((one) => one?.fingerprint ?? '').join(' and ')}
            says={`Opens both runs beside each other at ${formatInstant(ready.shared.moment.at)}, and compares them anew.`}
          />
          <Button className="small" onClick={() => saveBoth(ready)}>
            Save as a file
          </Button>
          {children}
        </>
      )}
    </section>
  )
}

function saveBoth({ lab, shared }: Packed): void {
  const name = fileName([shared.run.lab, 'compared', formatInstant(shared.moment.at)], 'run.json')
  save(name, new Blob([writeRunFile(lab, shared)], { type: 'application/json' }))
}
