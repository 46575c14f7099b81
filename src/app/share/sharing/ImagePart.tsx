import { useId, useState } from 'react'
import { formatInstant, type Micros } from '../../../base/units.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { Select } from '../../frame/fields/Select.tsx'
import type { ExportedImage } from '../image-export/draw.ts'
import { fileOf } from '../image-export/png.ts'
import { CAUSE, findSubject, type ImageSubject } from '../image-export/subjects.ts'
import { CaptionChoice } from '../video/CaptionChoice.tsx'
import { save } from '../../frame/controls/save.ts'

interface ImagePartProps {
  subjects: readonly ImageSubject[]
  /** The name of the lab or comparison. */
  title: string
  at: Micros
  /** Builds a file name with this extension. */
  name(extension: string): string
}

/** Exports part of the page as an image, in the current theme. */
export function ImagePart({ subjects, title, at, name }: ImagePartProps) {
  const [caption, setCaption] = useState<string>()
  const [id, setId] = useState(subjects[0]?.id ?? '')
  const [said, setSaid] = useState('')
  const heading = useId()
  const subject = subjects.find((one) => one.id === id)
  const draw = async (format: 'svg' | 'png') => {
    if (subject === undefined) return
    setSaid('It is being drawn…')
    const about = `${title}, ${subject.title.toLowerCase()} at ${formatInstant(at)}`
    const blob = await fileOf(pictureOf(subject, about, caption), format)
    setSaid(typeof blob === 'string' ? blob : '')
    if (typeof blob !== 'string') save(name(`${subject.id}.${format}`), blob)
  }
  return (
    <section aria-labelledby={heading}>
      <h3 id={heading}>Picture</h3>
      <div className="share-picture">
        <Select
          label="Picture of"
          hidden={subjects.length < 2}
          options={subjects.map((one) => ({ value: one.id, label: one.title }))}
          value={id}
          onChange={(next) => setId(next)}
        />
        <Button onClick={() => void draw('svg')}>SVG</Button>
        <Button onClick={() => void draw('png')}>PNG</Button>
        <fieldset disabled={id !== 'stage'}>
          <CaptionChoice label="Caption of the picture" onChange={setCaption} />
        </fieldset>
      </div>
      <p role="status" className="dim">
        {said}
      </p>
    </section>
  )
}

async function pictureOf(subject: ImageSubject, title: string, caption?: string): Promise<ExportedImage | string> {
  if (subject.id === 'stage') return await (await import('../video/record.ts')).recordStill(title, caption)
  if (subject === CAUSE) {
    const { causeOfRun, pictureOfCause } = await import('../image-export/cause-picture.tsx')
    const diagram = await causeOfRun()
    return diagram === null ? subject.absence : await pictureOfCause(diagram, 'file')
  }
  const { drawPart } = await import('../image-export/stamp.ts')
  const found = await findSubject(subject)
  return typeof found === 'string' ? found : await drawPart(found.element, title).finally(() => found.release())
}
