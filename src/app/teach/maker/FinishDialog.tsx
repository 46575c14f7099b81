import { useMemo } from 'react'
import { pathText } from '../../../files/shape/path.ts'
import { checkShape } from '../../../files/scenario/scenario-schema.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { type Draft, fileOf, titleOf } from './draft.ts'
import { Field } from './Field.tsx'
import { change, preview } from './maker-controller.ts'
import { DraftExports } from './played/DraftExports.tsx'
import { Ways } from './Ways.tsx'
import { willOpen } from '../../core/open/pending.ts'

/** Names the lesson, and offers it as a link, a file, embed code or an export. */
export function FinishDialog({ draft }: { draft: Draft }) {
  const file = useMemo(() => fileOf(draft), [draft])
  const shape = useMemo(() => checkShape(file), [file])
  return (
    <Modal title="Your lesson is ready" className="maker-finish">
      <Field
        caption="Title"
        label="Title of the lesson"
        placeholder={titleOf(draft)}
        value={draft.title}
        onChange={(title) => change((now) => ({ ...now, title }))}
      />
      <Field
        caption="What to remember"
        label="What to remember"
        placeholder="One sentence on each line, shown after the last step (optional)"
        lines={3}
        value={draft.recap}
        onChange={(recap) => change((now) => ({ ...now, recap }))}
      />
      {shape.ok ? (
        <>
          <Ways file={file} onPresent={() => willOpen(preview(true))} />
          <DraftExports draft={draft} />
        </>
      ) : (
        <p role="alert">{`${pathText(shape.problem.path)}: ${shape.problem.why}.`}</p>
      )}
    </Modal>
  )
}
