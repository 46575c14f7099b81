import { type LabProps, type LabView, onDemand } from '../../../ui/index.ts'
import type { BroadcastView } from '../view-model/view-types.ts'
import { describe } from './describe.ts'
import { ChatStage } from './chat/ChatStage.tsx'
import './broadcast.css'

const BankStage = onDemand(async () => (await import('./bank/BankStage.tsx')).BankStage)

export const view: LabView<BroadcastView> = {
  Stage,
  panels: [],
  actions: async () => (await import('./actions.ts')).offers,
  page: { without: ['client', 'metrics'] },
  legend: async () => (await import('./legend.tsx')).legend,
  describe: (shown, _world, id) => describe(shown, id),
}

function Stage(props: LabProps<BroadcastView>) {
  const { view: shown } = props
  return shown.topic === 'order' ? <ChatStage {...props} view={shown} /> : <BankStage {...props} view={shown} />
}
