import { type ReactNode, useEffect, useRef } from 'react'
import type { Glossary } from '../../../../features/definition/glossary.ts'
import { Button, PrimaryButton } from '../../../../ui/controls/buttons.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { actions } from '../../../core/actions.ts'
import { onDemand } from '../../../../ui/later.ts'
import { useStore } from '../../../core/store.ts'
import { lessonAfter } from '../../../frame/catalogue/lessons.ts'
import { openBuiltIn } from '../../../core/open/open-actions.ts'
import type { Asked } from '../../../core/lesson/pages.ts'
import type { Reading } from '../../../core/lesson/reading.ts'
import type { Paged } from '../use-pages.ts'
import { Words } from '../Words.tsx'
import { useLabels } from '../../../frame/caption/language.ts'
import { useMark } from '../../../../ui/use-mark.ts'
import { NEXT_ON_SHORT_PATH, useNextOnShortPath } from './short-path-offer.tsx'
import { useSequel } from './use-sequel.ts'
import { ChapterLink } from '../../../frame/catalogue/ChapterLink.tsx'
import { textOfLesson } from '../chapter-of.ts'

const Task = onDemand(
  async () => (await import('./Task.tsx')).Task,
  () => <div className="awaited" aria-busy hidden />,
)

/** Reading and things to try are set as plain lines, not as facts to remember. */
const FURTHER = /^\*\*(Read|Try on your own):?\*\*/
const SUGGESTION = /^\*\*Try on your own/

interface RecapProps extends Pick<Paged, 'next' | 'back'> {
  id: string
  title: string
  /** Markdown sentences. */
  items: readonly string[]
  /** All questions of the lesson. */
  asked: readonly Asked[]
  reading: Reading
  glossary: Glossary
  /** Buttons beside Back. */
  aside: ReactNode
}

/** The card that ends a lesson: what to remember, and where to go next. */
export function Recap({ id, title, items, asked, reading, glossary, aside, next, back }: RecapProps) {
  const { guessed, found } = reading
  const say = useLabels()
  const tried = asked.filter(({ key, answer }) => guessed[key] !== undefined && (found[key] ?? answer) !== null)
  const right = tried.filter(({ key, answer }) => (found[key] ?? [answer]).includes(guessed[key] ?? '')).length
  const hasTask = useStore((s) => !s.embedded && s.presenting === null) && next === undefined
  const suggestion = hasTask ? items.find((item) => SUGGESTION.test(item)) : undefined
  const facts = items.filter((item) => item !== suggestion)
  const chapter = textOfLesson(id)
  const heading = useRef<HTMLHeadingElement>(null)
  useMark(heading, 'data-recap')
  // The button that had the focus is gone.
  useEffect(() => heading.current?.focus(), [])
  return (
    <section className="lesson lesson-recap" aria-label="Lesson">
      <header>
        <Icon name="check" />
        <h2 ref={heading} tabIndex={-1}>
          {`${title}${/[?:]/.test(title) ? ' ·' : ':'} ${say(items.length > 0 ? 'recap' : 'end')}`}
        </h2>
        {tried.length > 0 && <p>{say('score', { right, asked: tried.length })}</p>}
      </header>
      {facts.length > 0 && (
        <ol className="lesson-text">
          {facts.map((sentence) => (
            <li key={sentence} data-further={FURTHER.test(sentence) || undefined}>
              <Words text={sentence} glossary={glossary} onOpen={openBuiltIn} />
            </li>
          ))}
        </ol>
      )}
      {hasTask && (
        <Task lesson={id}>
          {suggestion && (
            <div className="lesson-suggestion">
              <Words text={suggestion} glossary={glossary} onOpen={openBuiltIn} />
            </div>
          )}
        </Task>
      )}
      <footer>
        <div>
          <Button onClick={back}>{say('back')}</Button>
          {aside}
        </div>
        {hasTask && chapter && <ChapterLink name={chapter.name}>Read the chapter: {chapter.title}</ChapterLink>}
        <Onward {...{ id, title, next }} />
      </footer>
    </section>
  )
}

const NEXT = {
  lesson: 'nextLesson',
  challenge: 'nextChallenge',
  practice: 'nextChallenge',
  role: 'nextChallenge',
  exercise: 'nextChallenge',
  assignment: 'nextAssignment',
} as const

function Onward({ id, title, next }: Pick<RecapProps, 'id' | 'title' | 'next'>) {
  const say = useLabels()
  const lesson = useSequel({ id, title })
  const onPath = useNextOnShortPath(id)
  const open = lesson?.open ?? (() => actions.openDialog('course'))
  return (
    <PrimaryButton onClick={({ timeStamp }) => (next ?? open)(timeStamp)}>
      {next !== undefined ? (
        say('more')
      ) : lesson === undefined ? (
        say('seeCourse')
      ) : (
        <span>
          {onPath !== undefined && onPath === lessonAfter(id) ? NEXT_ON_SHORT_PATH : say(NEXT[lesson.kind])}
          <span className="lesson-offer">: {lesson.title}</span>
        </span>
      )}
    </PrimaryButton>
  )
}
