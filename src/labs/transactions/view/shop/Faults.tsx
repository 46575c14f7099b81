import { obstacle, type ProcessId, timerOf, who, type WorldView } from '../../../../kit/index.ts'
import { Countdown, type Gap, Heal, type LabProps, pathOf, Wall } from '../../../../ui/index.ts'
import { BARISTAS, SERVICES } from '../../protocol/shop/config.ts'
import type { PartProps } from './Counter.tsx'
import type { FloorLayout } from './floor-layout.ts'

const linksOf = ({ cuts }: WorldView, ...ends: ProcessId[]) =>
  cuts.filter(({ from, to }) => ends.includes(from) && ends.includes(to))

/** The services whose wire to the desk is whole. A repeated refund takes the room of the till's scissors. */
export const wiredIn = (world: WorldView, hasRefund: boolean): string[] =>
  SERVICES.filter((id) => linksOf(world, 'desk', id).length === 0 && !(hasRefund && id === 'till'))

/** The distance from a wire at which a button is clear of the message that rests on it. */
const ASIDE = 58

/** Scissors beside each of these wires. A phone has no room for them. */
export const gapsOf = (layout: FloorLayout, wired: readonly string[]): Gap[] =>
  layout.services.flatMap((id) => {
    const at = layout.narrow ? null : layout.route?.('desk', id)?.(0.2)
    return at && wired.includes(id) ? { id, at: { x: at.x - ASIDE, y: at.y + 3 }, left: ['desk'], right: [id] } : []
  })

const WIRES = [...SERVICES.map((id) => ['desk', id]), ['stock', 'bar'], ...BARISTAS.map((id) => ['bar', id])]

type FaultsProps = PartProps & Pick<LabProps<unknown>, 'world' | 'dispatch'>

/**
 * A wall across each cut wire that an order uses, one *Heal*, and the timers that decide an order during a fault. The
 * shop is a star around the desk, so its wires say more than sides would.
 */
export function Faults(props: FaultsProps) {
  const { shop, layout, world, dispatch } = props
  const cut = WIRES.flatMap(([a = '', b = '']) => {
    const route = layout.route?.(a, b)
    if (!route || linksOf(world, a, b).length === 0 || (a === 'stock' && shop.commit !== 'saga')) return []
    const isUpright = a === 'desk' && !layout.narrow
    return { name: `${who(a)} and ${who(b)}`, route, isUpright, ...route(isUpright ? 0.2 : a === 'stock' ? 0.5 : 0.9) }
  })
  const [first] = cut
  const wallEnd = (x: number, y: number, way: number) => ({ x: x + (way * layout.pitch) / 2, y: y + 3 })
  return (
    <>
      {cut.map(({ name, route, isUpright, x, y }) => (
        <g key={name}>
          <path className="shop-wire" style={{ stroke: 'var(--fault)' }} d={pathOf(route)} />
          {isUpright && <Wall line={[wallEnd(x, y, -1), wallEnd(x, y, 1)]} />}
        </g>
      ))}
      {first && (
        <Heal
          name={`Heal the cut between ${cut.map(({ name }) => name).join(', ')}`}
          at={first.isUpright ? { x: first.x - ASIDE - 8, y: first.y + 3 } : first}
          onHeal={() => dispatch({ type: 'mend', links: world.cuts })}
        />
      )}
      {!layout.narrow && <Timers {...props} />}
    </>
  )
}

function Timers({ shop, ticket, layout, world }: FaultsProps) {
  const { desk, foot, art, pitch, size, spots } = layout
  const { order = '', desk: record = null, state } = ticket ?? {}
  const hasFault = world.cuts.length > 0 || world.processes.some(({ status }) => status !== 'up')
  const isHeld = record?.awaits.some((id) => obstacle(world, 'desk', id) !== null) === true
  const isGone = !shop.customers.some((one) => one.order === order)
  const isShort = BARISTAS.some((id) => obstacle(world, 'bar', id) !== null) && shop.cups.length > 0
  const watch = (id: ProcessId, x: number, y: number, timers: readonly (false | readonly [string, string])[]) => {
    const [name = '', text] = timers.find((one) => one && timerOf(world, id, one[0])) || []
    return <Countdown key={id} timer={timerOf(world, id, name)} {...{ x, y }} text={text} />
  }
  const isLost = hasFault || state === 'lost'
  return [
    watch('desk', desk.x + size(380, 280), desk.y - size(34, 22), [
      isHeld && [`votes ${order}`, 'aborts'],
      isHeld && [`again ${order}`, 'times out'],
    ]),
    ...layout.services.map((id, i) =>
      watch(id, foot(i).x + pitch * 0.4, foot(i).y - 146 * art - 12, [
        isLost && [`doubt ${order}`, 'asks'],
        isLost && [`idle ${order}`, 'aborts'],
        isGone && [`pickup ${order}`, 'writes off'],
        ...BARISTAS.map((barista) => isShort && ([`hand ${barista}`, 'retries'] as const)),
      ]),
    ),
    ...shop.customers.map(({ id, order: own, place }) => {
      const isForgotten =
        place === 'line' && !shop.tickets.some((one) => one.order === own && (one.desk ?? one.hasCommit))
      const isHeard = world.flights.some(({ from, to }) => from === id || to === id)
      const { x = 0, y = 0 } = spots.get(id) ?? {}
      return watch(id, x + 34 * layout.person.scale, y + 36 * layout.person.scale, [
        isForgotten && !isHeard && ['patience', ''],
      ])
    }),
  ]
}
