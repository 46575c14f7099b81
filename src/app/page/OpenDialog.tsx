import type { ComponentType } from 'react'
import { onDemand } from '../../ui/later.ts'
import { isCoursePage } from '../core/mode.ts'
import type { PageState } from '../core/state.ts'
import { useStore } from '../core/store.ts'
import { Part } from '../frame/controls/Part.tsx'
import { actions } from '../core/actions.ts'

const BeTheServer = onDemand(async () => (await import('../learn/be-the-server/BeTheServer.tsx')).BeTheServer)
const BranchesDialog = onDemand(async () => (await import('../play/branches/BranchesDialog.tsx')).BranchesDialog)
const Bytes = onDemand(async () => (await import('../learn/bytes/Bytes.tsx')).Bytes)
const Calculators = onDemand(async () => (await import('../learn/calculators/Calculators.tsx')).Calculators)
const ConfigFileReport = onDemand(
  async () => (await import('../play/config-file/ConfigFileReport.tsx')).ConfigFileReport,
)
const CutDialog = onDemand(async () => (await import('../play/network/CutDialog.tsx')).CutDialog)
const HeldMessagesPanel = onDemand(
  async () => (await import('../play/held-messages/HeldMessagesPanel.tsx')).HeldMessagesPanel,
)
const CoursePage = onDemand(async () => (await import('../learn/gallery/CoursePage.tsx')).CoursePage)
const ManualPage = onDemand(async () => (await import('../learn/manual/ManualPage.tsx')).ManualPage)
const TeacherPage = onDemand(async () => (await import('../teach/assignment/TeacherPage.tsx')).TeacherPage)
const StudentPage = onDemand(async () => (await import('../learn/assignment/StudentPage.tsx')).StudentPage)
const HelpDialog = onDemand(async () => (await import('./header/HelpDialog.tsx')).HelpDialog)
const ShareDialog = onDemand(async () => (await import('./share/ShareDialog.tsx')).ShareDialog)
const HistoryEditor = onDemand(async () => (await import('../learn/histories/HistoryEditor.tsx')).HistoryEditor)
const HuntDialog = onDemand(async () => (await import('../inspect/hunt/HuntDialog.tsx')).HuntDialog)
const PlanDialog = onDemand(async () => (await import('../play/sites/PlanDialog.tsx')).PlanDialog)
const TwoPlans = onDemand(async () => (await import('../play/sites/TwoPlans.tsx')).TwoPlans)
const OfflineDialog = onDemand(async () => (await import('../frame/offline/OfflineDialog.tsx')).OfflineDialog)
const PracticePage = onDemand(async () => (await import('../learn/practice/PracticePage.tsx')).PracticePage)
const RunsDialog = onDemand(async () => (await import('../share/sharing/RunsDialog.tsx')).RunsDialog)
const SearchPage = onDemand(async () => (await import('../inspect/search/SearchPage.tsx')).SearchPage)
const SettingsDialog = onDemand(async () => (await import('../play/settings/SettingsDialog.tsx')).SettingsDialog)
const StartDialog = onDemand(async () => (await import('../play/start/StartDialog.tsx')).StartDialog)
const SidesShare = onDemand(async () => (await import('./share/SidesShare.tsx')).SidesShare)
const WhatIfDialog = onDemand(async () => (await import('../compare/what-if/WhatIfMenu.tsx')).WhatIfDialog)
const WhyAnswer = onDemand(async () => (await import('./share/WhyAnswer.tsx')).WhyAnswer)

const DIALOGS: Partial<Record<NonNullable<PageState['dialog']>, ComponentType>> = {
  assignment: StudentPage,
  branches: BranchesDialog,
  bytes: Bytes,
  calculators: Calculators,
  config: ConfigFileReport,
  course: CoursePage,
  cut: CutDialog,
  exercises: CoursePage,
  held: HeldMessagesPanel,
  help: HelpDialog,
  history: HistoryEditor,
  hunt: HuntDialog,
  manual: ManualPage,
  offline: OfflineDialog,
  sites: PlanDialog,
  ownSites: PlanDialog,
  plans: TwoPlans,
  practice: PracticePage,
  role: BeTheServer,
  runs: RunsDialog,
  search: SearchPage,
  settings: SettingsDialog,
  share: ShareDialog,
  start: StartDialog,
  teacher: TeacherPage,
  whatIf: WhatIfDialog,
  why: WhyAnswer,
}

/** The dialog that is open. Each loads on first use. */
export function OpenDialog() {
  const dialog = useStore((s) => s.dialog)
  const isComparing = useStore((s) => s.mode.type === 'comparison')
  const Open = dialog === null ? undefined : dialog === 'share' && isComparing ? SidesShare : DIALOGS[dialog]
  if (Open === undefined) return null
  return (
    <Part key={isCoursePage(dialog) ? 'course' : dialog} name="This dialog" onClose={actions.closeDialog}>
      <Open />
    </Part>
  )
}
