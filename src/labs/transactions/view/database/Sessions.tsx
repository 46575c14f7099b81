import { Appear } from '../../../../ui/motion/Appear.tsx'
import { Move } from '../../../../ui/motion/Move.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Card, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { NodeView } from '../../view-model/view-types.ts'
import { describeSession } from '../describe.ts'
import { fit, Label, paint } from '../Label.tsx'
import { Bag, CLOTH, Coat } from './Hospital.tsx'
import type { PartProps } from './props.ts'
import { hueOf, type Seat, toneOf } from './room-plan.ts'
import { nameIn, speechOf } from './speech.ts'
import { Value } from './Table.tsx'

/** A session as a person, with what it says and the rows as it sees them. Pressing it opens its menu. */
export function Session({ seat, ...props }: PartProps & { seat: Seat }) {
  const { database, plan } = props
  const { id, tall, inward, area, copy } = seat
  const { size, small, narrow } = plan
  const session = database.sessions.find((one) => one.id === id)
  const node = database.ring.nodes.findLast((one) => one.session === id)
  if (session === undefined || node === undefined) return null
  const { status } = session
  const { mood, hasLeft = false, ...words } = speechOf(database, id)
  const name = nameIn(database, id)
  const x = hasLeft && !narrow ? homeward(seat) : seat.x
  const bubble = copy
    ? { to: { x, y: seat.y - tall - size(12, 3) }, shift: inward * size(50, 20), within: area }
    : ({
        to: { x: x + inward * (tall * 0.25 + 4), y: seat.y - tall * 0.7 },
        side: inward === 1 ? 'right' : 'left',
        maxWidth: area.width - tall / 2 - size(64, 20),
        within: area,
      } as const)
  return (
    <>
      {copy && <Copy key={node.id} {...props} node={node} box={copy} />}
      <Move x={x} y={seat.y - tall / 2}>
        <Server
          id={id}
          label={`${name === id ? '' : `${name}: `}${describeSession(session)}`}
          status={status}
          spot={{ x: 0, y: 0, width: tall / 2, height: tall }}
          data={{ 'data-session': id, 'data-state': node.state }}
        >
          <g opacity={status === 'down' ? 0.3 : 1}>
            <Person
              y={tall / 2}
              size={tall}
              hue={hueOf(id)}
              hair={[1, 0, 3, 4][Number(id[1]) - 1] ?? 0}
              mood={mood}
              sleeves={name === id || hasLeft ? undefined : CLOTH}
              facing={(inward === 1) === hasLeft ? 'left' : 'right'}
            >
              {name !== id && (hasLeft ? <Bag /> : <Coat />)}
            </Person>
          </g>
          <StatusBadge status={status} x={0} y={0} />
          <Label
            y={tall / 2 + size(31, narrow ? 19 : 21)}
            size={size(24, narrow ? 17 : 18)}
            weight={700}
            tone={toneOf(id)}
          >
            {name}
          </Label>
        </Server>
      </Move>
      {(words.title ?? words.text) !== undefined && (
        <Bubble {...bubble} {...words} hue={hueOf(id)} size={copy ? size(19, small) : size(16, small)} />
      )}
    </>
  )
}

/** Where a doctor stands who has left. */
const homeward = ({ x, area, tall, inward }: Seat): number =>
  x - inward * Math.max(0, Math.min(x - area.x, area.x + area.width - x) - tall * 0.42)

/** The rows that a transaction has read or written, or all rows of its snapshot. */
function Copy({ node, box, database, plan }: PartProps & { node: NodeView; box: Box }) {
  const { size, small, narrow } = plan
  const { id, session, state } = node
  const hasSnapshot = database.method === 'versions' && !database.level.startsWith('read')
  const seen = database.rows.flatMap((row) => {
    const version = row.versions.findLast(
      ({ by, seenBy, readBy }) => by === id || readBy?.includes(id) || (hasSnapshot && seenBy.includes(id)),
    )
    const isStale = version?.committed === true && version !== row.versions.findLast((one) => one.committed)
    return version === undefined ? [] : [{ row: row.id, version, isStale }]
  })
  if (seen.length === 0) return null
  const [head, pad] = [size(46, narrow ? 22 : 26), size(16, narrow ? 6 : 9)]
  const count = Math.min(seen.length, Math.floor((box.height - head - 2) / size(32, 24)))
  const pitch = Math.min(size(56, 26), (box.height - head - 2) / count)
  const { width } = box
  const name = nameIn(database, session)
  const title = `${name}’s ${hasSnapshot ? 'snapshot' : state === 'running' ? 'view' : 'last view'}`
  const first = pad + (width - 2 * pad) * 0.36
  const font = size(17, small)
  return (
    <Appear x={box.x} y={box.y}>
      <g role="img" aria-label={`${title}: ${seen.map(({ row, version }) => `${row} ${version.value}`).join(', ')}`}>
        <Card x={0} y={0} width={width} height={head + count * pitch + pad / 2} rx={size(14, 9)} />
        <rect
          width={width}
          height={head + count * pitch + pad / 2}
          rx={size(14, 9)}
          fill="none"
          stroke={paint(toneOf(session))}
          strokeOpacity={0.45}
          strokeWidth={1.5}
        />
        <Label x={pad} y={head * 0.66} size={font} weight={680} tone={toneOf(session)} anchor="start">
          {count < seen.length ? `${name}: ${count} of ${seen.length} rows` : title}
        </Label>
        {seen.slice(0, count).map(({ row, version, isStale }, i) => (
          <g key={row} transform={`translate(0 ${head + i * pitch})`}>
            <Label x={pad} y={pitch * 0.42 + font * 0.35} size={font} weight={560} anchor="start">
              {fit(row, (first - pad) / (font * 0.55))}
            </Label>
            <g transform={`translate(${first} 0)`}>
              <Value
                {...{ version, database, plan, font, isStale }}
                width={width - pad - first}
                height={pitch * 0.84}
              />
            </g>
          </g>
        ))}
      </g>
    </Appear>
  )
}
