import { type KeyboardEvent, useDeferredValue, useMemo, useState } from 'react'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { onDemand } from '../../../ui/later.ts'
import { actions } from '../../core/actions.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { useStore } from '../../core/store.ts'
import { sheetElement } from '../../frame/catalogue/sheet-parts.tsx'
import { SearchField } from '../../frame/fields/SearchField.tsx'
import { useFollowedCourse, useOwnCourse } from '../own-course/current.ts'
import { ReturnButton } from '../own-course/ReturnButton.tsx'
import { CourseFrame } from './CourseFrame.tsx'
import { Definition, Glossary } from './Definitions.tsx'
import { ExercisesOverview } from './ExerciseCard.tsx'
import { findLeftOut } from './left-out-subjects.ts'
import { LeftOut, LeftOutNote } from './LeftOut.tsx'
import { leavePage } from '../../core/pages/leave-page.ts'
import { chapterAddress } from '../../frame/catalogue/chapters.ts'
import { foundChapters, useFoundChapters } from '../ask/found-chapters.ts'
import { FoundChapters } from '../ask/FoundChapters.tsx'
import { loadIndex, WHILE_LOADING } from '../ask/load-index.ts'
import { MAX_QUESTION } from '../ask/search/rank.ts'
import { openEntry } from './open-entry.ts'
import { Contents, Overview, SectionSummary } from './Overview.tsx'
import { SectionList } from './SectionList.tsx'
import { resultSections, useResultSections } from './search.ts'
import { chapterSections, type List, listOf, LISTS, type Section } from './sections.ts'
import { isTurnedOff } from '../../frame/controls/taken-keys.ts'
import { willOpen } from '../../core/open/pending.ts'

const OwnCoursePage = onDemand(async () => (await import('../own-course/OwnCoursePage.tsx')).OwnCoursePage)

/** A teacher's course if one is open, or else ours. It fills the window. */
export function CoursePage() {
  const own = useFollowedCourse()
  const isExercises = useStore((s) => s.dialog === 'exercises')
  return own === null || isExercises ? <WholeCourse /> : <OwnCoursePage course={own} />
}

/** Our lessons, labs and exercises. */
function WholeCourse() {
  const { search, setSearch, text, browsed, view, choose, showGlossary, results, sections, openBest } = useListing()
  const name = LISTS.find(({ value }) => value === browsed)?.label ?? 'Glossary'
  const onGlossary = () => {
    showGlossary()
    sheetElement()?.scrollTo(0, 0)
  }
  return (
    <CourseFrame title={name} tools={<Tools onGlossary={onGlossary} />} onKeyDown={focusSearch}>
      <div className="course-side">
        <ReturnButton />
        {browsed === 'exercise' ? <ExercisesOverview /> : <Overview />}
        <Contents sections={sections} summary={(section) => <SectionSummary {...section} />} />
      </div>
      <div>
        <div className="row course-find">
          <SearchField
            label="Search lessons, labs and exercises"
            examples="2PC, vector clock, acks=1"
            aria-keyshortcuts="/"
            value={search}
            onChange={setSearch}
            onKeyDown={openBest}
          />
          <Segments label="Show" options={LISTS} value={view === 'glossary' ? null : view} onChange={choose} />
        </div>
        <Answer text={text} results={results} sections={sections} />
        {view === 'glossary' ? <Glossary /> : <SectionList sections={sections} onSwitch={choose} />}
        {view === 'lesson' && results === null && <LeftOut />}
      </div>
    </CourseFrame>
  )
}

