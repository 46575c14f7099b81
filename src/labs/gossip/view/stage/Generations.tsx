import { range } from 'd3'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { ColourName } from '../../../../ui/stage/paint-dots.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { tellingsOf } from './seating.ts'

const NAMES = ['began it', 'first-hand', 'second-hand', 'third-hand', 'later']
const LAST = NAMES.length - 1

/** Through how many tellers each server has heard the rumour. A crashed server has forgotten its own. */
export function generationsOf({ servers, origin }: GossipView): ReadonlyMap<ProcessId, number> {
  const tellings = tellingsOf(servers)
  const root = origin ?? tellings[0]?.[0]
  const generations = new Map(root === undefined ? [] : [[root, 0]])
  for (const [from, to] of tellings) generations.set(to, Math.min(LAST, (generations.get(from) ?? LAST) + 1))
  return generations
}

/** The rumour's colour, turned a little further round the colour wheel with each generation. */
export const tintOf = (colour: ColourName, generation: number | undefined): string =>
  generation
    ? `oklch(from var(${colour}) calc(l + ${generation * 0.045}) calc(c * ${1 - generation * 0.08}) calc(h - ${generation * 40}))`
    : `var(${colour})`

/** One row for each generation, with a square for each of its servers. */
export const Generations = memoByValue(function Generations(props: { counts: number[]; colour: ColourName; box: Box }) {
  const { counts, colour, box } = props
  const step = box.height / NAMES.length
  const pitch = Math.min(22, (box.width - 4) / Math.max(1, ...counts))
  const size = Math.min(18, step * 0.32)
  return NAMES.map((name, i) => (
    <g key={name} transform={`translate(${box.x} ${box.y + i * step})`} style={{ fill: tintOf(colour, i) }}>
      <text className={counts[i] ? '' : 'note'} y={step * 0.36} style={{ fontSize: step > 46 ? 17 : 14 }}>
        {name}
      </text>
      <text className="title end" x={box.width} y={step * 0.36} style={{ fontSize: step > 46 ? 18 : 14 }}>
        {counts[i] || ''}
      </text>
      <rect className="gossip-track" y={step * 0.5} width={box.width} height={size} rx={size / 3.4} />
      {range(counts[i] ?? 0).map((k) => (
        <rect key={k} x={k * pitch} y={step * 0.5} width={Math.min(size, pitch * 0.85)} height={size} rx={size / 3.4} />
      ))}
    </g>
  ))
})

export const countsOf = (generations: ReadonlyMap<ProcessId, number>, { servers }: GossipView): number[] =>
  NAMES.map((_, i) => servers.filter(({ id, knows }) => knows && generations.get(id) === i).length)
