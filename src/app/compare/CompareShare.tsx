import type { ReactNode } from 'react'
import { formatInstant } from '../../base/units.ts'
import { writeRunFile } from '../../files/saved-runs/file.ts'
import { Icon } from '../../ui/icons.tsx'
import { LinkField } from '../frame/controls/LinkField.tsx'
import { fileName, save } from '../frame/controls/save.ts'
import { usePacked } from '../frame/controls/use-packed.ts'
import type { Packed } from './share-comparison.ts'

/** Shares the comparison at the current moment. */
export function CompareShare({
  pack,
  onClose,
  first,
  children,
}: {
  pack(): Promise<Packed | null>
  onClose(): void
  /** Stands before the link to the runs. */
  first?: ReactNode
  /** Further ways to share it. */
  children?: ReactNode
}) {
  const ready = usePacked(pack)
  return (
    <section className="compare-share" aria-label="Share this comparison">
      <header>
        <h3>Share this comparison</h3>
        <button type="button" className="icon-button" aria-label="Close the link" onClick={onClose}>
          <Icon name="close" />
        </button>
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
          <button
            type="button"
            className="button small"
            onClick={() =>
              save(
                fileName([ready.shared.run.lab, 'compared', formatInstant(ready.shared.moment.at)], 'run.json'),
                new Blob([writeRunFile(ready.lab, ready.shared)], { type: 'application/json' }),
              )
            }
          >
            Save as a file
          </button>
          {children}
        </>
      )}
    </section>
  )
}
