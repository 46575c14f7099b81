import { useId } from 'react'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { Glow } from '../../../../ui/stage/figures/Machine.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { termHue } from '../../view-model/term-hue.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { isCut } from '../describe.ts'
import type { Sizes } from './plan.ts'

/** Neighbours that can reach each other, by their places in the row, and the term of their leader, or else their lowest. */
interface Part {
  from: number
  to: number
  term: number
}

export function partsOf({ servers }: RaftView, world: WorldView): Part[] {
  const starts = servers.flatMap(({ id }, i) => {
    const neighbour = servers[i - 1]?.id
    return neighbour === undefined || (isCut(world, neighbour, id) && isCut(world, id, neighbour)) ? [i] : []
  })
  return starts.map((from, i) => {
    const group = servers.slice(from, starts[i + 1])
    const led = Math.max(0, ...group.map(({ role, term }) => (role === 'leader' ? term : 0)))
    const running = group.filter(({ status }) => status !== 'down').map(({ term }) => term)
    return { from, to: from + group.length - 1, term: led || (running.length === 0 ? 0 : Math.min(...running)) }
  })
}

/** The shelf under the servers, with a glow in the colour of their term. A cut breaks it. */
export const Shelf = memoByValue(function Shelf(props: { parts: readonly Part[]; sizes: Sizes; hasClients: boolean }) {
  const { parts, sizes, hasClients } = props
  const { width, margin, first, step, floor, shelf, side } = sizes
  const name = useId()
  const end = side === 0 || !hasClients ? Math.max(margin, first - step * 0.6) : margin
  const reach = step / 2 - Math.min(20, step * 0.1)
  return parts.map(({ from, to, term }, i) => {
    const x = i === 0 ? end : first + from * step - reach
    const right = i === parts.length - 1 ? width - end : first + to * step + reach
    return (
      <g key={from} className="raft-shelf" style={{ color: hueColor(termHue(term)) }}>
        <Glow id={name + i} />
        <rect x={x + 8} width={right - x - 16} height={floor} fill={`url(#${name}${i})`} />
        <rect className="raft-plank" x={x} y={floor} width={right - x} height={shelf} rx={Math.min(14, shelf / 4)} />
      </g>
    )
  })
})

/** A name on the shelf, with a smaller line below it if `sub` is not empty. `top` is the shelf's upper edge. */
export function Plate(props: { top: number; sizes: Sizes; text: string; sub: string; strong: boolean }) {
  const { top, sizes, text, sub, strong } = props
  const { shelf, font } = sizes
  const y = top + shelf / 2 + font * 0.4
  return (
    <>
      <text
        className="raft-role mid"
        data-strong={strong || undefined}
        y={sub === '' ? y : y - font * 0.6}
        style={{ fontSize: font > 14 ? font + 1 : font }}
      >
        {text}
      </text>
      {sub !== '' && (
        <text className="note mid" y={text === '' ? y : y + font * 0.62} style={{ fontSize: Math.min(font, 15) }}>
          {sub}
        </text>
      )}
    </>
  )
}
