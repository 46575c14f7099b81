import { memo, useState } from 'react'
import type { WorldView } from '../../../../kit/index.ts'
import { type Box, Crown, Label, Marks, useInputs, fitName, roomForNames } from '../../../../ui/index.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { Check } from '../rows/Check.tsx'
import { columnsOf, entriesInView } from '../rows/columns.ts'
import { cellWidth, Entries } from '../rows/Entries.tsx'
import { Key, Progress } from '../rows/Markers.tsx'
import { ofRepair, erasedIndex } from '../rows/remarks.ts'
import { Ruler } from '../rows/Ruler.tsx'
import { Stores } from '../stage/Stores.tsx'
import { TOOLS } from './layout.ts'
import { Erased } from '../Erased.tsx'
import { RepairLine } from './RepairLine.tsx'
import '../rows/rows.css'

interface Props {
  view: RaftView
  /** Only during a repair, because it changes with every frame. */
  world: WorldView | null
  box: Box
  font: number
  /** Whether the card's first line is taken by its tabs. */
  hasTabs: boolean
  isFast: boolean
  /** It has only two logs, and no way to their data. */
  isPair?: boolean
}

export const TABS = [
  { value: 'logs', label: 'Logs' },
  { value: 'data', label: 'Data' },
]

const RULER = 26
const namesWidth = (): number => 54 + roomForNames(14)
const KEY_LINE = 19
const REPAIR_LINE = 18

/** The key gives way before the rows get too low to read. */
function measure({ view, box, hasTabs, isFast, isPair }: Props) {
  const { servers } = view
  const top = box.y + (hasTabs ? TOOLS - 2 : 2) + RULER
  // A row makes room for its own line, so that the others stay still. A pair has the line below both.
  const [own, spare] = isPair ? [0, REPAIR_LINE - 2] : [REPAIR_LINE - 2, 0]
  const room = box.y + box.height - top - 6 - spare
  const wanted = box.width < 350 ? 3 : 2
  const keyLines = room - wanted * KEY_LINE >= 27 * servers.length ? wanted : 0
  const pitch = Math.min(box.width / 7, (room - keyLines * KEY_LINE) / servers.length)
  const below = pitch >= 52 ? 12 : 8
  const ruler = { x: box.x + namesWidth(), y: top - RULER - 3, width: box.width - namesWidth() - 8, height: RULER }
  const height = Math.min(pitch - below - (below > 8 ? 6 : 0), Math.max(36, pitch * 0.68))
  const cellsOf = (id: string): Box => ({
    ...ruler,
    y: top + servers.findIndex((one) => one.id === id) * pitch,
    height,
  })
  const key = { x: box.x + 8, y: top + room - keyLines * KEY_LINE, width: box.width - 16, height: KEY_LINE }
  const hasLines = (isPair === true || height >= 36) && !isFast
  const repairs = new Map(servers.map((one) => [one.id, hasLines ? ofRepair(one, view) : null]))
  const logOf = (id: string): Box => ({ ...cellsOf(id), height: height - (repairs.get(id) ? own : 0) })
  return { ruler, cellsOf, repairs, logOf, height, below, key, keyLines }
}

/** A row for each server, with its log or its data. */
export const Record = memo(function Record(props: Props) {
  const { servers } = props.view
  const { ruler, cellsOf, height } = measure(props)
  const showsData = useInputs((inputs) => inputs['record'] === 'data') && !props.isPair
  const slots = Math.max(2, Math.floor(ruler.width / (height >= 28 ? 76 : 112)))
  const width = ruler.width / slots
  return (
    <>
      {servers.map((server) => (
        <RowName key={server.id} server={server} cells={cellsOf(server.id)} />
      ))}
      {showsData ? (
        <Stores {...{ servers, slots }} boxAt={(id, slot) => ({ ...cellsOf(id), x: ruler.x + slot * width, width })} />
      ) : (
        <Logs {...props} />
      )}
    </>
  )
})

function RowName({ server: { id, role, status }, cells }: { server: ServerView; cells: Box }) {
  const more = roomForNames(14)
  const name = fitName(id, 20 + more, 14)
  const color = status === 'down' ? 'var(--dim)' : undefined
  return (
    <g aria-hidden="true" transform={`translate(${cells.x} ${cells.y + cells.height / 2})`}>
      {role === 'leader' && <Crown x={-39 - more} y={5} size={0.4} color="#eeb027" />}
      <Label text={name} x={-16 - more / 2} size={more > 0 ? 14 : 17} weight={700} color={color} />
    </g>
  )
}

function Logs(props: Props) {
  const { view, world, font, isFast } = props
  const { ruler, repairs, logOf, height, below, key, keyLines } = measure(props)
  const [chosen, choose] = useState<number | null>(null)
  const columns = columnsOf(view, ruler, chosen, [height >= 34 ? 46 : 64, Math.max(74, height * 1.5)])
  const followers = view.servers.find(({ id }) => id === view.leader)?.followers
  const pad = below > 8 ? 4 : 0
  return (
    <>
      <Ruler box={ruler} {...{ font, columns, choose }} />
      <Marks label="Log entries" ids={entriesInView(view, columns)}>
        {view.servers.map((server) => {
          const cells = logOf(server.id)
          const remark = repairs.get(server.id)
          const line = { ...cells, y: cells.y + cells.height + below - 2, height: REPAIR_LINE }
          const markers = { ...cells, y: cells.y + cells.height - 1, height: below - 2 }
          const band = { x: cells.x - namesWidth() + 4, y: cells.y - pad, width: cells.width + namesWidth() }
          const progress = followers?.find(({ id }) => id === server.id)
          return (
            <g key={server.id} data-row={server.id}>
              <rect {...band} height={height + below + pad - 1} rx={10} fill="var(--ink)" opacity={0.045} />
              <Entries {...{ server, view, columns, isFast }} box={cells} />
              {world && ofRepair(server, view) && progress?.mode === 'probe' && (
                <Check {...{ server, view, world, columns }} cellsOf={logOf} />
              )}
              {remark && (
                <Erased server={server.id} index={erasedIndex(server, remark)} box={line}>
                  <RepairLine {...{ remark, columns }} box={line} />
                </Erased>
              )}
              {progress && <Progress {...{ progress, columns }} box={markers} hasWords={false} />}
            </g>
          )
        })}
      </Marks>
      {keyLines > 0 && (
        <Key box={key} lines={keyLines} font={font} hasLeader isPlain isBare={height < 34 || cellWidth(columns) < 56} />
      )}
    </>
  )
}
