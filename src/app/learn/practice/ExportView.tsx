import { useState } from 'react'
import type { Task } from '../../../assignments/assignment.ts'
import { parseWhole } from '../../../base/typed/amounts.ts'
import { plural } from '../../../kit/text.ts'
import {
  bankOf,
  type Choice,
  countProblem,
  MAX_COUNT,
  MAX_TEXT,
  versionsProblem,
} from '../../../practice/export/bank.ts'
import { FORMATS } from '../../../practice/export/formats.ts'
import { drawLetters } from '../../../practice/export/lettering.ts'
import { SEEDS } from '../../../practice/question.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { fileName, save } from '../../frame/controls/save.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { chapterOf } from '../../frame/catalogue/lessons.ts'
import { AssignedTasks } from './AssignedTasks.tsx'
import { useOrder } from './export-order.ts'
import { KindPicture } from './KindPicture.tsx'
import { kinds, LEVELS } from './kinds.ts'
import { Heading } from './QuestionForm.tsx'

const set = useOrder.setState

/** An assignment's questions or variants of the ticked kinds, as a file for Moodle or Canvas or on paper. */
export function ExportView() {
  const { tasks } = useOrder()
  return (
    <div className="sheet-columns practice-export">
      <div>
        <Heading>{tasks === null ? 'Export questions' : 'Export your assignment'}</Heading>
        <p className="sheet-lead">
          Each variant has its picture, alternative text and worked answer. They suit homework, not exams: this page can
          compute every answer.
          {tasks === null && (
            <>
              {' '}
              Without Moodle or Canvas,{' '}
              <LinkButton onClick={() => openAssignments('set')}>set an assignment</LinkButton> instead.
            </>
          )}
        </p>
        {tasks === null ? <Kinds /> : <AssignedTasks tasks={tasks} />}
      </div>
      <OrderForm />
    </div>
  )
}

function Kinds() {
  const { ids } = useOrder()
  return (
    <div className="sheet-grid" role="group" aria-label="Kinds">
      {kinds.map((kind) => (
        <label key={kind.id} className="sheet-card">
          <KindPicture kind={kind} />
          <span>
            {kind.title} <small>{chapterOf(kind.lessons[0])?.title}</small>
          </span>
          <input
            type="checkbox"
            checked={ids.includes(kind.id)}
            onChange={({ target }) =>
              set({ ids: target.checked ? [...ids, kind.id] : ids.filter((id) => id !== kind.id) })
            }
          />
        </label>
      ))}
    </div>
  )
}

function choicesOf({ tasks, ids, difficulty, count }: ReturnType<typeof useOrder.getState>): Choice[] {
  if (tasks !== null)
    return tasks.flatMap((task) =>
      task.type === 'practice' ? { ...task, count: task.points, drawn: task.points } : [],
    )
  return kinds.filter(({ id }) => ids.includes(id)).map((kind) => ({ kind, difficulty, count: parseWhole(count) ?? 1 }))
}

/** Why an assignment cannot be exported in so many versions, or null. */
function tasksProblem(tasks: readonly Task[], versions: number): string | null {
  const count = tasks.reduce((sum, { type, points }) => sum + (type === 'practice' ? points : 0), 0)
  if (count === 0 && tasks.every(({ type }) => type !== 'written')) return 'This assignment has no questions to export'
  const blank = tasks.find((task) => task.type === 'written' && task.question.trim() === '')
  if (blank !== undefined) return `“${blank.title}” has no text yet`
  return count * versions > MAX_COUNT ? `A file holds at most ${MAX_COUNT} questions. Choose fewer versions` : null
}

const numeric = (field: 'count' | 'versions' | 'seed', value: string, problem: string | null) =>
  ({ inputMode: 'numeric', value, problem, onChange: (text: string) => set({ [field]: text }) }) as const

