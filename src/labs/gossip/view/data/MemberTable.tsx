import { useState } from 'react'
import type { ProcessId } from '../../../../kit/index.ts'
import {
  type Cell,
  inset,
  Label,
  type LabProps,
  type Room,
  StagePart,
  Table,
  type TableData,
  type TableRow,
  useLayout,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import type { Row } from '../../protocol/member-list.ts'
import type { Comparison } from '../../protocol/state.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { rowText } from '../../view-model/words.ts'
import { AllServersButton } from '../stage/StageButton.tsx'
import { NEWS_COLOURS } from '../colours.ts'
import { comparisonWords, rowIn } from './comparison-words.ts'
import { PlainScene, robotOf, useHolder } from './parts.tsx'
import { Arriving } from './Arriving.tsx'

type Props = LabProps<GossipView>

/** On a narrow stage, the news on its way takes this height. */
const INBOX = 110

function layoutOf({ width, height, ...room }: Room, isStacked: boolean, inbox: number) {
  const narrow = room.narrow || isStacked
  const all = inset({ x: 0, y: 0, width, height }, narrow ? 8 : Math.max(16, (width - 1100) / 2), 0)
  const right = narrow ? all : { x: all.x + all.width * 0.49, width: all.width * 0.51 }
  const [top, tall] = narrow ? [height - 136 - inbox, 128] : [48, Math.min(220, Math.max(124, (height - 60) * 0.55))]
  return {
    spots: new Map(),
    table: { ...all, y: 48, width: all.width * (narrow ? 1 : 0.46), height: narrow ? top - 54 : height - 58 },
    card: { ...right, y: top, height: tall },
    inbox: { ...right, y: top + tall + 6, height: Math.min(190, height - top - tall - 12) },
  }
}

const colorOf = (row: Row | undefined): string => `var(${row === undefined ? '--dim' : NEWS_COLOURS[row.standing]})`

/** The table of the server that was selected last, the news on its way there, and the latest comparison with a row. */
export function MemberTable(props: Props) {
  const { view } = props
  const place = useHolder(props)
  const [holder = '', table] = [view.servers[place]?.id, view.tables[place]]
  const [pointed, setPointed] = useState<ProcessId | null>(null)
  const comparison = table?.compared.find(({ news }) => news.node === pointed) ?? table?.compared.at(-1)
  const showsCard = useShows('comparison')
  const picture = usePicture()
  const hasCard = showsCard && (comparison !== undefined || picture === undefined)
  const foot = useShows('arriving') ? INBOX : 0
  // An answer's picture has half the stage. Side by side, its two tables would be scaled down.
  const isStacked = foot === 0 && props.guide !== 'beats'
  const layout = useLayout(layoutOf, isStacked, foot)
  const least = (narrow: boolean) => ({
    width: narrow || isStacked ? 330 : 700,
    height: Math.max(290, (narrow || isStacked ? 226 + foot : 100) + 23 * view.servers.length),
  })
  const rows = view.servers.map((server, i): TableRow => {
    const { id } = server
    const row = table?.rows[i]
    const own = table?.compared.find(({ news }) => news.node === id)
    const onPress = () => setPointed(id === pointed ? null : id)
    return {
      cells: [robotOf(view, server), id, stateOf(row, row?.standing ?? 'unknown'), row ? `#${row.incarnation}` : ''],
      lit: own !== undefined && own === comparison && 'var(--gossip-ping)',
      press: own && { label: `${id}: ${rowText(row)}. Show its comparison`, selected: id === pointed, onPress },
    }
  })
  const title = table ? `${holder}’s member table` : `${holder} is down`
  return (
    <PlainScene {...props} label={`${holder}’s member table`} layout={layout} least={least} cuts="none">
      {({ table: box, card, inbox }) => (
        <>
          <Label text={title} anchor="start" x={box.x + 4} y={25} size={21} weight={700} />
          <AllServersButton right={card.x + card.width} y={25} />
          <Table {...{ box, rows }} heads={['', 'Member', 'State', 'Incarnation']}>
            {(ys) => (
              <StagePart name="arriving">
                <Arriving {...props} holder={holder} box={inbox} ys={hasCard || inbox.x === box.x ? null : ys} />
              </StagePart>
            )}
          </Table>
          {hasCard && <Table box={card} part="comparison" size={20} {...comparisonTable(comparison, holder)} />}
        </>
      )}
    </PlainScene>
  )
}

const stateOf = (row: Row | undefined, text: string): Cell => ({
  text,
  room: [5.5, 0],
  plate: { color: colorOf(row), look: row?.standing === 'suspect' || row?.standing === 'dead' ? 'solid' : 'framed' },
})

function comparisonTable(comparison: Comparison | undefined, holder: ProcessId): TableData {
  if (comparison === undefined) return { title: 'No news has differed from a row yet', rows: [] }
  const { from, news, before } = comparison
  const { steps, result, color } = comparisonWords(comparison, holder)
  return {
    heads: [`News from ${from}`, `${holder}’s row before`],
    rows: [{ cells: [rowIn(news), before].map((row) => stateOf(row, `${news.node} ${rowText(row)}`)) }],
    foot: { text: [...steps, result].join('\n'), color },
  }
}