/** What is listed. A search covers all three lists (`view` is null) until one is chosen; choosing it again undoes that. */
function useListing() {
  const [search, setText] = useState('')
  const [chosen, setChosen] = useState<'lesson' | 'lab' | 'glossary'>('lesson')
  // The exercises have an address of their own.
  const browsed = useStore((s): List | 'glossary' => (s.dialog === 'exercises' ? 'exercise' : chosen))
  const browse = (list: List | 'glossary') => {
    if (list !== 'exercise') setChosen(list)
    // Otherwise a teacher's course would take the place of the list.
    if (list === 'lab' || list === 'glossary') useOwnCourse.setState({ isAside: true })
    actions.openDialog(list === 'exercise' ? 'exercises' : 'course')
  }
  const [only, setOnly] = useState<List | null>(null)
  const text = useDeferredValue(search)
  const results = useResultSections(text)
  const view = results === null ? browsed : only
  const sections = useMemo(() => {
    if (view === 'glossary') return []
    if (view === null) return results ?? []
    return results?.filter(({ entries }) => entries.some((one) => listOf(one) === view)) ?? chapterSections(view)
  }, [results, view])
  const setSearch = (typed: string) => {
    setText(typed)
    if (typed === '') setOnly(null)
  }
  const choose = (list: List) => {
    browse(list)
    if (search.trim() !== '') setOnly(list === only ? null : list)
  }
  const showGlossary = () => {
    setSearch('')
    browse('glossary')
  }
  // The list lags behind the typing, so Enter searches again.
  const openFirst = async () => {
    const index = await loadIndex()
    const found = resultSections(index, search).flatMap(({ entries }) => entries)
    const best = found.find((entry) => only === null || listOf(entry) === only)
    const [chapter] = foundChapters(index, search)
    if (best !== undefined) await openEntry(best)
    else if (chapter !== undefined) await leavePage(chapterAddress(...(chapter.id.split('#') as [string, string?])))
  }
  const openBest = ({ key, nativeEvent }: KeyboardEvent) => {
    if (key === 'Enter' && !nativeEvent.isComposing) willOpen(openFirst())
  }
  return { search, setSearch, text, browsed, view, choose, showGlossary, results, sections, openBest }
}

/** A slash moves to the search, and a letter or digit begins one. */
function focusSearch(event: KeyboardEvent<HTMLElement>): void {
  const isShortcut = isTurnedOff(event) || event.ctrlKey || event.metaKey || event.altKey
  if (!/^[/\p{L}\d]$/u.test(event.key) || isShortcut || event.target instanceof HTMLInputElement) return
  if (event.key === '/') event.preventDefault()
  const field = event.currentTarget.querySelector('input')
  field?.focus()
  field?.select()
}

function Tools({ onGlossary }: { onGlossary(): void }) {
  return (
    <>
      <QuietButton onClick={() => openAssignments('course')}>For teachers</QuietButton>
      <QuietButton className="sheet-wide" onClick={onGlossary}>
        Glossary
      </QuietButton>
    </>
  )
}

interface AnswerProps {
  text: string
  /** What the search found, of all kinds; null without a search. */
  results: readonly Section[] | null
  /** The part of it that is listed. */
  sections: readonly Section[]
}

/** What a search says before its cards: a definition and chapters to read, or that the course leaves the subject out. */
function Answer({ text, results, sections }: AnswerProps) {
  const found = sections.flatMap(({ entries }) => entries)
  const lesson = results?.flatMap(({ entries }) => entries).find(({ kind }) => kind === 'lesson')
  const isSearch = results !== null
  const reading = useFoundChapters(text)
  const count = found.length + reading.length
  const leftOut = isSearch ? findLeftOut(text) : undefined
  return (
    <>
      <div role="status">
        {text.length > MAX_QUESTION && (
          <p className="course-note">Only the first {MAX_QUESTION} characters are searched.</p>
        )}
        {!isSearch && text.trim() !== '' && <p className="course-note">{WHILE_LOADING}</p>}
        {leftOut && <LeftOutNote subject={leftOut} />}
        {count === 0 && isSearch && !leftOut && (
          <p className="course-none">No lesson, lab or exercise is listed for these words.</p>
        )}
        {count > 0 && isSearch && <span className="visually-hidden">{count} found</span>}
      </div>
      {isSearch && <Definition text={text} lesson={lesson} />}
      <FoundChapters items={reading} />
    </>
  )
}
