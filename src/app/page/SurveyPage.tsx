import { onDemand } from '../../ui/later.ts'
import { useSurvey } from '../play/survey/session.ts'
import { SurveyView } from '../play/survey/SurveyView.tsx'

const SurveyShare = onDemand(async () => (await import('./share/SurveyShare.tsx')).SurveyShare)

export function SurveyPage() {
  const { chart, ...progress } = useSurvey()
  return chart && <SurveyView chart={chart} {...progress} share={<SurveyShare chart={chart} />} />
}
