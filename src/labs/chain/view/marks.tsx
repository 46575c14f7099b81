import { Label, Plate, type Point, Stroke } from '../../../ui/index.ts'

/** The blocks that all nodes share, the two sides of a fork, and whatever is an attacker's. */
export const SHARED = 'var(--green)'
export const SIDES = ['var(--orange)', 'var(--blue)'] as const
export const ATTACKER = 'var(--violet)'

export type BlockLook = 'valid' | 'secret' | 'stale' | 'invalid'

/** A stale or invalid block loses its own colour. */
export const colorIn = (look: BlockLook, own: string): string =>
  look === 'stale' ? 'var(--field)' : look === 'invalid' ? 'var(--fault)' : own

/** The line from a block to its parent. */
export const Link = ({ d }: { d: string }) => <Stroke d={d} width={3} />

/** A block, centred on its front face. */
export function Cube(props: { width: number; height: number; color: string; look?: BlockLook }) {
  const { width, height, color, look = 'valid' } = props
  const x = -width / 2
  const y = -height / 2
  const d = Math.min(7, width / 9)
  const stroke = colorIn(look, color)
  const tint = (share: number) => `color-mix(in srgb, ${stroke} ${share}%, var(--panel))`
  return (
    <g className="chain-cube" data-look={look} stroke={stroke}>
      {d > 2 && <path d={`M${x} ${y}l${d} ${-d}h${width}l${-d} ${d}z`} fill={tint(36)} />}
      {d > 2 && <path d={`M${-x} ${y}l${d} ${-d}v${height}l${-d} ${d}z`} fill={tint(60)} />}
      <rect {...{ x, y, width, height }} fill={tint(17)} />
    </g>
  )
}

export function Coin(props: Partial<Point> & { r?: number; amount: number; isUndone?: boolean }) {
  const { x = 0, y = 0, r = 15, amount, isUndone } = props
  return (
    <g className="chain-coin" data-undone={isUndone || undefined} transform={`translate(${x} ${y})`}>
      <circle r={r} />
      {r >= 11 && <Label text={`${amount}`} size={Math.round(r * 0.95)} weight={700} />}
    </g>
  )
}

const OUTLINE = { stroke: 'var(--scene-wood-shade)', strokeWidth: 1.5 }

/** It is 34 wide, and centred on the origin. */
export const Parcel = () => (
  <g role="img" aria-label="The goods">
    <Plate width={34} height={28} rx={3} fill="#e0b077" {...OUTLINE} />
    <Stroke d="M0 -13V13M-16 -2H16M0 -14c-12 -12 -14 0 0 0c14 0 12 -12 0 0" color="#b23f76" width={3} />
  </g>
)

/** It is 100 wide and high at size 1, and stands on the point. */
export const Shop = ({ x, y, size }: Point & { size: number }) => (
  <g transform={`translate(${x} ${y}) scale(${size})`} aria-hidden="true">
    <path d="M-44 0V-80H44V0z" fill="var(--scene-wall)" {...OUTLINE} />
    <path d="M-34 -52H34V-26H-34z" fill="var(--scene-shade)" />
    <path d="M-48 -26H48V-20H44V0H-44V-20H-48z" fill="var(--scene-wood)" {...OUTLINE} />
    {[-50, -30, -10, 10, 30].map((left, i) => (
      <path key={left} d={stripeAt(left)} fill={i % 2 === 1 ? '#fff3e4' : 'var(--orange)'} />
    ))}
  </g>
)

const stripeAt = (x: number) => `M${x * 0.86} -94h17.2L${x + 20} -68a10 10 0 0 1 -20 0z`

const BLADE = { fill: 'var(--field)', stroke: 'var(--field)', strokeWidth: 4, strokeLinejoin: 'round' } as const
const HAT = 'M-38 -47q0 -24 38 -24t38 24zM-52 -50h104v9h-104z'
const MASK =
  'M-47 -34h94v19h-38l-9 -5l-9 5h-38zM-22 -24a9 6.5 0 1 0 18 0a9 6.5 0 1 0 -18 0M4 -24a9 6.5 0 1 0 18 0a9 6.5 0 1 0 -18 0'

/** A pickaxe for a node with hash power, and a mask for an attacker. They fit a `Machine` of this size. */
export const Gear = ({ size, isMasked, isIdle }: { size: number; isMasked: boolean; isIdle?: boolean }) => (
  <g transform={`scale(${size / 100})`} className="chain-disguise" pointerEvents="none" aria-hidden="true">
    {!isIdle && <Stroke d="M40 16L52 -50" color="var(--scene-wood-shade)" width={6} />}
    {!isIdle && <path d="M33 -54Q54 -68 68 -44Q52 -57 33 -54z" {...BLADE} />}
    {isMasked && <path d={HAT} />}
    {isMasked && <path d={MASK} fillRule="evenodd" />}
  </g>
)

/** What a hash must be, such as “starts with 00”. */
export function goalOf(target: string): string {
  const zeros = /^0+(?=fff)/.exec(target)?.[0]
  return zeros === undefined ? `is below ${target.slice(0, 6)}` : `starts with ${zeros}`
}

export const count = (number: number): string => number.toLocaleString('en-US')
