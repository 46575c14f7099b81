import { Appear, type Box, fitLine, Label, useIsFreePlay, usePicture } from '../../../../ui/index.ts'
import type { DatabaseView, NodeView } from '../../view-model/view-types.ts'
import { paint } from '../marks.tsx'
import { inShort } from './columns.ts'
import type { PartProps } from './props.ts'
import { Roster } from './Roster.tsx'
import { nameIn } from './speech.ts'
import { Value } from './Table.tsx'
import { colorOf } from './room-layout.ts'

const hasSnapshots = ({ method, level }: DatabaseView): boolean =>
  method === 'versions' && (level === 'repeatable read' || level === 'serializable')

/** The rows that a transaction has read or written, or all rows of its snapshot. */
function rowsSeenBy(id: string, database: DatabaseView) {
  const matters =
    database.graph.anomaly !== null || database.ring.nodes.find((one) => one.id === id)?.state !== 'committed'
  return database.rows.map(({ id: name, table, versions }) => {
    const version = versions.findLast(
      ({ by, seenBy, readBy }) => by === id || readBy?.includes(id) || (hasSnapshots(database) && seenBy.includes(id)),
    )
    return {
      name,
      version: version && inShort(database, { table }, version),
      isStale: matters && version?.committed === true && version !== versions.findLast((one) => one.committed),
    }
  })
}

/** The rows as one transaction sees them. Above the line of time, only a snapshot is drawn. */
export function Clipboard({ node, box, database, layout }: PartProps & { node: NodeView; box: Box }) {
  const { size, small, narrow, isWard } = layout
  const { id, session, state } = node
  const all = rowsSeenBy(id, database)
  const seen = all.flatMap(({ version, ...row }) => (version === undefined ? [] : { ...row, version }))
  const isLeftOut = usePicture() === 'timeline' && !hasSnapshots(database)
  // After a crash, the database no longer knows what a transaction has read.
  const isForgotten = useIsFreePlay() && isWard && hasSnapshots(database) && seen.length < all.length
  if (isLeftOut || isForgotten || seen.length === 0) return null
  const { width, height } = box
  const rim = size(9, narrow ? 3 : 5)
  const head = size(44, narrow ? 23 : 27)
  const font = size(17, small)
  const sheet = { width: width - 2 * rim, height: height - head - rim }
  const count = Math.min(seen.length, Math.floor(sheet.height / size(32, 22)))
  const pitch = Math.min(size(56, 32), sheet.height / count)
  const name = nameIn(database, session)
  const title = `${name}’s ${hasSnapshots(database) ? 'snapshot' : state === 'running' ? 'view' : 'last view'}`
  const heading = count < seen.length ? `${name}: ${count} of ${seen.length} rows` : title
  const first = sheet.width * 0.38
  const rowName = { x: rim + 2 - first, y: pitch * 0.42, size: font, weight: 560 }
  const cell = { layout, font, width: sheet.width - rim - first, height: pitch * 0.84 }
  return (
    <Appear x={box.x} y={box.y}>
      <g role="img" aria-label={`${title}: ${seen.map((row) => `${row.name} ${row.version.value}`).join(', ')}`}>
        <rect x={rim / 2} y={rim} {...{ width, height }} rx={rim * 1.3} fill={paint('scene-shade')} />
        <rect {...{ width, height }} rx={rim * 1.3} fill={paint('scene-wood')} />
        <rect x={rim} y={rim} width={sheet.width} height={height - 2 * rim} rx={rim / 2} fill={paint('panel')} />
        <g transform={`translate(${width / 2} 0) scale(${rim / 9})`}>
          <circle cy={-8} r={8} fill="none" stroke="#8d9bb3" strokeWidth={5} />
          <path d="M-34,15v-10q0,-10 10,-10h48q10,0 10,10v10z" fill="#8d9bb3" />
          <path d="M-34,10h68v5h-68z" fill="#6f7d97" />
        </g>
        <Label text={heading} x={width / 2} y={head - font * 0.8} size={font} weight={680} color={colorOf(session)} />
        <g transform={`translate(${rim} ${head})`}>
          {isWard ? (
            <Roster {...sheet} duties={all} font={font} small={small} />
          ) : (
            seen.slice(0, count).map(({ name: row, version, isStale }, i) => (
              <g key={row} transform={`translate(${first} ${i * pitch})`}>
                <Label text={fitLine(row, first - rim, font)} {...rowName} anchor="start" />
                <Value {...cell} {...{ version, isStale }} />
              </g>
            ))
          )}
        </g>
      </g>
    </Appear>
  )
}
