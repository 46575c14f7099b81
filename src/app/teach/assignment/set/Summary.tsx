import { useId } from 'react'
import { plural } from '../../../../kit/text.ts'
import {
  type Assignment,
  type AssignmentFile,
  hasPractice,
  MAX_TITLE,
  MAX_WEIGHT,
  type Task,
} from '../../../../assignments/assignment.ts'
import { writeAssignmentLink } from '../../../../assignments/assignment-link.ts'
import { totalWeight, weightOf } from '../../../../assignments/marks.ts'
import { hasModelAnswer, studentsCopy } from '../../../../assignments/model-answers.ts'
import type { Secrets } from '../../../../assignments/secret.ts'
import { LinkButton } from '../../../../ui/controls/buttons.tsx'
import { NumberInput, useNumberDraft } from '../../../../ui/controls/NumberInput.tsx'
import { Switch } from '../../../../ui/controls/Switch.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { EarlierVersions } from '../../../../ui/EarlierVersions.tsx'
import { Tool } from '../../../../ui/Tool.tsx'
import { saveBackup } from '../../../frame/storage/save-backup.ts'
import { HomeworkPlace, ToCourse } from '../../course/HomeworkPlace.tsx'
import { FileButton } from '../../../frame/catalogue/sheet-parts.tsx'
import { BlankQuestions, hasBlankQuestion } from '../Caution.tsx'
import { HandOut } from '../HandOut.tsx'
import { saveAssignment } from '../save-assignment.ts'
import { revealed } from '../secrets.ts'
import { StudentLink } from '../StudentLink.tsx'
import {
  addFiles,
  change,
  editWritten,
  pick,
  replaceDraft,
  restoreVersion,
  setSecret,
  useDraft,
  weigh,
} from './draft.ts'
import { keptDraft } from './kept-draft.ts'
import { POINTS } from './WrittenQuestions.tsx'

const MAX_NOTE = 2_000

/** The assignment so far, with its link and its file. */
export function Summary() {
  const { file, loaded } = useDraft()
  return (
    <section className="sheet-card sheet-panel set-summary" aria-label="Your assignment">
      <input
        className="sheet-title set-title"
        aria-label="Title"
        placeholder="Give it a title"
        maxLength={MAX_TITLE}
        value={file.title}
        onChange={({ target }) => change({ title: target.value })}
      />
      <HomeworkPlace />
      {loaded === null ? (
        <p className="sheet-note set-empty">The exercises that you tick appear here.</p>
      ) : (
        <Tasks {...loaded} />
      )}
      <Rules file={file} />
      <label className="sheet-field">
        Note to the students
        <textarea
          className="input"
          rows={2}
          maxLength={MAX_NOTE}
          placeholder="Upload your file to Moodle by Friday."
          value={file.note}
          onChange={({ target }) => change({ note: target.value })}
        />
      </label>
      {file.tasks.length > 0 && <Outputs file={file} />}
      <p className="row set-more">
        <FileButton className="link-button" accept=".json,.yaml,.yml" onFiles={(files) => void addFiles(files)}>
          Open an assignment file
        </FileButton>
        {file.tasks.length > 0 && <LinkButton onClick={() => replaceDraft()}>Start a new one</LinkButton>}
        <LinkButton onClick={saveBackup}>Save a backup</LinkButton>
      </p>
      <EarlierVersions<AssignmentFile>
        kept={keptDraft}
        titleOf={({ value }) => `${value.title || 'Untitled assignment'}, ${plural(value.tasks.length, 'exercise')}`}
        onRestore={({ value }) => void restoreVersion(value)}
      />
    </section>
  )
}

