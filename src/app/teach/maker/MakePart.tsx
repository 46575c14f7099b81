import { Button } from '../../../ui/controls/buttons.tsx'
import { EarlierVersions } from '../../../ui/EarlierVersions.tsx'
import { useStore } from '../../core/store.ts'
import { Select } from '../../frame/fields/Select.tsx'
import { type Draft, hasWords, titleOf } from './draft.ts'
import { drafts as kept, isDraft } from './kept-drafts.ts'
import { makingOf } from '../../core/mode.ts'
import { willOpen } from '../../core/open/pending.ts'
import './make-part.css'

const controller = async () => await import('./maker-controller.ts')

/** The way into the lesson editor, in the Share dialog. */
export function MakePart() {
  const scenario = useStore((s) => s.scenario)
  const making = useStore(makingOf)
  const drafts = kept.use(({ value }) => value).filter(({ steps }) => steps.some(hasWords))
  const isLesson = scenario?.playback.stops === 'steps'
  const label = !isLesson ? 'Make a lesson' : scenario.id === '' ? 'Edit this lesson' : 'Edit a copy'
  const start = async () => {
    if (scenario?.runs !== undefined) return await (await import('./beats/beats-controller.ts')).editBeats()
    const maker = await controller()
    if (making === 'preview') maker.backToEditor()
    else await (making === 'edit' ? maker.finish() : maker.makeLesson())
  }
  return (
    <section className="row make-part" aria-label="Lesson">
      <Button onClick={() => willOpen(start())}>{making === 'edit' ? 'Finish the lesson' : label}</Button>
      <span className="dim">
        {isLesson
          ? 'Change the words, steps and questions of this lesson.'
          : 'Add your own words and questions to this run.'}
        {drafts.length > 0 && (
          <Select
            className="make-drafts"
            label="Continue a draft"
            prompt="Continue a draft…"
            options={drafts.map((draft) => ({ value: draft.id, label: titleOf(draft) }))}
            onChange={(id) => willOpen(controller().then((maker) => maker.continueDraft(id)))}
          />
        )}{' '}
        <EarlierVersions<Draft>
          kept={kept}
          titleOf={({ value }) => (isDraft(value) ? titleOf(value) : null)}
          onRestore={({ value }) => willOpen(controller().then((maker) => maker.restoreDraft(value)))}
        />
      </span>
    </section>
  )
}
