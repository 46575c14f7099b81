import { nameIds } from '../../../base/names.ts'
import { labelOf } from '../../../files/scenario/course.ts'
import { BeforeChoice, type CloseReason, Menu, MenuItem } from '../../../ui/controls/Menu.tsx'
import { actions } from '../../core/actions.ts'
import type { ToldStep } from '../../core/lesson/pages.ts'
import { turnTo, useReading } from '../../core/lesson/reading.ts'
import { openBeat } from '../../core/open/open-step.ts'
import { willOpen } from '../../core/open/pending.ts'
import { leavePage } from '../../core/pages/leave-page.ts'
import { useLead } from '../../frame/caption/beat.ts'
import { chapterAddress } from '../../frame/catalogue/chapters.ts'
import { labTitle } from '../../frame/catalogue/entries.ts'
import { chapterOf, course, lessonById } from '../../frame/catalogue/lessons.ts'
import { goToExperiment, useTopics } from '../../frame/catalogue/topics.ts'
import { useStore } from '../../core/store.ts'
import { openEntry } from '../gallery/open-entry.ts'
import { useFollowedCourse } from '../own-course/current.ts'
import { isRead, progressKey, useProgress } from './progress.ts'
import { textOfLesson } from './chapter-of.ts'
import './lesson-menu.css'

interface Lesson {
  /** Empty for a user's own lesson. */
  id: string
  title: string
}

/** What a lesson's title opens: its steps, the lessons around it, and the ways to its chapter, its lab and all else. */
export function LessonMenu({ onClose, ...lesson }: Lesson & { onClose(reason: CloseReason): void }) {
  return (
    <Menu label="Outline" className="lesson-menu" onClose={onClose}>
      <BeforeChoice value={() => onClose('chosen')}>
        <Steps />
        <div>
          <Neighbours {...lesson} />
          <hr className="menu-line" />
          <ChapterItem id={lesson.id} />
          <MenuItem onChoose={() => actions.openDialog('course')}>All lessons</MenuItem>
          <MenuItem onChoose={() => actions.openDialog('exercises')}>All exercises</MenuItem>
          <LabItem id={lesson.id} />
        </div>
      </BeforeChoice>
    </Menu>
  )
}

function goTo(step: number): void {
  turnTo(step)
  willOpen(openBeat(step))
}

/** The outline lists only questions, tasks and steps that begin a new run. The other steps would give answers away. */
const isTurningPoint = ({ kind, run }: ToldStep, before: ToldStep | undefined): boolean =>
  before === undefined ||
  kind === undefined ||
  kind === 'ask' ||
  kind === 'do' ||
  (kind === 'tell' && run !== before.run)

function Steps() {
  const steps = useReading((s) => s.lesson) ?? []
  const now = useLead(({ lead }) => (lead?.step ?? 1) - 1)
  const listed = [...steps.entries()].filter(([i, step]) => step.title !== '' && isTurningPoint(step, steps[i - 1]))
  const [current] = listed.findLast(([i]) => i <= now) ?? []
  return (
    <div role="group" aria-label="In this lesson">
      <div className="menu-title">In this lesson</div>
      {listed.map(([i, { title }]) => (
        <MenuItem key={i} checked={i === current} picture={<i>{i + 1}</i>} onChoose={() => goTo(i)}>
          {nameIds(title)}
        </MenuItem>
      ))}
    </div>
  )
}

interface Neighbour {
  key: string
  number?: string
  title: string
  open(): Promise<void>
}

/** The lesson's week in a teacher's course, or else its chapter with the lessons just before and after it. */
function useNeighbours(key: string): { title: string; items: readonly Neighbour[] } | undefined {
  const own = useFollowedCourse()
  const week = own?.weeks.find(({ items }) => items.some((item) => item.key === key))
  if (week !== undefined) {
    const opening = () => import('../own-course/open-item.ts')
    const items = week.items.map((item) => ({ ...item, open: async () => await (await opening()).openItem(item) }))
    return { title: week.title, items }
  }
  const chapter = chapterOf(key)
  if (chapter === undefined) return undefined
  const place = course.findIndex(({ id }) => id === key)
  const near = course.filter((lesson, i) => chapter.lessons.includes(lesson) || Math.abs(i - place) === 1)
  const items = near.map((lesson) => ({ ...lesson, key: lesson.id, open: () => openEntry(lesson) }))
  return { title: `${labelOf(chapter)}: ${chapter.title}`, items }
}

function Neighbours(lesson: Lesson) {
  const here = progressKey(lesson)
  const neighbours = useNeighbours(here)
  const progress = useProgress((s) => s.progress)
  if (neighbours === undefined) return null
  return (
    <div role="group" aria-label={neighbours.title}>
      <div className="menu-title">{neighbours.title}</div>
      {neighbours.items.map((item) => (
        <MenuItem
          key={item.key}
          picture={item.number && <i>{item.number}</i>}
          hint={item.key === here ? 'you are here' : isRead(progress[item.key]) ? '✓ done' : undefined}
          onChoose={() => item.key !== here && willOpen(item.open())}
        >
          {item.key === here ? <b>{item.title}</b> : item.title}
        </MenuItem>
      ))}
    </div>
  )
}

/** The text of the lesson's chapter, if it has one. */
function ChapterItem({ id }: { id: string }) {
  const text = textOfLesson(id)
  if (text === undefined) return null
  return <MenuItem onChoose={() => void leavePage(chapterAddress(text.name))}>Read the chapter: {text.title}</MenuItem>
}

/** Free play in the lesson's lab. */
function LabItem({ id }: { id: string }) {
  const onStage = useStore((s) => (s.mode.type === 'comparison' ? undefined : s.lab?.engine.id))
  const lab = lessonById(id)?.lab.split('+')[0] ?? onStage
  const { current } = useTopics()
  if (lab === undefined) return null
  return (
    <MenuItem onChoose={() => goToExperiment(lab, lab === onStage ? current?.id : undefined)}>
      Open the lab: {labTitle(lab)}
    </MenuItem>
  )
}
