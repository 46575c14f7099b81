import { groups } from 'd3'
import { Arrow, polar } from '../../../../ui/index.ts'
import { arrivedOf } from '../../view-model/table/transfers.ts'
import { angleOf, placesIn, turnBetween } from '../arcs.ts'
import { isProduce, Produce } from '../circle/Produce.tsx'
import { serverOf } from '../describe.ts'
import { isWalkInside } from './Keys.tsx'
import type { Drawn } from './subject.ts'

const FRUIT = 22

/** The ways of the moved keys along the ring, if each change has just one and arrows have room. */
export function handoversOf(drawn: Drawn) {
  const { view, balances } = drawn.subject
  const ways = groups(arrivedOf(view), ({ from, to }) => `${from} ${to}`)
  if (balances || ways.length > (view.change?.parts.length ?? 0) || !isWalkInside(drawn)) return []
  return ways.flatMap(([name, moved]) => {
    const [from, to] = [moved[0]?.from, moved[0]?.to].map((id) => drawn.layout.sectors.find((one) => one.id === id))
    if (!from || !to || serverOf(view, from.id)?.status === 'down') return []
    return { name, keys: moved.map(({ key }) => key), start: from.place, turn: turnBetween(from.place, to.place) }
  })
}

/** The arrows that stay after the keys have flown. */
export const Handover = (drawn: Drawn) => handoversOf(drawn).map((way) => <Way key={way.name} {...drawn} {...way} />)

function Way({ layout, keys, start, turn }: Drawn & ReturnType<typeof handoversOf>[number]) {
  const { centre, clearing, radius, robot } = layout
  const inner = clearing - 14
  const outer = radius - robot * 0.7
  const at = (share: number, r: number) => polar(centre, angleOf(start + share * turn), r)
  const route = (share: number) =>
    at((1 - Math.cos(share * Math.PI)) / 2, inner + (outer - inner) * (2 * share - 1) ** 6)
  const step = placesIn(FRUIT, inner) / Math.abs(turn)
  const fruit = keys.every(isProduce) && keys.length * step < 0.8 ? keys : []
  return (
    <g className="ring-walk" aria-hidden="true">
      <Arrow route={route} width={2} color="var(--ink)" />
      {fruit.map((key, i) => {
        const { x, y } = at(0.5 + (i - (keys.length - 1) / 2) * step, inner)
        return (
          <g key={key} transform={`translate(${x} ${y})`}>
            <circle r={FRUIT / 2 + 1} style={{ fill: 'var(--panel)' }} />
            <Produce name={key} size={FRUIT - 2} />
          </g>
        )
      })}
    </g>
  )
}
