import type { LabProps, LabView } from '../../../ui/lab-view.ts'
import { onDemand } from '../../../ui/later.ts'
import type { ChainView } from '../view-model/view-types.ts'
import { Bar } from './Bar.tsx'
import { caption, describe } from './caption.ts'
import { TreeStage } from './TreeStage.tsx'
import { WorkStage } from './WorkStage.tsx'
import './chain.css'

export const view: LabView<ChainView> = {
  Stage,
  Bar,
  caption,
  describe: (shown, _world, id) => describe(shown, id),
  page: { noun: { one: 'node', many: 'nodes' } },
  panels: [
    { id: 'miners', title: 'Miners', Component: onDemand(async () => (await import('./Panels.tsx')).MinersPanel) },
    { id: 'odds', title: 'Odds', Component: onDemand(async () => (await import('./Panels.tsx')).OddsPanel) },
  ],
  actions: async () => (await import('./actions.ts')).offers,
  legend: async () => (await import('./legend.tsx')).legend,
}

function Stage(props: LabProps<ChainView>) {
  return props.view.config.topic === 'work' ? <WorkStage {...props} /> : <TreeStage {...props} />
}
