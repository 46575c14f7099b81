import { useState } from 'react'
import { hasNotes, type LessonFile } from '../../../files/saved-runs/lesson-link.ts'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { Checkbox } from '../../frame/fields/Checkbox.tsx'
import { AddToCourse } from '../course/AddToCourse.tsx'
import { embedCodeOf, HAS_ANSWERS, hasQuestions, useLessonLinks } from './use-lesson-link.ts'
import './make-part.css'

/** The link of a teacher's lesson, for the Share dialog. It has no speaker notes unless they are asked for. */
export function LessonLink({ file, kind = 'page' }: { file: LessonFile; kind?: 'page' | 'present' | 'embed' }) {
  const links = useLessonLinks(file)
  const [withNotes, setWithNotes] = useState(false)
  const link = withNotes ? links.teacher : links.student
  const address = `${location.origin}${location.pathname}${kind === 'present' ? '?present' : ''}#${link}`
  const caution = withNotes
    ? 'This link holds your speaker notes. Keep it to yourself.'
    : hasQuestions(file) && HAS_ANSWERS
  return (
    <>
      <LinkField
        key={address + kind}
        address={kind === 'embed' ? embedCodeOf(link) : address}
        label={kind === 'embed' ? 'Embed code' : 'Link to the lesson'}
        fingerprint={null}
        says="Opens this lesson at its first step, with its words and questions."
        caution={caution && <p className="share-caution">{caution}</p>}
      />
      <div className="row make-link-more">
        {hasNotes(file) && (
          <Checkbox checked={withNotes} onChange={setWithNotes}>
            Include my speaker notes
          </Checkbox>
        )}
        <AddToCourse item={{ lesson: file }} className="link-button" />
      </div>
    </>
  )
}
