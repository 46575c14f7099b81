import { writeRunFile } from '../../../files/saved-runs/file.ts'
import { sharedComparison } from '../../compare/share-comparison.ts'
import { useStore } from '../../core/store.ts'
import { fileName, save } from '../../frame/controls/save.ts'
import { usePacked } from '../../frame/controls/use-packed.ts'
import { Exports } from '../../share/exports/Exports.tsx'
import { ViewLink, ViewPicture } from './view-parts.tsx'
import { Button } from '../../../ui/controls/buttons.tsx'

/** Both runs as a link, a picture, a run file or an HTML file. */
export function WhatIfShare() {
  const ready = usePacked(sharedComparison)
  if (ready === null) return <p className="dim">Both runs are being packed…</p>
  if (ready === 'failed') return <p role="alert">Both are still being played. Close this and try again.</p>
  const { lab, shared, address } = ready
  const name = [lab.id, 'what-if']
  const title = `What if: ${shared.beside?.names[1]}`
  const { hash } = new URL(address)
  const content = async () => ({ query: { theme: useStore.getState().theme }, link: hash.slice(1) })
  const saveRuns = () =>
    save(fileName(name, 'run.json'), new Blob([writeRunFile(lab, shared)], { type: 'application/json' }))
  return (
    <>
      <ViewLink {...{ title, hash }} says="Opens both runs beside each other at this moment." />
      <ViewPicture title={title} selector=".what-if-picture" nameOf={(format) => fileName(name, format)}>
        <Button onClick={saveRuns}>Run file</Button>
      </ViewPicture>
      <Exports slides={null} html={{ name, says: 'Both runs, to play on a slide.', labs: [lab.id], content }} />
    </>
  )
}
