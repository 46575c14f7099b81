import type { Point } from '../../../../ui/index.ts'
import { CAPE, paint } from './paint.ts'

/** A wall with battlements. */
function wall(x: number, width: number, height: number, teeth: number): string {
  const tooth = width / (2 * teeth - 1)
  return `M${x} 0V${-height}${`h${tooth}v11h${tooth}v-11`.repeat(teeth - 1)}h${tooth}V0z`
}

const slit = (x: number, y: number): string => `M${x - 5} ${y}v-14a5 5 0 0 1 10 0v14z`
const BRICKS = ['-78 -34', '-58 -22', '44 -40', '60 -26', '-134 -40', '112 -30', '10 -118', '-30 -108']

type Place = Partial<Point> & { size: number }

/** It is 280 wide and 250 high at size 1, and stands on the point. */
export function Castle({ x = 0, y = 0, size }: Place) {
  return (
    <g transform={`translate(${x} ${y}) scale(${size})`} aria-hidden="true">
      <ellipse rx={170} ry={9} style={paint('shade')} />
      <path d="M-1.5 -215v-42l36 10 -33 11v21z" style={paint('roof-shade')} />
      <path d="M-40 0V-168h80V0z" style={paint('stone')} />
      <path d="M16 0V-168h24V0z" style={paint('stone-shade')} />
      <path d="M-50 -166 0 -224 50 -166z" style={paint('roof')} />
      <path d="M18 -166 0 -224 50 -166z" style={paint('roof-shade')} />
      <path d={wall(-100, 200, 102, 9)} style={paint('stone-light')} />
      {[-140, 88].map((left) => (
        <g key={left}>
          <path d={`M${left} 0V-112h52V0z`} style={paint('stone')} />
          <path d={`M${left + 36} 0V-112h16V0z`} style={paint('stone-shade')} />
          <path d={wall(left - 6, 64, 30, 3)} transform="translate(0 -110)" style={paint('stone-light')} />
        </g>
      ))}
      <path d={BRICKS.map((at) => `M${at}h17v7h-17z`).join('')} style={paint('shade')} />
      <path d={slit(-116, -72) + slit(112, -72) + slit(-4, -132)} fill="#ffdf8e" />
      <path d="M-24 0v-28a24 24 0 0 1 48 0V0z" style={paint('roof-shade')} />
    </g>
  )
}

/** It is 190 wide and 180 high at size 1, stands on the point and takes its colour from `color`. */
export function Tent({ x = 0, y = 0, size }: Place) {
  return (
    <g transform={`translate(${x} ${y}) scale(${size})`} aria-hidden="true">
      <ellipse rx={104} ry={7} style={paint('shade')} />
      <path d="M-1.5 -140v-44l36 10 -33 11v23z" fill="currentColor" />
      <path d="M-92 0-78 -78H78L92 0z" style={paint('canvas')} />
      <path d="M48 0 42 -78H78L92 0z" style={paint('shade')} />
      <path d="M-26 0Q-6 -30 0 -72Q6 -30 26 0z" fill={CAPE} />
      <path
        d={`M-88 -80Q-30 -104 0 -146Q30 -104 88 -80${'a17.6 12 0 0 1 -35.2 0'.repeat(5)}z`}
        style={paint('canvas')}
      />
      <path
        d="M0 -146Q-30 -104 -88 -80a17.6 12 0 0 0 35.2 0Q-18 -106 0 -146L-17.6 -80a17.6 12 0 0 0 35.2 0L0 -146Q18 -106 52.8 -80a17.6 12 0 0 0 35.2 0Q30 -104 0 -146"
        fill="currentColor"
      />
    </g>
  )
}
