import { createElement } from 'react'
import { Awaited, type LabProps, type LabView, onDemand, useInputs, usePicture } from '../../../ui/index.ts'
import type { ChainView } from '../view-model/view-types.ts'
import { Bench } from './Bench.tsx'
import { describe } from './describe.ts'
import { Mine } from './mine/Mine.tsx'
import { Rewards } from './Rewards.tsx'
import './chain.css'

const Odds = onDemand(async () => (await import('./Odds.tsx')).Odds, Awaited)

const SHEETS = new Map([
  ['votes', onDemand(async () => (await import('./sheets/Votes.tsx')).Votes, Awaited)],
  ['difficulty', onDemand(async () => (await import('./sheets/Difficulty.tsx')).Difficulty, Awaited)],
  ['catch-up', onDemand(async () => (await import('./sheets/CatchUp.tsx')).CatchUp, Awaited)],
  ['leads', onDemand(async () => (await import('./sheets/Leads.tsx')).Leads, Awaited)],
  ['strategy', onDemand(async () => (await import('./sheets/Selfish.tsx')).Strategy, Awaited)],
  ['shares', onDemand(async () => (await import('./sheets/Selfish.tsx')).Shares, Awaited)],
])

export const view: LabView<ChainView> = {
  Stage,
  popovers: { header: onDemand(async () => (await import('./HeaderCheck.tsx')).HeaderCheck) },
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
  const { config, search } = props.view
  const picture = usePicture()
  const { odds = picture === 'odds' ? 'shown' : 'hidden' } = useInputs()
  const sheet = SHEETS.get(picture ?? '')
  if (sheet !== undefined) return createElement(sheet, props)
  if (picture === 'mining' && search !== null) return <Bench {...props} search={search} />
  if (picture === 'rewards') return <Rewards {...props} />
  return config.topic === 'attacks' && odds === 'shown' ? <Odds {...props} /> : <Mine {...props} />
}
