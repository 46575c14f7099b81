import { use, useState } from 'react'
import { Tool } from '../../../ui/Tool.tsx'
import { recall } from '../../core/preferences.ts'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { Modal } from '../../frame/controls/Modal.tsx'
import type { Chapter } from '../../read/chapter.ts'
import { isNamed } from '../../read/figures/figure.ts'
import { LabsContext } from '../../read/figures/labs.ts'
import { LiveContext, type Shared } from '../../read/text/live.ts'
import { type DeckChoices, LinksAndNotes, Progress } from '../../share/exports/DeckFields.tsx'
import { type MakeFile, useExport } from '../../share/exports/use-export.ts'
import { hostedAddress } from '../../share/slides/hosted-address.ts'
import { figureAddress, figureCode } from './figure/figure-address.ts'
import type { LectureFormat } from './save/make-lecture.ts'

/** Without a public address, links lead to this computer, from which its owner may well present. */
const pageAddress = (): string =>
  hostedAddress(location, recall('hosted')) ||
  (location.protocol === 'file:' ? '' : location.origin + location.pathname)

/** Saves a chapter's lecture, or gives the code that puts one figure into a deck. */
export function ShareDialog({ chapter, lecture, picture, onClose }: Shared & { chapter: Chapter; onClose(): void }) {
  const named = picture && isNamed(picture.figure) && { figure: picture.figure, choices: picture.choices }
  const page = pageAddress()
  return (
    <Modal title={lecture ? 'Save the lecture' : 'Embed this figure'} className="share-dialog" onClose={onClose}>
      {lecture && <SaveLecture chapter={chapter} />}
      {named && (
        <div className="exports">
          {lecture && <h3>Embed this slide’s figure</h3>}
          <LinkField
            label="Slide code"
            address={figureCode(page || 'netsplit/', chapter.name, named)}
            says={
              <>
                Paste this code into a slide of reveal.js, Quarto or Marp. The figure stays live, and follows your
                clicker. It loads from {page || 'a copy of Netsplit in the folder “netsplit” beside your deck'}.{' '}
                <a className="link-button" href={figureAddress(chapter.name, named)} target="_blank" rel="noreferrer">
                  Open it alone
                </a>
              </>
            }
            fingerprint={null}
          />
        </div>
      )}
    </Modal>
  )
}

const FORMATS: Record<LectureFormat, [label: string, about: string]> = {
  pdf: ['PDF', 'The notes are comments'],
  pptx: ['PowerPoint', 'With text that you can edit. Keynote and Google Slides import it'],
  zip: ['Markdown', 'A ZIP file with a deck for Marp, one for Quarto, and their pictures'],
}

function SaveLecture({ chapter }: { chapter: Chapter }) {
  const labs = use(LabsContext)
  const live = use(LiveContext)
  const [choices, setChoices] = useState<DeckChoices>(() => ({ url: pageAddress(), notes: true }))
  const { progress, said, start, cancel } = useExport()
  const maker =
    (format: LectureFormat): MakeFile =>
    async (watcher) => {
      const { makeLecture } = await import('./save/make-lecture.ts')
      return await makeLecture({ chapter, labs, live, format, ...choices, url: choices.url.trim() }, watcher)
    }
  const disabled = progress ? 'A file is being made' : live?.pictures ? null : 'The figures are still loading'
  return (
    <div className="exports">
      <div className="row">
        {Object.entries(FORMATS).map(([format, [label, about]]) => (
          <Tool
            key={format}
            title={about}
            disabled={disabled}
            onClick={() => void start(maker(format as LectureFormat), 'Making the slides. Keep this tab visible.')}
          >
            {label}
          </Tool>
        ))}
      </div>
      <p className="share-says" aria-live="polite">
        {said || <span className="dim">Each click becomes a slide. Each picture links to its live figure.</span>}
      </p>
      <Progress {...{ progress, cancel }} />
      <LinksAndNotes {...choices} onChange={(change) => setChoices({ ...choices, ...change })} />
    </div>
  )
}
