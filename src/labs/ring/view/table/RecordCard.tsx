import { type Box, Card, Label, Mark, Marks, setInputs } from '../../../../ui/index.ts'
import type { Drawn } from '../picture/subject.ts'
import { Balances } from './Balances.tsx'
import { bottomOfTable, StoreTable } from './StoreTable.tsx'
import './table.css'

const TITLES = { table: 'Who stores what', load: 'With 1,000 keys' }
const LEAST_GAP = 40
/** Beside large servers, a table is this much larger while all its rows fit. */
const ZOOM = 1.2

/** The card beside the ring. It is drawn in SVG, so that exported pictures have it. */
export function RecordCard({ layout, subject, hasTabs }: Drawn & { hasTabs: boolean }) {
  const { card, table, tools, kind, isUnfolded = false } = layout
  const { balances, view } = subject
  if (card.height === 0) return null
  const open = balances ? 'load' : 'table'
  const isWhole = kind !== 'narrow' || isUnfolded
  const head = isWhole && (hasTabs || balances || table.height >= 330) ? (kind === 'tight' ? 32 : 40) : 0
  const box = { ...table, y: table.y + head, height: table.height - head }
  const isLarge =
    layout.zoom > 1 && kind === 'roomy' && bottomOfTable({ ...box, y: 0 }, subject) * ZOOM < box.height - 30
  const zoom = isLarge ? ZOOM : 1
  const zoomed = { x: 0, y: 0, width: box.width / zoom, height: box.height }
  const end = balances || kind === 'narrow' ? Infinity : box.y + bottomOfTable(zoomed, subject) * zoom + 14
  const foot = card.y + card.height
  const hasToolsBelow = tools.height > 0 && tools.y > table.y
  const settingsTop = hasToolsBelow ? tools.y - 4 : foot
  // A short table ends with its rows. The settings keep their place, on a card of their own.
  const isShort = end < settingsTop - LEAST_GAP
  return (
    <>
      <Card {...card} height={isShort ? end - card.y : card.height} rx={16} />
      {isShort && hasToolsBelow && <Card {...card} y={settingsTop} height={foot - settingsTop} rx={16} />}
      {head > 0 &&
        (hasTabs ? (
          <Tabs box={{ ...table, y: table.y + 2, height: head - 6 }} open={open} />
        ) : (
          <Label text={TITLES[open]} x={table.x} y={table.y + 14} size={18} weight={700} anchor="start" />
        ))}
      {balances ? (
        <Balances {...{ box, balances }} hasCopies={view.n > 1} />
      ) : (
        <g transform={`translate(${box.x} ${box.y}) scale(${zoom})`}>
          <StoreTable box={zoomed} subject={subject} />
        </g>
      )}
    </>
  )
}

const OPEN = { weight: 700, color: 'var(--ink)' }
const RAISED = { fill: 'var(--panel)', stroke: 'var(--line-strong)' }
const CLOSED = { weight: 560, color: 'var(--dim)' }

function Tabs({ box: { x, y, height }, open }: { box: Box; open: string }) {
  const width = 146
  return (
    <Marks label="What the card shows" ids={Object.keys(TITLES)} transform={`translate(${x - 3} ${y})`}>
      <rect width={2 * width} height={height} rx={11} fill="var(--ink)" fillOpacity={0.06} />
      {Object.entries(TITLES).map(([id, title], i) => (
        <Mark
          key={id}
          id={id}
          label={title}
          at={{ x: i * width, y: 0 }}
          selected={id === open}
          onPress={() => setInputs({ record: id })}
        >
          <path d={`M0 -6h${width}v${height + 10}H0z`} fill="transparent" />
          {id === open && <rect x={2} y={2} width={width - 4} height={height - 4} rx={9} {...RAISED} />}
          <Label text={title} x={width / 2} y={height / 2} {...(id === open ? OPEN : CLOSED)} />
        </Mark>
      ))}
    </Marks>
  )
}
