import { useState } from 'react'
import { LinkButton } from '../../../../ui/controls/buttons.tsx'
import { Tool } from '../../../../ui/Tool.tsx'
import { Field } from '../Field.tsx'
import { Ways } from '../Ways.tsx'
import { BeatForm } from './BeatForm.tsx'
import { entryIndices, preview, rearrange, reword, showStep } from './beats-controller.ts'
import { type EditedFile, useEditing } from '../../../learn/lesson/editing.ts'
import { type Entry, entriesOf, withBeatsAfter, withEntries, withoutBeat } from './entries.ts'
import { willOpen } from '../../../core/open/pending.ts'
import '../../../learn/lesson/lesson.css'
import '../maker.css'

/** The editor of a lesson in beats or of a comparison. The stage shows the beat whose words it changes. */
export function BeatEditor() {
  const { file, step, problem } = useEditing()
  const [isFinishing, setFinishing] = useState(false)
  if (file === null) return null
  const entries = entriesOf(file)
  const indices = entryIndices(file)
  const index = indices[step] ?? 0
  const entry = entries[index]
  return (
    <section className="lesson maker maker-beats" aria-label="Lesson editor">
      {isFinishing || entry === undefined ? (
        <Finish file={file} isValid={problem === null} />
      ) : (
        <BeatForm
          key={step}
          {...{ file, entry }}
          onChange={(next) => reword(withEntries(file, entries.with(index, next)))}
        />
      )}
      <footer>
        <div className="maker-row">
          <ol className="plain-list maker-steps" aria-label="Steps">
            {[...indices.keys()].map((i) => (
              <li key={i}>
                <button
                  type="button"
                  aria-label={`Step ${i + 1}`}
                  aria-current={i === step && !isFinishing ? 'step' : undefined}
                  onClick={() => willOpen(showStep(i).then(() => setFinishing(false)))}
                >
                  {i + 1}
                </button>
              </li>
            ))}
          </ol>
        </div>
        <p className="maker-status" role={problem === null ? undefined : 'alert'}>
          {problem ?? (file.beats !== undefined && !isFinishing && <Changes beats={entries} {...{ index, indices }} />)}
        </p>
        <div className="maker-row">
          <Tool onClick={() => willOpen(preview(false))}>Preview</Tool>
          <Tool className="button primary" pressed={isFinishing} onClick={() => setFinishing(!isFinishing)}>
            Finish
          </Tool>
        </div>
      </footer>
    </section>
  )
}

const QUESTION = [{ ask: 'Your question?', choices: ['Yes', 'No'], answer: 'Yes' }, { reveal: 'The reason.' }]

/** Nothing can stand between a task and its result, and questions cannot be nested. */
function Changes({ beats, index, indices }: { beats: readonly Entry[]; index: number; indices: readonly number[] }) {
  const isTask = 'do' in (beats[index] ?? {})
  const isAsked = 'ask' in (beats.findLast((beat, i) => i <= index && ('ask' in beat || 'reveal' in beat)) ?? {})
  const fewer = withoutBeat(beats, index)
  const add = (added: readonly Entry[]) =>
    rearrange(withBeatsAfter(beats, index, added), indices.lastIndexOf(index) + 1)
  const remove = (rest: readonly Entry[]) =>
    rearrange(rest, Math.max(0, indices.indexOf(index) - (beats.length - rest.length)))
  const changes = {
    'Add a step': !isTask && (() => add([{ tell: 'Your sentence.' }])),
    'Add a question': !isTask && !isAsked && (() => add(QUESTION)),
    Delete: fewer !== null && (() => remove(fewer)),
  }
  return Object.entries(changes).map(
    ([label, change]) =>
      change && (
        <LinkButton key={label} onClick={change}>
          {label}
        </LinkButton>
      ),
  )
}

function Finish({ file, isValid }: { file: EditedFile; isValid: boolean }) {
  const [recap, setRecap] = useState(file.recap?.join('\n') ?? '')
  const isLesson = (file.beats ?? file.steps) !== undefined && !('ending' in file && file.ending === 'free-play')
  const onRecap = (text: string) => {
    setRecap(text)
    reword({ ...file, recap: text.split('\n').filter((line) => line.trim() !== '') })
  }
  return (
    <div className="maker-body">
      <div className="maker-text">
        <Field
          label="Title of the lesson"
          className="maker-title"
          value={file.title}
          onChange={(title) => reword({ ...file, title })}
        />
        {isLesson && <Field label="What to remember" lines={3} value={recap} onChange={onRecap} />}
      </div>
      <div className="maker-side">{isValid && <Ways file={file} onPresent={() => willOpen(preview(true))} />}</div>
    </div>
  )
}
