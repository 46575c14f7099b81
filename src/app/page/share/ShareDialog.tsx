import { formatInstant } from '../../../base/units.ts'
import { writeRunFile } from '../../../files/saved-runs/file.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { MakePart } from '../../teach/maker/MakePart.tsx'
import { useStore } from '../../core/store.ts'
import { subjectsOf } from '../../share/image-export/subjects.ts'
import { VideoPart } from '../../share/video/VideoPart.tsx'
import { fileName, save } from '../../frame/controls/save.ts'
import { LinkPart, type Links } from './LinkPart.tsx'
import { addressOf, sharedNow } from '../../core/keep/shared-now.ts'
import { usePacked } from '../../frame/controls/use-packed.ts'
import { ImagePart } from '../../share/sharing/ImagePart.tsx'
import { type FilePartProps, ScenarioPart } from '../../share/sharing/ScenarioPart.tsx'
import { TracePart } from '../../share/sharing/TracePart.tsx'
import { runOwner } from '../../core/worker/filters.ts'
import { TalkPart } from './TalkPart.tsx'
import { Button } from '../../../ui/controls/buttons.tsx'
import '../../share/sharing/share-dialog.css'

/** Shares the run as a link or file. Pauses the run, because a single moment is shared. */
export function ShareDialog() {
  const recording = runOwner()?.recording
  return recording === undefined ? <ShareRun /> : <ShareRecording bytes={recording} />
}

function ShareRecording({ bytes }: { bytes: Uint8Array }) {
  return (
    <Modal title="Share" className="share-dialog">
      <p>A recording has no link. Send its file: dropped on the page, it opens at the first wrong answer.</p>
      <Button onClick={() => save('run.recording', new Blob([bytes.slice()]))}>Save the recording</Button>
    </Modal>
  )
}

function ShareRun() {
  const ready = usePacked(pack)
  return (
    <Modal title="Share" className="share-dialog share-run">
      {ready === null && <p className="dim">The run is being packed…</p>}
      {ready === 'failed' && <p role="alert">The run changed while it was packed. Close this and try again.</p>}
      {ready !== null && ready !== 'failed' && (
        <div className="share-columns">
          <LinkPart {...ready} />
          <div className="share-talk">
            <TalkPart address={ready.address} />
            <MakePart />
          </div>
          <div>
            <Files {...ready} />
          </div>
        </div>
      )}
    </Modal>
  )
}

async function pack(): Promise<Links | null> {
  const shared = await sharedNow()
  if (shared === null) return null
  const beginning = { ...shared, moment: { at: 0, steps: 0 }, fingerprint: null }
  return { shared, ...addressOf(shared), fromStart: addressOf(beginning).address }
}

function Files({ shared }: Links) {
  const title = useStore((s) => s.scenario?.title ?? '')
  const lab = useStore((s) => s.lab)
  if (lab === null) return null
  const name = (extension: string) => fileName([lab.engine.id, title, formatInstant(shared.moment.at)], extension)
  return (
    <>
      <VideoPart at={shared.moment.at} name={name} />
      <ImagePart
        subjects={subjectsOf(lab.view, shared.run.setup)}
        title={lab.engine.about.title}
        at={shared.moment.at}
        name={name}
      />
      <FilePart lab={lab.engine} shared={shared} name={name} />
    </>
  )
}

function FilePart({ lab, shared, name }: FilePartProps) {
  return (
    <section aria-labelledby="share-files">
      <h3 id="share-files">Files</h3>
      <div className="share-picture">
        <Button
          title="JSON. Dropped on the page, it opens this moment again"
          onClick={() => save(name('run.json'), new Blob([writeRunFile(lab, shared)], { type: JSON_TYPE }))}
        >
          Save the run
        </Button>
        <ScenarioPart lab={lab} shared={shared} name={name} />
        <TracePart lab={lab} shared={shared} name={name} />
      </div>
    </section>
  )
}

const JSON_TYPE = 'application/json'
