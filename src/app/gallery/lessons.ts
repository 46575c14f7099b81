import lessons from 'virtual:lessons'

const numberOf = (title: string): number => Number(/\d+/.exec(title)?.[0] ?? Number.POSITIVE_INFINITY)

/** All lessons in teaching order, which is the order of the numbers in their titles. */
export const course = lessons.toSorted((x, y) => numberOf(x.title) - numberOf(y.title) || (x.title < y.title ? -1 : 1))

/** Undefined after the last lesson, and for a lesson that is not part of the course. */
export const lessonAfter = (id: string) => course.find((_, i) => course[i - 1]?.id === id)
