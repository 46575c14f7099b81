import { sidesOf, type WorldView } from '../../../../kit/index.ts'
import { hueColor, Label, memoByValue, Outdoors, Tree, Wall, type Wordings } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { isCut } from '../../view-model/reach.ts'
import { middleOfShelf, type Sizes } from './layout.ts'
import { Valley } from './Valley.tsx'

/** Neighbours that can reach each other, by their places in the row, and the hue of their leader's term, or else of their lowest. */
interface Part {
  from: number
  to: number
  hue: number
}

/** In free play, a cut link that leaves a way round parts nothing. A lesson may be about that very link. */
export function partsOf({ servers }: RaftView, world: WorldView, isFree = false): Part[] {
  const sides = isFree ? sidesOf(world) : []
  const isParted = (a: string, b: string) =>
    isCut(world, a, b) && isCut(world, b, a) && !sides.some((side) => side.includes(a) && side.includes(b))
  const starts = servers.flatMap(({ id }, i) => {
    const neighbour = servers[i - 1]?.id
    return neighbour === undefined || isParted(neighbour, id) ? [i] : []
  })
  return starts.map((from, i) => {
    const group = servers.slice(from, starts[i + 1])
    const running = group.filter(({ status }) => status !== 'down').toSorted((a, b) => a.term - b.term)
    const { hue = 0 } = running.findLast(({ role }) => role === 'leader') ?? running[0] ?? {}
    return { from, to: from + group.length - 1, hue }
  })
}

/** The bridge that the servers stand on, with an edge in the colour of their term. A cut breaks it. */
export const Shelf = memoByValue(function Shelf(props: {
  parts: readonly Part[]
  sizes: Sizes
  height: number
  hasTrees: boolean
}) {
  const { parts, sizes, height, hasTrees } = props
  const { width, first, step, floor, shelf, size } = sizes
  const gap = Math.min(24, step * 0.12)
  const edges = [-60, ...parts.slice(1).map(({ from }) => first + (from - 0.5) * step), width + 60]
  return (
    <>
      <Outdoors {...{ width, height }} horizon={floor} hills={size * 0.62} />
      {width > 1200 &&
        hasTrees &&
        [44, width - 44].map((x) => <Tree key={x} x={x} y={floor + 2} size={1.05} shape="slim" />)}
      <Valley {...{ sizes, height }} />
      {edges.slice(1, -1).map((x) => (
        <Wall
          key={x}
          line={[
            { x, y: floor },
            { x, y: height },
          ]}
        />
      ))}
      {parts.map(({ from, hue }, i) => {
        const x = (edges[i] ?? 0) + gap
        const right = (edges[i + 1] ?? 0) - gap
        const splinters = (way: number) =>
          [0.5, -0.45, 0.4, -0.55, 0.3, -0.2].map((dx) => `l${dx * gap * way} ${(shelf / 6) * way}`).join('')
        const d = `M${x} ${floor}H${right}${splinters(1)}H${x}${splinters(-1)}z`
        return (
          <g key={from} className="raft-shelf" style={{ color: hueColor(hue) }}>
            <path className="raft-shade" d={d} transform="translate(0 6)" />
            <path className="raft-plank" d={d} />
            <rect x={x} y={floor + shelf - 4} width={right - x} height={4} fill="var(--scene-wood)" />
            <rect x={x - 2} y={floor} width={right - x + 4} height={shelf / 8} rx={4} fill="currentColor" />
          </g>
        )
      })}
    </>
  )
})

/** A name on the shelf, with a smaller line below it unless `sub` is null. */
export function ShelfWords(props: { sizes: Sizes; text: Wordings; sub: Wordings | null; strong: boolean }) {
  const { sizes, text, sub, strong } = props
  const { shelf, font, step } = sizes
  const y = middleOfShelf(shelf) + font * 0.05
  const width = step - 2
  return (
    <>
      <Label
        className="raft-role"
        {...{ text, width }}
        y={sub === null ? y : y - font * 0.6}
        size={font > 14 ? font + 1 : font}
        weight={strong ? 660 : 450}
      />
      {sub !== null && (
        <Label className="note" text={sub} width={width - 6} y={y + font * 0.64} size={Math.min(font, 15)} />
      )}
    </>
  )
}
