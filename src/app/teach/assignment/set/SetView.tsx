import { memo, useRef, useState } from 'react'
import { plural } from '../../../../kit/text.ts'
import type { TaskFile } from '../../../../assignments/assignment.ts'
import { exerciseIn } from '../../../../files/exercise/exercise.ts'
import { LinkButton, PrimaryButton } from '../../../../ui/controls/buttons.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { EarlierVersions } from '../../../../ui/EarlierVersions.tsx'
import { useLate } from '../../../../ui/later.ts'
import { willOpen } from '../../../core/open/pending.ts'
import { openPractice } from '../../../core/pages/open-practice.ts'
import { SearchField } from '../../../frame/fields/SearchField.tsx'
import { type Exercise, FORMS, isExercise } from '../../../learn/gallery/exercises.ts'
import { useResultSections } from '../../../learn/gallery/search.ts'
import { orderAssignment } from '../../../learn/practice/export-order.ts'
import { kinds } from '../../../learn/practice/kinds.ts'
import { chapterSections } from '../../../learn/gallery/sections.ts'
import { builtInExercises } from '../../../learn/assignment/catalogue.ts'
import { FileButton, Problem, summaryOf, TaskPicture } from '../../../frame/catalogue/sheet-parts.tsx'
import { addFiles, loadedDraft, pick, useDraft } from './draft.ts'
import { keepOwn, keptOwn, keyOf, withOwn } from './kept-draft.ts'
import { Summary } from './Summary.tsx'
import { KindChoice } from './KindChoice.tsx'
import { WrittenQuestions } from './WrittenQuestions.tsx'
import { ChoiceCard, type ChoiceCardProps } from './ChoiceCard.tsx'
import './set.css'

async function openExport(): Promise<void> {
  orderAssignment(await loadedDraft())
  openPractice('export')
}

/** The exercises to pick from, beside the assignment so far. */
export function SetView() {
  const problem = useDraft((s) => s.problem)
  const count = useDraft((s) => s.file.tasks.length)
  return (
    <div className="sheet-columns">
      <div>
        <h1>Set an assignment</h1>
        <p className="sheet-lead">Tick the exercises and send your students the link. Nobody needs an account.</p>
        <Problem text={problem} />
        <p className="set-about">
          Only exercises that the page can mark are listed. Those done by hand differ for each student. Their marks and
          answers need a secret that only you have. They suit homework, not exams.{' '}
          <LinkButton onClick={() => willOpen(openExport())}>Export for Moodle, Canvas or paper</LinkButton>
        </p>
        <WrittenQuestions />
        <BuiltIn />
        <Own />
      </div>
      <Summary />
      {count > 0 && (
        <PrimaryButton className="set-jump" onClick={() => document.querySelector('.set-summary')?.scrollIntoView()}>
          {plural(count, 'exercise')}: get the link
        </PrimaryButton>
      )}
    </div>
  )
}

/** A role has no marks, and nobody can solve an impossible challenge. */
const canBeMarked = ({ kind, impossible }: Exercise): boolean => kind !== 'role' && !impossible

/** The students' list of exercises, by subject. */
const BuiltIn = memo(function BuiltIn() {
  const [search, setSearch] = useState('')
  const programs = useLate(builtInExercises, true)
  const sections = (useResultSections(search) ?? chapterSections('exercise'))
    .map(({ title, entries }) => ({ title, entries: entries.filter(isExercise).filter(canBeMarked) }))
    .filter(({ entries }) => entries.length > 0)
  const choice = ({ kind, id, title, about, goal, difficulty }: Exercise) => {
    if (kind === 'question') return kinds.map((one) => one.id === id && <KindChoice key={id} kind={one} />)
    const tests = programs?.find(({ key }) => key === id)?.points
    const facts = [FORMS[kind], difficulty, tests && plural(tests, 'test')]
    const task =
      kind === 'program' ? { file: { exercise: id }, line: about } : { file: { challenge: id }, line: `${goal}.` }
    return <Choice key={id} title={title} facts={facts} {...task} />
  }
  return (
    <>
      <SearchField examples="Paxos, 2PC, quorum" value={search} onChange={setSearch} />
      {sections.length === 0 && <p className="sheet-note set-empty">Nothing is listed for these words.</p>}
      {sections.map(({ title, entries }) => (
        <section key={title} aria-label={title}>
          <h2>{title}</h2>
          <div className="sheet-grid set-exercises">{entries.map(choice)}</div>
        </section>
      ))}
    </>
  )
})

const firstSentence = (text: string): string => /^.{25,}?[.?!](?= \p{Lu})/u.exec(text)?.[0] ?? text

const Own = memo(function Own() {
  const tasks = useDraft((s) => s.file.tasks)
  const own = withOwn(
    keptOwn.use(({ value }) => value),
    tasks,
  )
  const section = useRef<HTMLElement>(null)
  function remove(file: object): void {
    keepOwn(keptOwn.value.filter((one) => one !== file))
    // The button that was pressed disappears.
    section.current?.querySelector<HTMLElement>('input[type=file]')?.focus()
  }
  return (
    <section ref={section} aria-label="Your own">
      <h2>Your own</h2>
      <div className="sheet-grid set-own-files">
        {own.map((file) => {
          const read = exerciseIn(file)
          if (!read.ok) return null
          const { exercise } = read
          const key = keyOf({ exercise: file })
          const { title, tests } = exercise
          const line = firstSentence(summaryOf({ type: 'exercise', exercise, key, title, points: tests.length }))
          return (
            <div key={key} className="set-own-file">
              <Choice file={{ exercise: file }} title={title} line={line} facts={[plural(tests.length, 'test')]} />
              {tasks.every((task) => keyOf(task) !== key) && (
                <LinkButton aria-label={`Delete ${title}`} onClick={() => remove(file)}>
                  Delete
                </LinkButton>
              )}
            </div>
          )
        })}
        <FileButton className="set-own" accept=".yaml,.yml,.json" onFiles={(files) => void addFiles(files)}>
          <Icon name="plus" />
          Add your own exercise file
        </FileButton>
      </div>
      <EarlierVersions<object>
        kept={keptOwn}
        of="of your exercises"
        titleOf={({ value }) => {
          const read = exerciseIn(value)
          return read.ok ? `${read.exercise.title}, ${plural(read.exercise.tests.length, 'test')}` : null
        }}
        onRestore={({ value }) => pick({ exercise: value }, true)}
      />
    </section>
  )
})

function Choice({ file, ...words }: { file: TaskFile } & Pick<ChoiceCardProps, 'title' | 'line' | 'facts'>) {
  const key = keyOf(file)
  const isPicked = useDraft((s) => s.file.tasks.some((task) => keyOf(task) === key))
  const picture = 'challenge' in file && <TaskPicture id={key} />
  return <ChoiceCard {...{ ...words, picture, isPicked }} onPick={(next) => pick(file, next)} />
}
