import { type Point, Tree } from '../../../../../ui/index.ts'

/** An olive tree in a clay pot. It is 100 high at size 1, and stands on the point. */
export const Olive = ({ x, y, size }: Point & { size: number }) => (
  <g transform={`translate(${x} ${y}) scale(${size})`}>
    <ellipse rx={20} ry={3} fill="var(--scene-shade)" />
    <Tree x={0} y={-20} size={0.8} />
    <path d="M-11 0l-4 -19h-2v-6h34v6h-2l-4 19z" fill="var(--clay)" />
    <path d="M4 0l2 -16h-20l-1 -3h30l-4 19z" fill="var(--scene-shade)" />
  </g>
)

const LEAF = 'm0 -7c11 -6 12 9 0 17c-12 -8 -11 -23 0 -17z'
const leaves = (...places: string[]): string => places.map((place) => `M${place}${LEAF}`).join('')
const IVY = leaves('-6 0', '14 -2', '40 3', '3 20', '-5 42', '4 66')
const IVY_SHADE = leaves('4 -4', '27 6', '54 0', '-7 16', '14 14', '6 38', '-3 56', '-2 82')

/** It trails over a ledge whose left end is at the origin. */
export const Ivy = ({ transform }: { transform: string }) => (
  <g transform={transform}>
    <path d={IVY_SHADE} fill="var(--scene-leaf-shade)" />
    <path d={IVY} fill="var(--scene-leaf)" />
  </g>
)
