import { type ProcessId, sidesOf, type WorldView } from '../../../../kit/index.ts'
import { Label, type Point, Server, StatusBadge, useIsFreePlay, useScene } from '../../../../ui/index.ts'
import { spell } from '../../view-model/names.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { cutOff } from './cut-sides.ts'
import { HealAt } from './Cuts.tsx'
import { Timeout } from './Timeout.tsx'

interface ChipsProps {
  view: KafkaView
  world: WorldView
  /** A broker that has a mark of its own. */
  except?: ProcessId | null
  /** The left end of the row. */
  at: Point
  /** The length of a row that has room for all of them. */
  room?: number | undefined
}

/** Each chip has its power button to the left, and its timeout to the right. */
const [WIDE, NARROW, BESIDE] = [92, 32, 68]

/** A chip's power button, from the chip's centre. */
export const chipPower = (id: string): Point | undefined => (/^[bk]/.test(id) ? { x: -WIDE / 2 - 17, y: 0 } : undefined)

/** The brokers and the controller, in a picture that has no racks for them. A lesson or a small room shows only those in trouble. */
export function Chips({ view, world, except, at, room = 0 }: ChipsProps) {
  const apart = cutOff(world)
  const all = [...view.controller.brokers, view.controller].filter(({ id }) => id !== except)
  const [isFreePlay, scene] = [useIsFreePlay(), useScene()]
  const shown = all.filter(({ id, status }) => (isFreePlay && room > 0) || status !== 'up' || apart.includes(id))
  const [width, pitch] = room > 0 ? [WIDE, Math.min(WIDE + BESIDE, (room - 60) / all.length)] : [NARROW, NARROW + 6]
  const left = at.x + (room > 0 ? BESIDE / 2 : 0)
  const end = left + shown.length * pitch + (room > 0 ? 0 : 30)
  const cut = sidesOf(world).length > 1 ? apart[0] : world.cuts[0]?.from
  return (
    <>
      {shown.map(({ id, status }, i) => {
        const spot = { x: left + i * pitch + width / 2, y: at.y, width: width - 10, height: 18 }
        return (
          <g key={id}>
            <Server {...{ id, status, spot }} label={describe(view, world, id)}>
              <rect
                className="kafka-chip"
                data-cut={apart.includes(id) || undefined}
                x={-width / 2}
                y={-13}
                width={width}
                height={26}
                rx={8}
              />
              <Label text={room > 0 ? spell(id, view) : id} size={14} weight={620} />
              <StatusBadge status={status} x={width / 2 - 2} y={room > 0 ? -6 : -12} r={7} />
            </Server>
            {room > 0 && <Timeout view={view} of={id} timer="fence" x={spot.x + width / 2 + 19} y={at.y + 1} />}
          </g>
        )
      })}
      {cut !== undefined && end + 28 < scene.room.width && <HealAt world={world} of={cut} at={{ x: end, y: at.y }} />}
    </>
  )
}
