import { memo } from 'react'
import type { Micros } from '../../../../kit/index.ts'
import { clamp, land, Outdoors, pathOf, Stroke, Tree } from '../../../../ui/index.ts'
import { paint } from '../figures/paint.ts'
import { groundAt, roadAt, type Terrain } from './terrain.ts'
import { useFollow } from './use-follow.ts'

/** Trees below each camp: the share of the way from the middle to the edge, and the size. */
const TREES = [
  [0.68, 0.5],
  [0.73, 0.68],
  [0.89, 0.8],
  [0.94, 0.6],
] as const

/** Sky, hills and road. The sun is the clock: it clears the ridge at dawn. */
export const Landscape = memo(function Landscape(props: { terrain: Terrain; dawn: Micros; isDawn: boolean }) {
  const { terrain, dawn, isDawn } = props
  const { width, height, floor, bottom, size, narrow } = terrain
  const middle = width / 2
  const ridge = (y: number, rise: number, length: number) => (x: number) =>
    floor - size * (y + rise * Math.cos((x - middle) / length / size + 0.9) + 0.3 * rise * Math.sin(x / 61 / size))
  const far = ridge(narrow ? 150 : 180, 26, 130)
  const sun = useFollow(
    (now) => `translate(${middle} ${(far(middle) + size * (130 - 170 * clamp((5 * now) / dawn - 4, 0, 1))).toFixed()})`,
  )
  const verge = (x: number) => roadAt(terrain, x) + size * (44 + 9 * Math.sin(x / 70))
  const road = (t: number) => ({ x: t * width, y: roadAt(terrain, t * width) })
  return (
    <g aria-hidden="true" className="generals-valley">
      <Outdoors width={width} height={height} horizon={floor - 100 * size} sky="evening" hills={0} />
      {!isDawn && <Stars terrain={terrain} />}
      <g ref={sun} fill="#ffb648">
        <circle r={124 * size} opacity={0.22} />
        <circle r={92 * size} />
      </g>
      <path d={land(width, far, bottom)} style={paint('hill-far')} />
      <path d={land(width, ridge(96, -18, 170), bottom)} style={paint('hill')} />
      <path d={land(width, () => floor - 44 * size, bottom)} style={paint('meadow')} />
      <path d={land(width, (x) => groundAt(terrain, x), height)} style={paint('grass')} />
      <path d={land(width, verge, height)} style={paint('meadow')} />
      <Stroke d={pathOf(road, 0, 1, 120)} color="var(--scene-road)" width={26 * size} />
      {!narrow &&
        [-1, 1].flatMap((side) =>
          TREES.map(([share, times]) => (
            <Tree
              key={side * share}
              x={middle * (1 + side * share)}
              y={bottom - size * (34 - 30 * times)}
              size={size * times * 1.15}
              shape="slim"
            />
          )),
        )}
      <path d={land(width, (x) => bottom + 4 * size * Math.cos((x - middle) / 150), height)} style={paint('near')} />
    </g>
  )
})

function Stars({ terrain: { width, crest, size, narrow } }: { terrain: Terrain }) {
  const star = (_: unknown, i: number) =>
    `M${(width * ((i * 0.381 + 0.02) % 1)).toFixed()} ${(16 + ((i * i * 0.137) % 1) * crest * 0.5).toFixed()}h0`
  return (
    <g fill="#fff6d6">
      <path d={Array.from({ length: 40 }, star).join('')} stroke="#fff6d6" strokeWidth={3} strokeLinecap="round" />
      <path
        transform={`translate(${width / 2 + (narrow ? 0 : 96 * size)} ${crest * (narrow ? 0.2 : 0.27)}) scale(${size * 1.2})`}
        d="M8 -25a26 26 0 1 0 17 33a22 22 0 0 1 -17 -33z"
      />
    </g>
  )
}
