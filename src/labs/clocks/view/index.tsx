import { type LabView, onDemand, PanelSkeleton, useInputs } from '../../../ui/index.ts'
import { nameOf, withNames } from '../narration/labels.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { clocksActions } from './actions.ts'
import { caption } from './caption.ts'
import { ClocksStage } from './ClocksStage.tsx'
import { describeFriend } from '../view-model/words.ts'
import type { ClocksConfig } from '../protocol/config.ts'
import './clocks.css'

const NotePanel = onDemand(async () => (await import('./NotePanel.tsx')).NotePanel, PanelSkeleton)
const OrderPanel = onDemand(async () => (await import('./OrderPanel.tsx')).OrderPanel, PanelSkeleton)
const ExchangePanel = onDemand(async () => (await import('./ExchangePanel.tsx')).ExchangePanel, PanelSkeleton)
const SourcesPanel = onDemand(async () => (await import('./SourcesPanel.tsx')).SourcesPanel, PanelSkeleton)

const isFor = (config: object): boolean => !(config as ClocksConfig).start

export const view: LabView<ClocksView> = {
  Stage: ClocksStage,
  StartPicture: onDemand(async () => (await import('./given/DiagramEditor.tsx')).DiagramEditor),
  caption,
  spell(text, { friends }) {
    const ids = friends.map(({ id }) => id)
    return withNames(text, ids)
  },
  subscribe: useInputs.subscribe,
  page: { noun: { one: 'friend', many: 'friends' }, offersOnlyDrawn: true },
  panels: [
    { id: 'note', title: 'Note', isFor, Component: NotePanel },
    { id: 'order', title: 'Order', isFor, Component: OrderPanel },
    { id: 'exchange', title: 'Exchange', isFor, Component: ExchangePanel },
    { id: 'sources', title: 'Sources', isFor, Component: SourcesPanel },
  ],
  actions: async () => (view, id) => [clocksActions(view, id)],
  legend: async () => (await import('./legend.tsx')).legend,
  describe(view, world, id) {
    if (!isFor(world.config)) return nameOf(id, { ...world, config: world.config as ClocksConfig })
    const friend = view.friends.find((one) => one.id === id)
    return friend === undefined
      ? `${id}, ${view.timeServers.some((one) => one.id === id) ? 'time server' : 'client'}`
      : describeFriend(friend, world)
  },
}