function OrderForm() {
  const { tasks, ids, difficulty, count, versions, seed, title, note } = useOrder()
  const badVersions = versionsProblem(versions.trim())
  const times = badVersions ? 1 : Number(versions)
  const badCount = tasks === null ? countProblem(count.trim(), ids.length * times) : null
  const badChoice = tasks === null ? (ids.length === 0 ? 'Tick a kind first' : null) : tasksProblem(tasks, times)
  const badSeed =
    /^\s*\d+\s*$/.test(seed) && Number(seed) < SEEDS ? null : `expected a whole number from 0 to ${SEEDS - 1}`
  return (
    <div className="sheet-card sheet-panel practice-answer">
      <TextField
        label="Title"
        placeholder="Netsplit practice"
        maxLength={MAX_TEXT.title}
        value={title}
        onChange={(text) => set({ title: text })}
      />
      <TextField
        label="Note to the students"
        rows={2}
        maxLength={MAX_TEXT.note}
        value={note}
        onChange={(text) => set({ note: text })}
      />
      {tasks === null ? (
        <>
          <Segments
            label="Difficulty"
            options={LEVELS}
            value={difficulty}
            onChange={(level) => set({ difficulty: level })}
          />
          <div className="practice-counts">
            <TextField label="Questions of each kind" {...numeric('count', count, badCount)} />
            <TextField label="Versions of a PDF sheet" {...numeric('versions', versions, badVersions)} />
          </div>
        </>
      ) : (
        <TextField
          label="Versions"
          hint="Each has other variants. Moodle and Canvas draw among them."
          {...numeric('versions', versions, badVersions)}
        />
      )}
      <TextField
        label="First seed"
        hint="The same seed gives the same questions again."
        {...numeric('seed', seed, badSeed)}
      />
      <SaveButtons obstacle={badChoice ?? ((badCount ?? badVersions ?? badSeed) && 'Correct the field above first')} />
    </div>
  )
}

const FILES = [
  {
    label: FORMATS.moodle.label,
    format: FORMATS.moodle,
    advice: 'Import it into the question bank, and add random questions from each category.',
  },
  { label: FORMATS.qti.label, format: FORMATS.qti, advice: 'Import it as course content of the type “QTI .zip file”.' },
  { label: 'Sheet (PDF)', format: FORMATS.pdf, advice: 'Save its key too, before you change anything.' },
  { label: 'Key (PDF)', format: FORMATS.pdf, advice: '', isKey: true },
]

const pause = () => new Promise<void>((resolve) => setTimeout(resolve))

function SaveButtons({ obstacle }: { obstacle: string | null }) {
  const [isBusy, setBusy] = useState(false)
  const [status, setStatus] = useState('')
  const write = async ({ format, advice, isKey }: (typeof FILES)[number]) => {
    const order = useOrder.getState()
    const { tasks, title, note } = order
    const versions = format === FORMATS.pdf || tasks !== null ? Number(order.versions) : 1
    const written = tasks?.filter((task) => task.type === 'written') ?? []
    setBusy(true)
    const essays = written.length === 0 ? [] : written.map((await import('./essays.ts')).essayOf)
    const choices = choicesOf(order)
    const bank = await bankOf({ title, note, choices, essays, versions, seed: Number(order.seed) }, pause)
    const total = bank.groups.reduce((sum, { questions }) => sum + questions.length, essays.length)
    const { file, key = file } = await format.write(bank, drawLetters, pause)
    const name = fileName([bank.title, isKey ? 'key' : 'questions'], format.extension)
    save(name, new Blob([(isKey ? key : file).slice()]))
    setStatus(`Saved ${name}, with ${plural(total, 'question')}. ${advice}`)
  }
  const reason = isBusy ? 'Writing the file…' : obstacle
  return (
    <>
      <footer role="group" aria-label="Save as">
        {FILES.map((file) => (
          <Tool key={file.label} disabled={reason} onClick={() => void write(file).finally(() => setBusy(false))}>
            {file.label}
          </Tool>
        ))}
      </footer>
      <small role="status">{reason ?? status}</small>
    </>
  )
}
