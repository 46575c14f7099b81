import { type Box, Bubble, Label, Machine, middleOf, Server } from '../../../../ui/index.ts'
import type { DatabaseView } from '../../view-model/view-types.ts'
import { CHALK, paint } from '../marks.tsx'
import { columnsOf } from './columns.ts'
import type { PartProps } from './props.ts'
import { dutiesOf, onCall, Roster } from './Roster.tsx'
import { describeRow, Table } from './Table.tsx'

/** The database as a board on the wall, with its server on top. Pressing it opens the server's menu. */
export function Board({ database, layout }: PartProps) {
  const { status, level, rows } = database
  const { house, size, small, isWard } = layout
  const head = size(50, 30)
  const foot = size(34, 23)
  const rim = size(10, 6)
  const face = { x: house.x + rim, y: house.y + head, width: house.width - 2 * rim, height: house.height - head - foot }
  const bubble = { to: { x: house.x + size(94, 54), y: house.y - 22 }, shift: -8, size: size(17, small), hue: 6 }
  const refusal = isWard ? refusalOf(database) : null
  return (
    <>
      <Server id="db" label={`Database, ${status}, ${level}`} spot={{ ...house, ...middleOf(house) }}>
        <g transform={`translate(${-house.width / 2} ${-house.height / 2})`}>
          <Frame {...{ database, layout }} face={{ ...face, x: rim, y: head }} />
        </g>
      </Server>
      <g className="tx-row" transform={`translate(${face.x} ${face.y})`} opacity={status === 'down' ? 0.4 : 1}>
        {isWard ? (
          <g role="img" aria-label={rows.map(describeRow).join('. ')}>
            <Roster {...face} duties={dutiesOf(database)} font={size(24, 16)} small={small} warns />
          </g>
        ) : (
          <Table {...{ database, layout }} room={face} />
        )}
      </g>
      {refusal !== null && house.y > 50 && <Bubble {...bubble} side="right" text={refusal} />}
    </>
  )
}

/** Why the database has refused one doctor, after the other has left. */
function refusalOf(database: DatabaseView): string | null {
  const duties = dutiesOf(database)
  const refused = duties.find(({ isRefused }) => isRefused)
  const gone = duties.find(({ version }) => version?.value === 'false')
  return refused && gone ? `${refused.name} counted before ${gone.name} left.` : null
}

function Frame({ database, layout, face }: PartProps & { face: Box }) {
  const { status, level, tables } = database
  const { house, size, small, isWard } = layout
  const { x: rim, y: head } = face
  const foot = house.height - head - face.height
  const [table] = tables.length === 1 && tables[0]?.name !== 't' ? tables : []
  const { main = [], others = [] } = table ? columnsOf(database, table.name) : {}
  const columns = others.length > 0 ? '' : `: ${main.map(({ name }) => name).join(', ')}`
  const about = status !== 'up' ? status : isWard ? 'duty roster' : table ? table.name + columns : ''
  const mood = isWard && onCall(database).length === 0 ? 'worried' : 'calm'
  const left = size(98, 58)
  const box = { width: house.width, height: house.height, rx: size(16, 10) }
  const heading = { x: left, y: 0, width: house.width - left - 2 * rim, height: head * 1.04 }
  const subject = { text: about, width: heading.width - size(116, 84), size: size(17, small) }
  const footer = { fontSize: size(16, small), fill: CHALK }
  return (
    <>
      <rect {...box} x={size(6, 3)} y={size(12, 6)} fill={paint('scene-shade')} />
      <rect {...box} y={size(5, 3)} fill={paint('tx-paint-shade')} />
      <rect {...box} fill={paint('tx-paint')} />
      <rect {...face} rx={size(7, 5)} fill={paint('panel')} />
      <Machine x={left / 2 + 2} y={head - size(40, 22)} size={size(72, 40)} color="var(--teal)" face={mood} />
      <Label text="Database" box={heading} anchor="start" size={size(23, 17)} weight={700} color={CHALK} />
      <Label {...subject} box={heading} anchor="end" color={CHALK} />
      <text className="mid" x={house.width / 2} y={house.height - foot / 2 + small * 0.36} style={footer}>
        {database.method === 'locks' && level !== 'read uncommitted' ? 'With locks: ' : 'Isolation level: '}
        <tspan style={{ fontWeight: 700, fill: paint('tx-lit') }}>{level}</tspan>
      </text>
    </>
  )
}
