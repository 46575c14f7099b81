import { useEffect } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { highlight } from '../../../learn/lesson/highlight.ts'
import { comparisonOpening } from '../../../frame/catalogue/entries.ts'
import { LessonView } from '../../../learn/lesson/LessonView.tsx'
import { useGlossary } from '../../../learn/lesson/use-glossary.ts'
import { openBuiltIn } from '../../../core/open/open-actions.ts'
import { sidesLesson } from './sides-lesson.ts'
import { type SidesPlan, type SidesState, useSides } from '../sides-state.ts'
import { SidesTaskTools } from '../frame/SidesTaskTools.tsx'
import { openTask } from './tasks.ts'
import type { Situation } from '../use-situation.ts'
import { useLabels } from '../../../frame/caption/language.ts'
import { isLesson } from '../story.ts'
import { useOnwardFrom } from '../../../learn/story/use-onward.ts'
import { QuietButton } from '../../../../ui/controls/buttons.tsx'

type Props = { plan: SidesPlan; situation: Situation; onWhy(reason: string): void }

/** The beats of a story or lesson about two labs. */
export function SidesLesson({ plan, situation, onWhy }: Props) {
  const say = useLabels()
  const step = useSides((s) => s.step)
  const task = useSides(openTask)
  const story = comparisonOpening(plan.id)
  const things = plan.steps[step]?.highlight
  // The highlights are a style sheet of the document.
  useEffect(() => {
    highlight(things ?? [], null)
    return () => highlight([], null)
  }, [things])
  return (
    <LessonView
      guide={plan}
      controller={sidesLesson}
      onward={useOnwardFrom(plan.id)}
      glossary={useGlossary(useSides((s) => s.sides?.[0].lab.engine))}
      meanwhile={useSides(useShallow(meanwhileOf))}
      tools={task && <SidesTaskTools key={step} {...{ task, situation }} />}
      aside={
        story !== undefined && (
          <QuietButton className="lesson-try" onClick={() => openBuiltIn(story.id)}>
            {say('tryYourself')}
          </QuietButton>
        )
      }
      onWhy={(caption, reason) => onWhy(`${caption}\n${reason}`)}
    />
  )
}

/** The words of the latest script part on the way from a beat to the next. */
function meanwhileOf({ plan, sides, step, playing, hasMissed }: SidesState) {
  const { kind, at: from = 0 } = plan?.steps[step] ?? {}
  const now = sides?.[0].frame?.moment.at ?? 0
  const part = plan?.script.findLast(
    ({ at, title }) =>
      (at ?? 0) > (plan.playback.type === 'pauses' ? from - 1 : from) && (at ?? 0) <= now && title !== null,
  )
  return kind && (playing || !isLesson(plan)) && !hasMissed && part
    ? { text: part.title ?? '', hint: part.say ?? '' }
    : undefined
}
