import type { LabView } from '../../../ui/lab-view.ts'
import { onDemand } from '../../../ui/later.ts'
import { PanelSkeleton } from '../../../ui/PanelSkeleton.tsx'
import type { PaxosView } from '../view-model/view-types.ts'
import { serverActions } from './actions.ts'
import { caption } from './caption.ts'
import { describeServer } from './describe.ts'
import { PaxosBar } from './PaxosBar.tsx'
import { PaxosStage } from './stage/PaxosStage.tsx'
import './paxos.css'

const Servers = onDemand(async () => (await import('./panels/Servers.tsx')).Servers, PanelSkeleton)
const Disks = onDemand(async () => (await import('./panels/Disks.tsx')).Disks, PanelSkeleton)

export const view: LabView<PaxosView> = {
  Stage: PaxosStage,
  Bar: PaxosBar,
  caption,
  panels: [
    { id: 'servers', title: 'Servers', Component: Servers },
    { id: 'disks', title: 'Disks', Component: Disks },
  ],
  actions: async () => serverActions,
  legend: async () => (await import('./legend.tsx')).legend,
  describe: describeServer,
}
