import { who } from '../../../../kit/index.ts'
import { type Box, Label, middleOf, fitName, roomForNames } from '../../../../ui/index.ts'
import { type Focus, holdingOf, setsOf } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { copyOf } from '../../view-model/standing.ts'
import { versionText } from '../../view-model/vectors.ts'
import { hashAt } from '../../protocol/store/positions.ts'
import { Plate } from './Key.tsx'
import { isLow, Heading, below } from './lists.tsx'
import type { Move, Moves } from '../../view-model/moves.ts'

/** The way from a key to its server under modulo placement. The hash is whole, so that a reader can check it. */
export function RemainderList({ box, view, focus: { key } }: { box: Box; view: RingLabView; focus: Focus }) {
  const count = view.servers.filter(({ member }) => member === 'normal' || member === 'leaving').length
  const hash = hashAt(key.place, view.givenSize)
  const entries = [
    ['the key', key.key],
    ['its hash', hash.toLocaleString('en')],
    [`divided by ${count}`, `remainder ${hash % count}`],
    ['its server', key.owners[0] ?? ''],
  ] as const
  const columns = isLow(box) ? 2 : 1
  const [width, height] = [box.width / columns, (box.height * columns) / entries.length]
  return entries.map(([note, text], i) => {
    const [x, y] = [box.x + width * ((i % columns) + 0.5), box.y + height * (Math.floor(i / columns) + 0.5)]
    return (
      <g key={note}>
        <Label text={note} x={x} y={y - 13} size={columns > 1 ? 14 : 16} />
        <Label text={text} x={x} y={y + 11} width={width} size={columns > 1 ? 18 : 24} least={15} weight={700} />
      </g>
    )
  })
}

/** What the owners of the followed key hold, and who stands in for them. */
export function CopiesList({ box, view, focus }: { box: Box; view: RingLabView; focus: Focus }) {
  const { key } = focus
  const { read } = setsOf(view, focus)
  const others = view.servers.filter(
    ({ id }) => !key.owners.includes(id) && (read.includes(id) || holdingOf(key, id, view).hints.length > 0),
  )
  const room = below(box)
  const ids = [...key.owners, ...others.map(({ id }) => id)].slice(0, Math.floor(room.height / 21))
  const step = Math.min(52, room.height / ids.length)
  return (
    <>
      <Heading box={box} text={`Copies of ${key.key}`} />
      {ids.map((id, i) => {
        const { versions, isOwner, lag, hints } = holdingOf(key, id, view)
        const value = versions.map((version) => version.value ?? 'deleted').join(' | ')
        const copy = copyOf(key, id)
        const own = value === '' ? 'no copy' : lag === 'old' ? `${value} (old)` : value
        const text = isOwner ? own : hints[0] ? `${hints[0].value}, hint for ${who(hints[0].for)}` : 'stand-in, no copy'
        const line = { y: room.y + step * (i + 0.5), size: step > 30 ? 20 : 15, weight: 700 }
        return (
          <g key={id}>
            <Label
              {...line}
              text={fitName(id, room.width / 3 + 40, line.size)}
              x={room.x}
              anchor="start"
              color={ownerColor(view.servers.findIndex((one) => one.id === id))}
            />
            <Label
              {...line}
              text={copy && isOwner ? [`${text} ${versionText(copy, view.lastWrite)}`, text] : text}
              x={room.x + room.width}
              width={room.width - 44 - roomForNames(line.size, room.width / 3)}
              least={14}
              anchor="end"
              color={!isOwner ? 'var(--violet)' : lag === null ? undefined : 'var(--warn)'}
            />
          </g>
        )
      })}
    </>
  )
}

/** The keys that the latest change moves. */
export function MovesList({ box, moves, total }: { box: Box; moves: Moves; total: number }) {
  return (
    <>
      <Heading box={box} text={`${who(moves.server)} ${moves.type}s`} />
      <Count moved={moves.byRemainder} total={total} box={below(box)} />
    </>
  )
}

function Bar({ box, share, color }: { box: Box; share: number; color: string }) {
  return (
    <>
      <rect {...box} rx={4} fill="#ffffff22" />
      <rect {...box} width={box.width * Math.min(1, share)} rx={4} style={{ fill: color }} />
    </>
  )
}

function Count({ moved, total, box }: { moved: readonly Move[]; total: number; box: Box }) {
  const color = 'var(--warn)'
  const { x } = middleOf(box)
  const room = Math.min(box.height - 60, 110)
  const top = box.y + (box.height - room - 60) / 2
  const rows = moved.length > 6 && room > 50 ? 2 : 1
  const across = Math.ceil(moved.length / rows)
  const size = Math.min(42, room / rows, (box.width - 8) / across)
  return (
    <g>
      <Label
        text={['by remainder (modulo)', 'by remainder']}
        x={x}
        y={top + 11}
        width={box.width}
        size={17}
        least={14}
      />
      <Label
        text={`${moved.length} of ${total} move`}
        x={x}
        y={top + 38}
        width={box.width}
        size={isLow(box) ? 20 : 27}
        weight={700}
        color={color}
      />
      {total <= 24 ? (
        moved.map(({ key }, i) => (
          <g
            key={key}
            transform={`translate(${x + ((i % across) - (across - 1) / 2) * size} ${top + 58 + (Math.floor(i / across) + 0.5) * size})`}
          >
            <Plate name={key} size={size * 0.9} color={color} />
          </g>
        ))
      ) : (
        <Bar
          box={{ x: box.x + 8, y: top + 62, width: box.width - 16, height: 16 }}
          share={moved.length / total}
          color={color}
        />
      )}
    </g>
  )
}
