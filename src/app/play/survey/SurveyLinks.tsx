import { useCallback } from 'react'
import type { Survey } from '../../../features/survey/survey.ts'
import { useLate } from '../../../ui/later.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { openSurvey } from '../../core/pages/open-survey.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

function useSurveysOf(lab = ''): readonly Survey[] {
  const load = useCallback(async () => ({ lab, surveys: await (await engineLoaders[lab]?.())?.surveys?.() }), [lab])
  const loaded = useLate(load, true)
  return (loaded?.lab === lab && loaded.surveys) || []
}

/** Links a speaker to the survey that belongs to a lesson, such as `raft/elections`. */
export function LessonSurvey({ lesson }: { lesson: string }) {
  const [lab, name = ''] = lesson.split('/')
  const survey = useSurveysOf(lab).find(({ lessons }) => lessons.includes(name))
  if (survey === undefined) return null
  return (
    <QuietButton title={survey.title} onClick={() => openSurvey(`${lab}/${survey.id}`)}>
      Many runs
    </QuietButton>
  )
}
