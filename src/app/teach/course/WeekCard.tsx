import type { ComponentProps } from 'react'
import { flushSync } from 'react-dom'
import { MAX_TITLE } from '../../../assignments/assignment.ts'
import { type ItemFile, keyOfItem, MAX_NOTE, type WeekFile } from '../../../assignments/course/course-file.ts'
import { same } from '../../../check/plain.ts'
import { Icon, type IconName } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import type { Item } from '../../learn/own-course/current.ts'
import { ItemPicture } from '../../learn/own-course/ItemPicture.tsx'
import { factsOf, itemOf } from '../../learn/own-course/items.ts'
import { openItem, openOwnFile } from '../../learn/own-course/open-item.ts'
import { markWith } from '../assignment/mark/table.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { leavePage } from '../../core/pages/leave-page.ts'
import { lectureAddress } from '../../frame/catalogue/chapters.ts'
import { drafts, finishedLessons } from '../maker/kept-drafts.ts'
import { addOwn, changeWeek, chooseWeek, useCourseDraft } from './draft.ts'
import { moveItem, moveWeek, removeItem, removeWeek } from './edit-weeks.ts'
import { editHomework } from './edit-homework.ts'
import { Picker } from './Picker.tsx'
import { willOpen } from '../../core/open/pending.ts'

interface WeekCardProps {
  index: number
  week: WeekFile
  isPicking: boolean
  onPicking(isPicking: boolean): void
}

/** A week's title, note and items. */
export function WeekCard({ index, week: { title, note, items }, isPicking, onPicking }: WeekCardProps) {
  const count = useCourseDraft((s) => s.file.weeks.length)
  const name = `week ${index + 1}`
  const togglePicker = () => {
    chooseWeek(index)
    onPicking(!isPicking)
  }
  return (
    <section className="sheet-card build-week" aria-label={`Week ${index + 1}`} data-week={index}>
      <div className="build-heading">
        <b aria-hidden="true">{index + 1}</b>
        <input
          aria-label={`Title of ${name}`}
          placeholder={`Week ${index + 1}`}
          maxLength={MAX_TITLE}
          value={title}
          onChange={({ target }) => changeWeek(index, { title: target.value })}
        />
        <Arrange
          name={name}
          isFirst={index === 0}
          isLast={index === count - 1}
          onMove={(by) => follow(() => moveWeek(index, by), index + by, `week ${index + by + 1}`, by)}
          onRemove={count > 1 ? () => removeWeek(index) : undefined}
        />
      </div>
      <textarea
        className="build-note"
        aria-label={`Note for ${name}`}
        placeholder="Dates, reading or a note to the students"
        rows={Math.min(6, note.split('\n').length + Math.floor(note.length / 100))}
        maxLength={MAX_NOTE}
        value={note}
        onChange={({ target }) => changeWeek(index, { note: target.value })}
      />
      <ol className="plain-list build-items">
        {items.map((file, place) => (
          <ItemRow key={keyOfItem(file)} week={index} {...{ file, place }} />
        ))}
      </ol>
      <Tool className="button quiet build-add" expanded={isPicking} onClick={togglePicker}>
        <Icon name={isPicking ? 'chevronUp' : 'plus'} />
        {isPicking ? 'Done' : `Add to ${name}`}
      </Tool>
      {isPicking && <Picker week={index} />}
    </section>
  )
}

/** Moves something, and the focus with it, so that a key can be pressed again. */
function follow(move: () => void, week: number, name: string, by: 1 | -1): void {
  flushSync(move)
  const buttons = [...document.querySelectorAll<HTMLElement>(`.build-week[data-week="${week}"] button`)]
  buttons.find(({ ariaLabel }) => ariaLabel === moveLabel(name, by))?.focus()
}

const moveLabel = (name: string, by: 1 | -1): string => `Move ${name} ${by === 1 ? 'down' : 'up'}`

function ItemRow({ file, week, place }: { file: ItemFile; week: number; place: number }) {
  const { assignments, file: course } = useCourseDraft()
  const item = itemOf(file, assignments)
  const count = course.weeks[week]?.items.length ?? 0
  const weekAfter = (by: number) => (place + by < 0 || place + by >= count ? week + by : week)
  return (
    <li>
      <span className="task-picture" aria-hidden="true">
        <ItemPicture item={item} />
      </span>
      <span className="set-words">
        <strong>{item.title}</strong>
        <small>
          {factsOf(item)} <ItemActions item={item} />
        </small>
        {item.kind === 'lesson' && item.file !== undefined && <OtherDraft item={item} />}
      </span>
      <Arrange
        name={item.title}
        isFirst={weekAfter(-1) < 0}
        isLast={weekAfter(1) === course.weeks.length}
        onMove={(by) => follow(() => moveItem(week, place, by), weekAfter(by), item.title, by)}
        onRemove={() => removeItem(week, file)}
      />
    </li>
  )
}

/** A course holds a copy of a lesson, which misses later corrections in the lesson editor. */
function OtherDraft({ item: { title, file } }: { item: Item }) {
  const lesson = finishedLessons(drafts.use(({ value }) => value)).find((one) => one.title === title)
  if (lesson === undefined || same(lesson, file)) return null
  return (
    <small className="set-caution">
      Your draft of this lesson is different.{' '}
      <Tool className="link-button" label={`Use the draft: ${title}`} onClick={() => willOpen(addOwn({ lesson }))}>
        Use the draft
      </Tool>
    </small>
  )
}

/** A teacher's own lesson opens with its speaker notes, to be presented or edited. */
function ItemActions({ item }: { item: Item }) {
  const { title, file, assignment, chapter } = item
  const action = (label: string, onClick: () => void) => (
    <Tool className="link-button" label={`${label}: ${title}`} onClick={onClick}>
      {label}
    </Tool>
  )
  if (file !== undefined) return action('Open', () => willOpen(openOwnFile(file)))
  if (assignment === undefined)
    return (
      <>
        {action('Open', () => willOpen(openItem(item)))}
        {chapter?.hasLecture && action('Present the lecture', () => void leavePage(lectureAddress(chapter.name)))}
      </>
    )
  return (
    <>
      {action('Edit', () => editHomework(assignment.file))}
      {action('Mark hand-ins', () => {
        void markWith(assignment)
        openAssignments('mark')
      })}
    </>
  )
}

interface ArrangeProps {
  name: string
  isFirst: boolean
  isLast: boolean
  onMove(by: 1 | -1): void
  onRemove: (() => void) | undefined
}

function Arrange({ name, isFirst, isLast, onMove, onRemove }: ArrangeProps) {
  return (
    <span className="build-arrange">
      <ArrangeButton
        icon="chevronUp"
        label={moveLabel(name, -1)}
        title="Move up"
        disabled={isFirst ? 'It is the first' : null}
        onClick={() => onMove(-1)}
      />
      <ArrangeButton
        icon="chevronDown"
        label={moveLabel(name, 1)}
        title="Move down"
        disabled={isLast ? 'It is the last' : null}
        onClick={() => onMove(1)}
      />
      <ArrangeButton
        icon="close"
        label={`Remove ${name}`}
        title="Remove"
        disabled={onRemove ? null : 'A course needs a week'}
        onClick={() => onRemove?.()}
      />
    </span>
  )
}

const ArrangeButton = ({ icon, ...tool }: { icon: IconName } & Omit<ComponentProps<typeof Tool>, 'children'>) => (
  <Tool className="icon-button quiet" {...tool}>
    <Icon name={icon} />
  </Tool>
)
