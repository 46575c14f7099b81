import { type Point, Stroke } from '../../../../../ui/index.ts'

/** It sleeps on a step that no round needs yet. */
export const Cat = ({ x, y }: Point) => (
  <g transform={`translate(${x} ${y})`} aria-hidden="true">
    <ellipse rx={54} ry={5} fill="var(--scene-shade)" />
    <path d="M-30 0c-4 -46 72 -52 72 -10q0 10 -10 10z" fill="var(--scene-wood)" />
    <Stroke d="M38 -6q2 7 -32 3" color="var(--scene-wood-shade)" width={9} />
    <Stroke d="M2 -33l2 9M14 -34v9M26 -30l-3 8" color="var(--scene-wood-shade)" width={3.5} />
    <path d="M-48 -18l-1 -19 13 8h10l13 -8 -1 19q4 18 -17 18t-17 -18z" fill="var(--scene-wood)" />
    <Stroke d="M-42 -15q3 3 7 0M-27 -15q3 3 7 0M-31 -9h0" color="#5b3d1e" />
  </g>
)
