import { type ComponentType, memo, type ReactNode, use } from 'react'
import { setInputs, useInputs } from '../../controls/row/inputs.ts'
import { Segments } from '../../controls/Segments.tsx'
import { type Box, placed } from '../geometry.ts'
import type { Room } from '../scene/layout.ts'
import { SitePanelContext } from '../site-panel.ts'
import type { SiteLayout } from './layout.ts'

export interface Tab {
  value: string
  label: string
}

const FAILURES: Tab = { value: 'sites', label: 'If a site fails' }
const TABS = 46

export const belowTabs = (card: Box): Box => ({ ...card, y: card.y + TABS, height: card.height - TABS })

/** The room for the button that unfolds the record. */
export const foldWidth = ({ narrow }: Room): number => (narrow ? 66 : 140)

/** The record's tabs, the open one, and the page's panel while that is open. */
export function useTabs(own: readonly Tab[], isShown: boolean) {
  const Panel = use(SitePanelContext)
  const chosen = useInputs((inputs) => inputs['tab'])
  const all = Panel && isShown ? [FAILURES, ...own] : own
  const open = all.find(({ value }) => value === chosen) ?? all[0] ?? FAILURES
  return { all, open, Panel: open === FAILURES ? Panel : null }
}

interface Props {
  layout: SiteLayout
  room: Room
  tabs: ReturnType<typeof useTabs>
  hasTabs: boolean
  mayFold: boolean
  /** The lab's settings. */
  children: ReactNode
}

/** The controls over the map: the settings, the record's tabs, and the button that folds it. */
export function Tools({ layout: { card, foot, isCovered }, room, tabs, hasTabs, mayFold, children }: Props) {
  const head = card && hasTabs && { x: card.x + 8, y: card.y, width: card.width - 16, height: TABS }
  const settings = { ...foot, width: foot.width - (card ? 0 : foldWidth(room)) }
  const open = (tab: string) => setInputs({ tab, record: tab })
  return (
    <>
      <div className="site-tools" data-picture="none" hidden={isCovered} style={placed(settings)}>
        {children}
      </div>
      <div className="site-tools" data-picture="none" style={placed(head || foot)}>
        {head && <Segments label="Record" options={tabs.all} value={tabs.open.value} onChange={open} />}
        {(head ? mayFold : !card) && (
          <button type="button" className="button" onClick={() => setInputs({ unfolded: card ? undefined : 'record' })}>
            {card ? 'Map' : room.narrow ? 'Table' : tabs.open.label}
          </button>
        )}
      </div>
      {card && tabs.Panel && <PagePanel Panel={tabs.Panel} card={card} />}
    </>
  )
}

/** Memoised, because the map is rendered for every frame. A drag on it draws no cut. */
const PagePanel = memo(function PagePanel({ Panel, card }: { Panel: ComponentType; card: Box }) {
  return (
    <div className="site-card" data-drag data-pans style={placed(belowTabs(card))}>
      <Panel />
    </div>
  )
})
