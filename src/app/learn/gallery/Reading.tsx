import type { ReactNode } from 'react'
import { ChapterLink } from '../../frame/catalogue/ChapterLink.tsx'
import type { ChapterEntry } from '../../frame/catalogue/chapters.ts'

interface ReadingProps {
  chapter: ChapterEntry
  /** The heading above is the chapter's title. */
  isUnderTitle?: true
  /** Further links. */
  children?: ReactNode
}

/** A text to read and its lecture, at the head of a chapter or of a teacher's week. */
export function Reading({ chapter, isUnderTitle, children }: ReadingProps) {
  const { name, title, question, hasLecture } = chapter
  return (
    <p className="row course-reading">
      <span>{question}</span>
      <ChapterLink name={name} label={`Read: ${title}`}>
        {isUnderTitle ? 'Read' : `Read: ${title}`}
      </ChapterLink>
      {hasLecture && (
        <ChapterLink name={name} toLecture>
          Lecture<span className="visually-hidden">: {title}</span>
        </ChapterLink>
      )}
      {children}
    </p>
  )
}
