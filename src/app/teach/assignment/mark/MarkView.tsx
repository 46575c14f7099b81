import { useState } from 'react'
import { parseWholeRange } from '../../../../base/typed/amounts.ts'
import { plural } from '../../../../kit/text.ts'
import { type AssignmentFile, assignmentIn, problemText } from '../../../../assignments/assignment.ts'
import { NEEDS_SECRET } from '../../../../assignments/mark-practice.ts'
import { MAX_SEEDS } from '../../../../assignments/marking.ts'
import { seedsText } from '../../../../assignments/marks.ts'
import { EarlierVersions } from '../../../../ui/EarlierVersions.tsx'
import { Tool } from '../../../../ui/Tool.tsx'
import { useLate } from '../../../../ui/later.ts'
import { Select } from '../../../frame/fields/Select.tsx'
import { builtInExercises, catalogue } from '../../../learn/assignment/catalogue.ts'
import { saveBackup } from '../../../frame/storage/save-backup.ts'
import { savedCopies } from '../secrets.ts'
import { useDraft } from '../set/draft.ts'
import { FileButton, Problem } from '../../../frame/catalogue/sheet-parts.tsx'
import { markFiles } from './add-files.ts'
import { type MarkChoices, useMarking } from './mark-state.ts'
import { markAgain, markWith, restoreTable, startNewTable } from './table.ts'
import { keptTable, type Table } from './kept-table.ts'
import { MarkTable } from './MarkTable.tsx'
import { Overview } from './Overview.tsx'
import './mark.css'

const OPEN_YOUR_COPY = `${NEEDS_SECRET}. Open the file that you saved with “Save my copy”`

const take = (files: File[]) => void markFiles(files)

/** A place to drop the hand-ins, and then their marks. */
export function MarkView() {
  const { plan, problem, note, state, title, source, opened } = useMarking()
  const [isOver, setOver] = useState(false)
  const needsSecret = plan !== null && plan.withheld.length > 0
  const hasTable = plan !== null && (plan.tasks.length > 0 || !needsSecret)
  const buttons = (
    <div className="row">
      <FileButton className={plan === null ? 'button primary' : 'button'} onFiles={take}>
        Choose a zip or files
      </FileButton>
      <FileButton isFolder onFiles={take}>
        Choose a folder
      </FileButton>
    </div>
  )
  return (
    <div
      className="marking"
      data-over={isOver || undefined}
      onDragOver={() => setOver(true)}
      onDragLeave={() => setOver(false)}
      onDrop={() => setOver(false)}
    >
      <div className="row mark-heading">
        <h1>{plan === null ? 'Mark hand-ins' : title || 'Marks'}</h1>
        {plan !== null && buttons}
      </div>
      {plan === null && <p className="sheet-lead">Every answer is run again on this computer. Nothing is uploaded.</p>}
      <Problem text={problem ?? (needsSecret ? OPEN_YOUR_COPY : note)} />
      {source === 'file' && <Problem text={opened?.warning ?? null} />}
      <p className="visually-hidden" role="status">
        {state === 'reading' && 'Reading the files'}
      </p>
      {plan === null && (
        <div className="mark-drop">
          <Papers />
          <strong>{state === 'reading' ? 'Reading the files…' : 'Drop a folder or a zip of hand-ins'}</strong>
          <span>Downloads from Moodle and Canvas work as they are. So do plain .js files.</span>
          {buttons}
        </div>
      )}
      <Choices />
      {hasTable && <Overview plan={plan} />}
      {hasTable && <MarkTable plan={plan} />}
    </div>
  )
}

function Papers() {
  return (
    <svg viewBox="0 0 150 100" aria-hidden="true">
      {[-14, 14, 0].map((angle) => (
        <g key={angle} transform={`rotate(${angle} 75 150)`}>
          <rect x={45} y={10} width={60} height={78} rx={7} />
          <path d="M57 28h24M57 40h36M57 52h28" />
        </g>
      ))}
      <circle cx={102} cy={80} r={15} />
      <path className="mark-tick" d="m95 80 5 5 9-10" />
    </svg>
  )
}

