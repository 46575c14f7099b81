import { useState } from 'react'
import book from 'virtual:chapters'
import { type ItemFile, keyOfItem } from '../../../assignments/course/course-file.ts'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { SearchField } from '../../frame/fields/SearchField.tsx'
import { isExercise } from '../../learn/gallery/exercises.ts'
import { useResultSections } from '../../learn/gallery/search.ts'
import { chapterSections, listOf } from '../../learn/gallery/sections.ts'
import { ItemPicture } from '../../learn/own-course/ItemPicture.tsx'
import { factsOf, fileOfExercise, itemOf } from '../../learn/own-course/items.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { ChoiceCard } from '../assignment/set/ChoiceCard.tsx'
import { replaceDraft } from '../assignment/set/draft.ts'
import { FileButton } from '../../frame/catalogue/sheet-parts.tsx'
import { finishedLessons, keptDrafts } from '../maker/kept-drafts.ts'
import { addFiles, addOwn, useCourseDraft } from './draft.ts'
import { addBuiltIn, removeItem } from './edit-weeks.ts'

const KINDS = [
  { value: 'lesson', label: 'Lessons' },
  { value: 'chapter', label: 'Reading' },
  { value: 'exercise', label: 'Exercises' },
  { value: 'own', label: 'Your own' },
] as const

/** Everything that a week can have, to tick. */
export function Picker({ week }: { week: number }) {
  const [kind, setKind] = useState<(typeof KINDS)[number]['value']>('lesson')
  const [search, setSearch] = useState('')
  const isSearched = kind === 'lesson' || kind === 'exercise'
  return (
    <div className="build-picker">
      <div className="row build-find">
        <Segments label="Add" options={KINDS} value={kind} onChange={(next) => setKind(next)} />
        {isSearched && <SearchField examples="Raft, 2PC, quorum" value={search} onChange={setSearch} />}
        <Tool onClick={setAssignment}>
          <Icon name="plus" />
          New assignment
        </Tool>
      </div>
      <div key={kind} className="build-choices">
        {isSearched && <BuiltIn {...{ week, kind, search }} />}
        {kind === 'chapter' && <Chapters week={week} />}
        {kind === 'own' && <Own week={week} />}
      </div>
    </div>
  )
}

function setAssignment(): void {
  replaceDraft()
  openAssignments('set')
}

function BuiltIn({ week, kind, search }: { week: number; kind: 'lesson' | 'exercise'; search: string }) {
  const sections = (useResultSections(search) ?? chapterSections(kind))
    // A challenge that cannot be solved would never count as done.
    .map(({ title, entries }) => ({ title, entries: entries.filter((one) => listOf(one) === kind && !one.impossible) }))
    .filter(({ entries }) => entries.length > 0)
  if (sections.length === 0) return <p className="sheet-note set-empty">Nothing is listed for these words.</p>
  return sections.map(({ title, entries }) => (
    <div key={title} role="group" aria-label={title}>
      <h2>{title}</h2>
      <div className="sheet-grid">
        {entries
          .map((entry) => (isExercise(entry) ? fileOfExercise(entry) : { lesson: entry.id }))
          .map((file) => (
            <Choice key={keyOfItem(file)} week={week} file={file} />
          ))}
      </div>
    </div>
  ))
}

function Chapters({ week }: { week: number }) {
  return (
    <>
      <p>A chapter is a text to read, revise from or print. Students find its link at the head of the week.</p>
      <div className="sheet-grid">
        {book.map(({ name }) => (
          <Choice key={name} week={week} file={{ chapter: name }} />
        ))}
      </div>
    </>
  )
}

function Own({ week }: { week: number }) {
  const [lessons] = useState(() => finishedLessons(keptDrafts()))
  return (
    <>
      <p>
        To make a lesson, act it out in a lab and choose <i>Share</i>, <i>Make a lesson</i>. Your drafts appear here.
      </p>
      <div className="sheet-grid">
        {lessons.map((lesson) => (
          <Choice key={lesson.title} week={week} file={{ lesson }} />
        ))}
        <FileButton className="set-own" accept=".yaml,.yml,.json" onFiles={(files) => void addFiles(files)}>
          <Icon name="plus" />
          Add a lesson, exercise or assignment file
        </FileButton>
      </div>
    </>
  )
}

function Choice({ week, file }: { week: number; file: ItemFile }) {
  const item = itemOf(file)
  const weeks = useCourseDraft((s) => s.file.weeks)
  const places = weeks.flatMap(({ items }, i) => (items.some((one) => keyOfItem(one) === item.key) ? [i] : []))
  const isPicked = places.includes(week)
  const elsewhere = places.filter((place) => place !== week).map((place) => place + 1)
  const add = () => (item.file === undefined ? addBuiltIn(week, file) : void addOwn(file))
  return (
    <ChoiceCard
      picture={
        <span className="task-picture" aria-hidden="true">
          <ItemPicture item={item} />
        </span>
      }
      title={item.title}
      line={item.line}
      facts={[factsOf(item), item.difficulty, elsewhere.length > 0 && `in week ${elsewhere.join(', ')}`]}
      isPicked={isPicked}
      onPick={isPicked ? () => removeItem(week, file) : add}
    />
  )
}
