import { type Caption, type LabView, onDemand, useInputs } from '../../../ui/index.ts'
import type { DiscoveryConfig } from '../protocol/config.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import { describeInstance, describeList } from './describe.ts'
import { Stage } from './Stage.tsx'
import './discovery.css'

const RACE: Caption = {
  text: 'Five runs with the same death, one for each method.',
  hint: 'Every method but the first waits for a health check. A file and DNS then wait for the next copy.',
  overrides: true,
}

const hasAgents = (config: object): boolean => (config as DiscoveryConfig).registration === 'agent'

export const view: LabView<DiscoveryView> = {
  Stage,
  // The race hides the run, and so takes the place of its situation.
  caption: () => (useInputs.getState()['race'] === 'on' ? RACE : null),
  page: { offersOnlyDrawn: true, cutsClients: true },
  subscribe: (listener) => useInputs.subscribe(listener),
  describe({ callers, balancers, instances }, _world, id) {
    const book = [...callers, ...balancers].find((one) => one.id === id)
    const instance = instances.find((one) => one.id === id)
    return book ? describeList(book) : instance ? describeInstance(instance) : id
  },
  panels: [
    { id: 'catalog', title: 'Catalogue', Component: onDemand(async () => (await import('./Panels.tsx')).CatalogPanel) },
    { id: 'callers', title: 'Callers', Component: onDemand(async () => (await import('./Panels.tsx')).CallersPanel) },
    {
      id: 'agents',
      title: 'Agents',
      isFor: hasAgents,
      Component: onDemand(async () => (await import('./Panels.tsx')).AgentsPanel),
    },
    { id: 'load', title: 'Load', Component: onDemand(async () => (await import('./Panels.tsx')).LoadPanel) },
    {
      id: 'compare',
      title: 'Topics compared',
      Component: onDemand(async () => (await import('./Panels.tsx')).ComparePanel),
    },
  ],
  actions: async () => (await import('./actions.ts')).offers,
  legend: async () => (await import('./legend.tsx')).legend,
}