const nameOf = ({ title, tasks }: AssignmentFile): string =>
  `${title || 'Untitled assignment'} (${plural(tasks.length, 'exercise')})`

async function markWithVersion(file: AssignmentFile): Promise<void> {
  const read = await assignmentIn(file, catalogue)
  if ('why' in read) useMarking.setState({ problem: `This version cannot be opened. ${problemText(read)}` })
  else await markWith(read)
}

/** A change marks the same files again. */
function Choices() {
  const { source, opened, exercise, files, seeds, plan } = useMarking()
  const draft = useDraft((s) => s.loaded)
  const assignment = source === 'draft' ? draft : source === 'file' ? opened : null
  const hasPrograms = files.some(({ content }) => content.ok && content.value.type === 'program')
  const builtIn = useLate(builtInExercises, hasPrograms)
  const exercises = assignment?.tasks.filter(({ type }) => type === 'exercise') ?? builtIn ?? []
  const hasTests = (plan ?? assignment)?.tasks.some(({ type }) => type === 'exercise') ?? true
  const chosen = seeds === null ? '' : seedsText(seeds)
  return (
    <div className="row mark-choices">
      <label className="sheet-field" htmlFor="mark-source">
        Assignment
        <Select<MarkChoices['source']>
          id="mark-source"
          value={assignment === null ? 'named' : source}
          onChange={(next) => void markAgain({ source: next, exercise: '' })}
        >
          {opened && <option value="file">{nameOf(opened.file)}</option>}
          {draft && <option value="draft">Under Assign: {nameOf(draft.file)}</option>}
          <option value="named">The exercises that the hand-ins name</option>
        </Select>
      </label>
      <FileButton accept=".json,.yaml,.yml" onFiles={take}>
        Open an assignment file
      </FileButton>
      {hasPrograms && exercises.length > 1 && (
        <label className="sheet-field" htmlFor="mark-exercise">
          Plain .js files are for
          <Select
            id="mark-exercise"
            value={exercise}
            options={[
              { value: '', label: assignment === null ? 'Choose an exercise' : 'The exercise in their name' },
              ...exercises.map(({ key, title }) => ({ value: key, label: title })),
            ]}
            onChange={(next) => void markAgain({ exercise: next })}
          />
        </label>
      )}
      {hasTests && <SeedsField key={chosen} seeds={chosen} />}
      {files.length > 0 && <Tool onClick={startNewTable}>Start a new table</Tool>}
      <Tool onClick={saveBackup}>Save a backup</Tool>
      <EarlierVersions<Table>
        kept={keptTable}
        titleOf={({ value }) => `${value.assignment?.title || 'Marks'}, ${plural(value.files.length, 'file')}`}
        onRestore={({ value }) => void restoreTable(value)}
      />
      <EarlierVersions<AssignmentFile>
        kept={savedCopies}
        of="of your saved assignments"
        titleOf={({ value }) => nameOf(value)}
        onRestore={({ value }) => void markWithVersion(value)}
      />
    </div>
  )
}

function SeedsField({ seeds }: { seeds: string }) {
  const apply = (text: string): void => {
    const range = parseWholeRange(text, 2 ** 32 - 1)
    const isEmpty = text.trim() === ''
    const isValid = isEmpty || (range !== null && range.last - range.first < MAX_SEEDS)
    const problem = `Seeds: expected the first and the last of at most ${MAX_SEEDS}, as in 4711..4715, found “${text}”`
    if (text !== seeds && isValid) void markAgain({ seeds: range })
    useMarking.setState({ problem: isValid ? null : problem })
  }
  return (
    <label
      className="sheet-field mark-seeds"
      title="Each test runs once with each seed. Left empty, the same program always gets the same seeds."
    >
      Seeds of each test
      <input
        className="input tabular"
        defaultValue={seeds}
        placeholder="Automatic"
        maxLength={30}
        onBlur={({ target }) => target.value !== seeds && apply(target.value)}
        onKeyDown={({ key, currentTarget }) => key === 'Enter' && apply(currentTarget.value)}
      />
    </label>
  )
}
