import type { ReactNode } from 'react'
import { Stroke } from '../../../../ui/index.ts'

/** Each is about 40 wide, around the origin. */
const PICTURES: Readonly<Record<string, ReactNode>> = {
  Pizza: (
    <>
      <path d="M-14-10L0 18l14-28z" fill="#f7cb57" />
      <Stroke d="M-14-11q14-7 28 0" color="#d2914a" width={6} />
      <Stroke d="M-5-4h0m10 1h0m-5 9h0" color="#d9543f" width={5.5} />
    </>
  ),
  Sushi: (
    <>
      <path d="M-15-6V8a15 9 0 0 0 30 0V-6z" fill="#31473f" />
      <ellipse cy={-6} rx={15} ry={9} fill="#f4ecdc" stroke="#31473f" strokeWidth={1.5} />
      <ellipse cy={-6} rx={6.5} ry={4} fill="#f08a63" />
    </>
  ),
  Tacos: (
    <>
      <Stroke d="M-14 1h0m5-8h0m9-3h0m9 3h0m5 8h0" color="#74b25f" width={9} />
      <Stroke d="M-5-10h0m11 1h0" color="#d9543f" width={6} />
      <path d="M-18 11a18 19 0 0 1 36 0z" fill="#f2bb4b" />
      <Stroke d="M-7 4h0m7-4h0m7 5h0" color="#cf9330" width={2.5} />
    </>
  ),
  Curry: (
    <>
      <path d="M-16 0a16 9 0 0 1 32 0z" fill="#ec9a35" />
      <path d="M-18 0h36q-1 11-10 14v2H-8v-2q-9-3-10-14z" fill="#c75a45" />
      <Stroke d="M-4-10q-3-3 0-7m8 7q-3-3 0-7" color="#b9b2a4" width={2} />
    </>
  ),
}

/** A round seal with a picture of the plan, if there is one. */
export function dishSeal(dish: string, r: number): ReactNode {
  return (
    Object.hasOwn(PICTURES, dish) && (
      <g transform={`scale(${r / 25})`}>
        <circle fill="var(--scene-shade)" r={26.5} />
        <circle r={25} fill="#fffaf0" />
        {PICTURES[dish]}
      </g>
    )
  )
}