function Rules({ file }: { file: AssignmentFile }) {
  return (
    <>
      {file.tasks.some((task) => 'exercise' in task || 'challenge' in task) && (
        <label className="set-hints" htmlFor="set-hints">
          <span>
            Hints <small>{file.hints ? 'One at a time, on request' : 'Switched off'}</small>
          </span>
          <Switch id="set-hints" on={file.hints} onSwitch={(hints) => change({ hints })} />
        </label>
      )}
      {hasPractice(file) ? (
        <p className="set-caution">
          Students must enter their ID. Their questions depend on it and on the title, so keep the title once you have
          sent the link.
        </p>
      ) : (
        <label className="set-hints" htmlFor="set-id">
          <span>
            Student ID <small>{file.requireId ? 'Required' : 'Optional'}</small>
          </span>
          <Switch id="set-id" on={file.requireId === true} onSwitch={(requireId) => change({ requireId })} />
        </label>
      )}
      {file.tasks.some((task) => 'written' in task) && (
        <p className="set-caution">
          Hand-ins name the title and the headings, so keep them once you have sent the link.
        </p>
      )}
    </>
  )
}

function Tasks({ file, tasks }: Assignment) {
  return (
    <>
      <ol className="set-tasks">
        {tasks.map((task, i) => (
          <TaskLine key={task.key} task={task} onRemove={() => file.tasks[i] && pick(file.tasks[i], false)} />
        ))}
      </ol>
      <p className="set-total" role="status">
        {plural(tasks.length, 'exercise')}, {plural(totalWeight(tasks), 'point')}
      </p>
    </>
  )
}

const WEIGHTS = { unit: 'points', min: 0, max: MAX_WEIGHT, whole: false, range: `0 to ${MAX_WEIGHT}` }

function TaskLine({ task, onRemove }: { task: Task; onRemove(): void }) {
  const problemId = useId()
  const isWritten = task.type === 'written'
  const draft = useNumberDraft(isWritten ? POINTS : WEIGHTS, weightOf(task), (points) => {
    if (isWritten) editWritten(task.key, (written) => ({ ...written, points }))
    else weigh(task, points)
    return null
  })
  return (
    <li>
      <span>
        {task.title}
        {isWritten && task.question.trim() === '' && <small>The question has no text yet.</small>}
        <small id={problemId} role="alert">
          {draft.problem}
        </small>
      </span>
      <NumberInput draft={draft} name={`Weight of ${task.title}`} describedBy={problemId} />
      <Tool className="icon-button small quiet" label={`Remove ${task.title}`} onClick={onRemove}>
        <Icon name="close" />
      </Tool>
    </li>
  )
}

const needsOwnCopy = (file: AssignmentFile): boolean => hasPractice(file) || hasModelAnswer(file)

function Outputs({ file }: { file: AssignmentFile }) {
  const link = <StudentLink kind="assignment" file={file} write={writeAssignmentLink} />
  const saveCopy = (secrets: Secrets) => {
    const secret = secrets.get(file.title)
    saveAssignment(revealed(secret === undefined ? file : setSecret(secret)), 'teacher-copy')
  }
  return (
    <div className="stack set-outputs">
      {needsOwnCopy(file) ? (
        <HandOut
          assignments={[file]}
          link={link}
          onSaveForStudents={() => saveAssignment(studentsCopy(file), 'assignment')}
          onSaveCopy={saveCopy}
        >
          <ToCourse />
        </HandOut>
      ) : (
        <>
          {hasBlankQuestion(file) ? <BlankQuestions assignments={[file]} /> : link}
          <div className="row set-pair">
            <Tool
              disabled={hasBlankQuestion(file) ? 'A written question has no text yet' : null}
              onClick={() => saveAssignment(studentsCopy(file), 'assignment')}
            >
              Save assignment file
            </Tool>
            <ToCourse />
          </div>
        </>
      )}
      <p>{adviceFor(file)}</p>
    </div>
  )
}

function adviceFor(file: AssignmentFile): string {
  if (file.title.trim() === '') return 'To add it to your course, give it a title above.'
  return needsOwnCopy(file)
    ? 'Keep your copy for marking, and do not send it to students.'
    : 'Keep the file or the course: marking reads the exercises from it.'
}
