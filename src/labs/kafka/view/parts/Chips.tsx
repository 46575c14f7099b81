import type { ProcessId, WorldView } from '../../../../kit/index.ts'
import {
  Plate,
  type Point,
  row,
  Server,
  type Spot,
  type Standing,
  StatusBadge,
  useScene,
} from '../../../../ui/index.ts'
import { spell } from '../../view-model/names.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Timeout } from './Timeout.tsx'

const WIDE = 92
const NARROW = 32
/** Each chip has its power button to the left, and its timeout to the right. */
const BESIDE = 76

export const CHIPS_HEIGHT = 40

/** Without a fault, a lesson needs no brokers. */
export const hasServerFault = ({ cuts, processes }: WorldView): boolean =>
  cuts.length > 0 || processes.some(({ beside, status }) => beside === null && status !== 'up')

/** The servers in a row from this point on. */
export function chipSpots(all: readonly Standing[], line: Point & { width: number }): [ProcessId, Spot][] {
  const servers = all.filter(({ beside }) => beside === null)
  return row({ ...line, height: 0 }, servers.length, WIDE + BESIDE).map(({ x, width }, i) => [
    servers[i]?.id ?? '',
    { x: x + width / 2, y: line.y, width: width > WIDE + 56 ? WIDE : NARROW, height: 24 },
  ])
}

/** The brokers and the controller, in a picture that has no racks for them. `except` has a mark of its own. */
export function Chips({ view, world, except }: { view: KafkaView; world: WorldView; except?: ProcessId | null }) {
  const { spots } = useScene().layout
  return [...view.controller.brokers, view.controller].map(({ id }) => {
    const spot = spots.get(id)
    if (id === except || spot === undefined || 'r' in spot) return null
    const { x, y, width, height } = spot
    const text = width === WIDE ? spell(id, view) : id
    return (
      <g key={id}>
        <Server id={id} label={describe(view, world, id)}>
          <Plate {...{ width, height, text }} stroke="var(--line-strong)" strokeWidth={1} size={14} weight={620} />
          <StatusBadge x={width / 2} y={-10} r={7} />
        </Server>
        {width === WIDE && <Timeout view={view} of={id} timer="fence" x={x + width / 2 + 22} y={y + 1} />}
      </g>
    )
  })
}
