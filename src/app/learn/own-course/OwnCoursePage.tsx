import { LinkButton, PrimaryButton, QuietButton } from '../../../ui/controls/buttons.tsx'
import { Meter } from '../../frame/catalogue/sheet-parts.tsx'
import { keptWork, markOf } from '../assignment/kept-work.ts'
import { CardView, Level, State } from '../gallery/Card.tsx'
import { CourseFrame } from '../gallery/CourseFrame.tsx'
import { Contents, Dots } from '../gallery/Overview.tsx'
import { Reading } from '../gallery/Reading.tsx'
import { hasPassed } from '../gallery/solved.ts'
import { isRead, type Progress, type Reached, useProgress } from '../lesson/progress.ts'
import { practised } from '../practice/progress.ts'
import { type Item, itemsOf, type OwnCourse, useOwnCourse, type Week } from './current.ts'
import { siteCourse } from './kept-course.ts'
import { ItemPicture } from './ItemPicture.tsx'
import { factsOf } from './items.ts'
import { forgetCourse } from './open-course.ts'
import { openItem } from './open-item.ts'
import { willOpen } from '../../core/open/pending.ts'
import './own-course.css'

/** How far the student has come in each item, and the item to go on with. */
interface Standing {
  reached: ReadonlyMap<Item, Reached | undefined>
  next: Item | undefined
}

/** For each task of an assignment, whether it has all its points. */
function tasksDone({ assignment }: Item): boolean[] | undefined {
  if (assignment === undefined) return undefined
  const work = keptWork(assignment)
  return assignment.tasks.map((task) => markOf(task, work) === task.points)
}

function reachedIn(item: Item, progress: Progress): Reached | undefined {
  const { exercise } = item
  if (exercise !== undefined) {
    // Questions never run out, so one right answer counts.
    const isAnswered = exercise.kind === 'question' && (practised.value.kinds[exercise.id]?.right ?? 0) > 0
    return isAnswered || hasPassed(exercise) ? { step: 1, of: 1 } : undefined
  }
  const done = tasksDone(item)
  if (done === undefined) return progress[item.key]
  const isBegun = item.assignment !== undefined && Object.keys(keptWork(item.assignment).tasks).length > 0
  return isBegun ? { step: done.filter(Boolean).length, of: done.length } : undefined
}

/** The next item is the first unfinished one from the lesson or challenge that was open last, so a skipped one blocks nothing. */
function standingIn(course: OwnCourse, progress: Progress): Standing {
  const items = itemsOf(course)
  const reached = new Map(items.map((item) => [item, reachedIn(item, progress)]))
  const last = Object.keys(progress).findLast((key) => items.some((item) => item.key === key))
  const from = last === undefined ? 0 : items.findIndex(({ key }) => key === last)
  return { reached, next: [...items.slice(from), ...items].find((item) => !isRead(reached.get(item))) }
}

/** The Course page with a teacher's title and weeks. */
export function OwnCoursePage({ course }: { course: OwnCourse }) {
  const progress = useProgress((s) => s.progress)
  const standing = standingIn(course, progress)
  const stateOf = (item: Item) =>
    isRead(standing.reached.get(item)) ? 'done' : item === standing.next ? 'next' : undefined
  const tools = <QuietButton onClick={() => useOwnCourse.setState({ isAside: true })}>All lessons</QuietButton>
  return (
    <CourseFrame title="Your course" pageTitle={course.title} tools={tools} exit="Close">
      <div className="course-side own-course">
        <Overview course={course} {...standing} />
        <Contents
          sections={course.weeks}
          summary={({ items }) => items.length > 0 && <Dots states={items.map(stateOf)} />}
        />
      </div>
      <div className="own-course">
        {course.warnings?.slice(0, 5).map((warning) => (
          <p key={warning} className="notice" data-tone="bad" role="alert">
            {warning}.
          </p>
        ))}
        {[...course.weeks.entries()].map(([i, week]) => (
          <WeekSection key={i} week={week} {...standing} />
        ))}
        <p className="own-course-foot">
          Your progress stays in this browser. Your teacher sees only what you hand in.{' '}
          {siteCourse() === undefined && (
            <LinkButton title="Its link brings it back, with your progress" onClick={forgetCourse}>
              Leave this course
            </LinkButton>
          )}
        </p>
      </div>
    </CourseFrame>
  )
}

function Overview({ course: { title, about }, reached, next }: Standing & { course: OwnCourse }) {
  const done = [...reached.values()].filter(isRead).length
  return (
    <>
      <h1 dir="auto">{title}</h1>
      {about.trim() !== '' && (
        <p className="own-course-words" dir="auto">
          {about.trim()}
        </p>
      )}
      <Meter share={done / (reached.size || 1)} />
      <p>
        {done} of {reached.size} done
      </p>
      {next && (
        <PrimaryButton onClick={() => willOpen(openItem(next))}>
          {[...reached.values()].some(Boolean) ? 'Continue' : 'Start'}: {next.title}
        </PrimaryButton>
      )}
    </>
  )
}

function WeekSection({ week: { title, number, note, reading, items }, reached, next }: Standing & { week: Week }) {
  const done = items.filter((item) => isRead(reached.get(item))).length
  return (
    <section className="course-section" aria-label={number === undefined ? title : `${number} ${title}`}>
      <h2 tabIndex={-1}>
        {number !== undefined && <span>{number} </span>}
        <bdi>{title}</bdi> {items.length > 0 && <small>{`${done} of ${items.length} done`}</small>}
      </h2>
      {note.trim() !== '' && (
        <p className="own-course-words" dir="auto">
          {note.trim()}
        </p>
      )}
      {reading.map((chapter) => (
        <Reading key={chapter.name} chapter={chapter} />
      ))}
      {items.length > 0 && (
        <ul className="plain-list">
          {items.map((item) => (
            <li key={item.key}>
              <ItemCard item={item} reached={reached.get(item)} isNext={item === next} />
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}

function ItemCard({ item, reached, isNext }: { item: Item; reached: Reached | undefined; isNext: boolean }) {
  const { kind, title, line, difficulty, assignment } = item
  const picture = <ItemPicture item={item} done={tasksDone(item)} />
  return (
    <CardView {...{ kind, title, line, picture, isNext }} onOpen={() => willOpen(openItem(item))}>
      <span>{factsOf(item)}</span>
      {difficulty && reached === undefined && !isNext && <Level difficulty={difficulty} />}
      {reached === undefined ? (
        isNext && <b>Start</b>
      ) : (
        <State reached={reached} label={assignment && `${reached.step} done`} />
      )}
    </CardView>
  )
}
