import { MAX_QUESTIONS, type PracticeFile } from '../../../../assignments/practice-task.ts'
import type { Kind } from '../../../../practice/question.ts'
import { Stepper } from '../../../../ui/controls/Stepper.tsx'
import { Select } from '../../../frame/fields/Select.tsx'
import { KindPicture } from '../../../learn/practice/KindPicture.tsx'
import { LEVELS } from '../../../learn/practice/kinds.ts'
import { FORMS } from '../../../learn/gallery/exercises.ts'
import { change, pick, useDraft } from './draft.ts'

/** A kind of practice question to tick, with its number and difficulty. */
export function KindChoice({ kind }: { kind: Kind }) {
  const { id, title, versions } = kind
  const tasks = useDraft((s) => s.file.tasks)
  const own = tasks.filter((task) => 'practice' in task).filter(({ practice }) => practice === id)
  const edit = (task: PracticeFile, part: Partial<PracticeFile>) =>
    change({ tasks: tasks.map((one) => (one === task ? { ...one, ...part } : one)) })
  const others = (task: PracticeFile) => own.filter((one) => one !== task).map((one) => one.difficulty ?? 'medium')
  const toggle = () =>
    own.length === 0
      ? pick({ practice: id, difficulty: 'medium', count: 1, questionVersion: versions.length }, true)
      : own.forEach((task) => pick(task, false))
  return (
    <div
      className="sheet-choice set-choice set-kind"
      role="group"
      aria-label={title}
      data-chosen={own.length > 0 || undefined}
    >
      <label>
        <KindPicture kind={kind} />
        <strong>{title}</strong>
        <input type="checkbox" checked={own.length > 0} onChange={toggle} />
      </label>
      <small>
        {FORMS.question} ·{' '}
        <a href={`?practice=${id}.${own[0]?.difficulty ?? 'medium'}`} target="_blank" rel="noreferrer">
          Try one
        </a>
      </small>
      {[...own.entries()].map(([i, task]) => (
        <div key={i}>
          <Stepper
            label="Questions"
            value={task.count ?? 1}
            min={1}
            max={MAX_QUESTIONS}
            onChange={(count) => edit(task, { count })}
          />
          <Select
            label="Difficulty"
            options={LEVELS.map((level) => ({ ...level, disabled: others(task).includes(level.value) }))}
            value={task.difficulty ?? 'medium'}
            onChange={(difficulty) => edit(task, { difficulty })}
          />
        </div>
      ))}
    </div>
  )
}
