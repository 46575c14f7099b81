import { type LabView, onDemand, PanelSkeleton } from '../../../ui/index.ts'
import type { RaftView } from '../view-model/view-types.ts'
import { caption } from './caption.ts'
import { describeServer } from './describe.ts'
import { replicas } from './replicas.ts'
import { RaftStage } from './stage/RaftStage.tsx'

const RaftLogs = onDemand(async () => (await import('./logs/RaftLogs.tsx')).RaftLogs, PanelSkeleton)
const RaftServer = onDemand(async () => (await import('./server/RaftServer.tsx')).RaftServer, PanelSkeleton)
const UpgradePanel = onDemand(async () => (await import('./upgrade/UpgradePanel.tsx')).UpgradePanel, PanelSkeleton)

export const view: LabView<RaftView> = {
  Stage: RaftStage,
  fitsProjector: true,
  StartPicture: onDemand(async () => (await import('./rows/StartPicture.tsx')).StartPicture),
  caption,
  panels: [
    { id: 'logs', title: 'Logs', Component: RaftLogs },
    { id: 'server', title: 'Server', Component: RaftServer },
    { id: 'upgrade', title: 'Upgrade', Component: UpgradePanel },
  ],
  actions: async () => (await import('../view-model/menu.ts')).menu,
  legend: async () => (await import('./legend.tsx')).legend,
  describe: describeServer,
  replicas,
}
