import { type Box, inset, Label, Mark, middleOf, onDemand, row, setInputs, useShows } from '../../../../ui/index.ts'
import { NIGHT } from '../colours.ts'
import type { PartProps } from '../picture-props.ts'
import { AllServersButton } from '../stage/StageButton.tsx'
import { footHeight } from './Settings.tsx'
import { contentOf, Tellings } from './Tellings.tsx'
import { useTab } from './use-tab.ts'
import { verdictRows } from './verdicts.ts'
import './record.css'

const Matrix = onDemand(async () => (await import('./Matrix.tsx')).Matrix)
const RoundBars = onDemand(async () => (await import('./RoundBars.tsx')).RoundBars)

/** The panel beside the servers: who told whom, or who seems alive. */
export function RecordPanel(props: PartProps) {
  const { view, layout, pointed, picture } = props
  const { record: panel, room, isCanvas, isSheet, isFolded } = layout
  const isTiny = room.narrow && !isSheet && picture !== 'rounds'
  const isBare = layout.sky.height === 0
  const isMissing = useShows('missing', false)
  const hasBars = isMissing || (view.rumours.length === 1 && props.guide === 'beats')
  const hasTabs = useShows('tabs', !isBare && !isMissing) && !isTiny && !isCanvas && picture !== 'rounds'
  const [tab, choose] = useTab(props)
  const hasMatrix = (hasTabs || isBare) && tab === 'alive'
  const head = { ...inset(panel, 10, 8), height: 28 }
  const inner = inset(panel, isTiny ? 8 : 14, 6)
  const top = isTiny ? 0 : 38
  const foot = footHeight(props)
  const box = { ...inner, y: inner.y + top, height: inner.height - top - foot }
  const hasTree = view.record ? contentOf({ ...props, box, record: view.record }).hasTree : layout.isGroup
  const tabs = tabsOf(props, hasTree).slice(0, isFolded ? 2 : undefined)
  const cells = row(head, tabs.length)
  const title = hasMatrix ? 'Who seems alive' : titleOf(props, hasTree)
  if (isTiny && (view.record === null || props.subject !== 'news')) return null
  if (picture === 'rounds' && hasBars) return <RoundBars {...props} />
  return (
    <g className="gossip-record" role="group" aria-label="The record" data-folded={isFolded || undefined} data-drag>
      <rect {...panel} rx={isBare ? 0 : 16} fill={NIGHT} />
      {(hasTabs ? tabs : []).map((one, i) => (
        <Tab key={one.id} {...one} box={cells[i] as Box} isOpen={!isFolded && one.id === tab} choose={choose} />
      ))}
      {!hasTabs && !isTiny && (
        <Label text={title} box={box} y={middleOf(head).y} anchor="start" size={17} weight={700} />
      )}
      {picture === 'rounds' && <AllServersButton right={head.x + head.width} y={middleOf(head).y} />}
      {isFolded ? null : hasMatrix ? (
        <Matrix rows={verdictRows(view)} newcomer={view.newcomer?.id} {...{ box, pointed }} />
      ) : view.record === null ? (
        <NoNews box={box} isTold={props.guide === 'beats'} />
      ) : (
        // Held messages make rounds too.
        <Tellings
          {...props}
          box={box}
          record={picture === 'calls' ? { ...view.record, inRounds: true } : view.record}
        />
      )}
    </g>
  )
}

function NoNews({ box, isTold }: { box: Box; isTold: boolean }) {
  const text = isTold ? 'No news yet' : 'No news yet. Its way from server to server is recorded here.'
  return <Label {...{ text, box }} className="note" width={250} lines={3} size={16} least={16} />
}

/** Beside a count of something else, the chart must name its news. */
function titleOf({ view: { rumours }, subject, picture }: PartProps, hasTree: boolean): string {
  if (hasTree && picture !== 'rounds') return 'Who told whom'
  return subject !== 'news' && rumours[0] ? `How many know “${rumours[0].name}”` : 'How many know'
}

function tabsOf({ view, picture, guide }: PartProps, hasTree: boolean) {
  const hasTable = view.tables.length > 0 && (picture === undefined || guide !== 'beats')
  const compares = !hasTable && guide !== 'beats' && (view.settings.mode !== 'memberlist' || view.rumours.length > 1)
  return [
    { id: 'told', text: hasTree ? ['Who told whom', 'Who told'] : ['How many know', 'How many'] },
    { id: 'alive', text: ['Who seems alive', 'Seems alive'] },
    ...(hasTable ? [{ id: 'table', text: ['Member table', 'Table'] }] : []),
    ...(compares ? [{ id: 'rounds', text: ['Compare rumours', 'Compare'] }] : []),
  ]
}

interface TabProps {
  id: string
  text: string[]
  box: Box
  isOpen: boolean
  choose(id: string): void
}

function Tab({ id, text, box, isOpen, choose }: TabProps) {
  const press = () => (id === 'table' || id === 'rounds' ? setInputs({ drawn: id }) : choose(id))
  return (
    <Mark id={id} label={text[0] ?? ''} className="gossip-tab" selected={isOpen} onPress={press}>
      <rect {...box} rx={14} />
      <Label text={text} box={inset(box, 3)} weight={640} />
    </Mark>
  )
}
