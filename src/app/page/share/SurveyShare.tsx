import { useState } from 'react'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { useStore } from '../../core/store.ts'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { save } from '../../frame/controls/save.ts'
import { fitsAddress, queryOf } from '../../play/survey/address.ts'
import { chartFileName, PartialNote } from '../../play/survey/saving.tsx'
import type { Chart } from '../../play/survey/session.ts'
import { Exports } from '../../share/exports/Exports.tsx'
import { drawImage } from '../../share/image-export/draw.ts'
import { escaped } from '../../share/image-export/markup.ts'
import { fileOf } from '../../share/image-export/png.ts'
import '../../share/sharing/share-dialog.css'

const KINDS = [
  { value: 'page', label: 'Page' },
  { value: 'present', label: 'Presentation' },
  { value: 'embed', label: 'Embed code' },
] as const

/** A chart as a link, a picture or an HTML file. */
export function SurveyShare({ chart }: { chart: Chart }) {
  const { lab, plan, parameters } = chart
  const [kind, setKind] = useState<(typeof KINDS)[number]['value']>('page')
  const [problem, setProblem] = useState('')
  const { id, title } = plan.question
  const address = `${location.origin}${location.pathname}?${kind === 'page' ? '' : `${kind}&`}${queryOf(parameters)}`
  const code = `<iframe src="${escaped(address)}" title="${escaped(title)}" width="960" height="540" style="border:0;max-width:100%" loading="lazy"></iframe>`
  const draw = async (format: 'svg' | 'png') => {
    const card = document.querySelector('.survey-card') as Element
    for (const falling of card.getAnimations({ subtree: true })) falling.finish()
    const name = chartFileName(chart, format)
    const file = await fileOf(drawImage(card, title), format)
    if (typeof file === 'string') setProblem(file)
    else save(name, file)
  }
  const content = async () => ({ query: { theme: useStore.getState().theme, ...parameters }, link: '' })
  return (
    <>
      {fitsAddress(parameters) ? (
        <section>
          <Segments label="Opens as" options={KINDS} value={kind} onChange={(one) => setKind(one)} />
          <LinkField
            key={kind}
            label={kind === 'embed' ? 'Embed code' : 'Link'}
            address={kind === 'embed' ? code : address}
            fingerprint={null}
            says="Plays the same runs again, and gives the same chart."
          />
        </section>
      ) : (
        <p>This run is too long for a link. The HTML file holds all of it.</p>
      )}
      <section>
        <h3>Picture</h3>
        <footer>
          {(['svg', 'png'] as const).map((format) => (
            <button key={format} type="button" className="button" onClick={() => void draw(format)}>
              {format.toUpperCase()}
            </button>
          ))}
          <PartialNote chart={chart} />
        </footer>
        {problem !== '' && <p role="alert">{problem}</p>}
      </section>
      <Exports
        slides={null}
        html={{ name: [lab.id, id], says: 'This chart, with every run to watch.', labs: [lab.id], content }}
      />
    </>
  )
}
