import { create } from 'zustand'
import type { Assignment } from '../../../assignments/assignment.ts'
import type { ItemKind } from '../../../assignments/course/course-file.ts'
import type { LessonFile } from '../../../files/saved-runs/lesson-link.ts'
import type { Difficulty } from '../../../files/scenario/course.ts'
import type { ChapterEntry } from '../../frame/catalogue/chapters.ts'
import type { Exercise } from '../gallery/exercises.ts'

/** A lesson, exercise, assignment or chapter of a teacher's course, with what its card shows. */
export interface Item {
  /** Names it in the reader's progress. */
  key: string
  kind: ItemKind
  title: string
  line: string
  /** The lab, lesson or challenge whose picture it has. */
  picture: string
  minutes?: number | undefined
  difficulty?: Difficulty | undefined
  /** Of a teacher's own lesson or challenge. */
  file?: LessonFile
  assignment?: Assignment | undefined
  chapter?: ChapterEntry | undefined
  /** Of a kind of question, a role or a program. */
  exercise?: Exercise | undefined
}

/** An item that counts for the student's progress. Nothing can tell whether a chapter has been read. */
export type CountedItem = Item & { kind: Exclude<ItemKind, 'chapter'> }

export const isCounted = (item: Item): item is CountedItem => item.kind !== 'chapter'

export interface Week {
  title: string
  /** Left out if the title has a number of its own. */
  number?: number
  note: string
  reading: readonly ChapterEntry[]
  items: readonly CountedItem[]
}

export interface OwnCourse {
  title: string
  about: string
  weeks: readonly Week[]
  /** About the file that it was just opened from. */
  warnings?: readonly string[] | undefined
}

/** The teacher's course that this tab follows. While it `isAside`, the Course page lists all our lessons. */
export const useOwnCourse = create<{ course: OwnCourse | null; isAside: boolean }>()(() => ({
  course: null,
  isAside: false,
}))

/** The teacher's course, unless the reader has set it aside. */
export const useFollowedCourse = (): OwnCourse | null =>
  useOwnCourse(({ course, isAside }) => (isAside ? null : course))

export const itemsOf = ({ weeks }: OwnCourse): CountedItem[] => weeks.flatMap(({ items }) => items)

/** Undefined after the last item, and for something that is not part of the course. */
export function itemAfter(course: OwnCourse, key: string): CountedItem | undefined {
  const items = itemsOf(course)
  return items.find((_, i) => items[i - 1]?.key === key)
}
