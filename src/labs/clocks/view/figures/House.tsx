import type { ReactNode } from 'react'
import type { Micros } from '../../../../kit/index.ts'
import { hueColor, Plate, type Point, textWidth } from '../../../../ui/index.ts'
import type { Dial } from '../../view-model/view-types.ts'
import { Cottage, Tower, TownHouse } from './Buildings.tsx'
import { errorText, isOff, timeOfDay } from '../../view-model/times.ts'
import { Watch } from './Watch.tsx'
import { Words } from './Labels.tsx'

/** Heights are measured from the ground: the middle of the clock, of its plate, and of the tag with its error. */
const TALL = { clock: -380, r: 63, plate: -256, tag: -296, figure: 27 }
const BUILDS = {
  house: { Building: TownHouse, ...TALL },
  tower: { Building: Tower, ...TALL },
  cottage: { Building: Cottage, clock: -148, r: 37, plate: -76, tag: -104, figure: 16 },
}

interface HouseProps {
  build: keyof typeof BUILDS
  hue: number
  at: Micros
  ahead: Micros
  dial: Dial
  size: number
  /** The words on the plate below the clock: its reading by default, and no plate if null. */
  reading?: string | null | undefined
  /** Hangs there in place of the clock. */
  face?: ReactNode
}

/** A building that stands on the origin, with its clock, the clock's reading and its error. */
export function House({ build, hue, at, ahead, dial, size, face, reading = timeOfDay(at + ahead, dial) }: HouseProps) {
  const { Building, clock, r, plate, tag, figure } = BUILDS[build]
  const color = hueColor(hue)
  const digits = Math.max(size, figure - (dial.isSlow ? 0 : 3))
  const below = reading === null ? tag + 12 : tag
  return (
    <>
      <Building color={color} />
      <g transform={`translate(0 ${clock})`}>
        {face || (
          <>
            <circle fill="var(--trim)" r={r * 1.07} />
            <Watch r={r} now={at} ahead={ahead} color={color} isSlow={dial.isSlow} />
          </>
        )}
      </g>
      {reading !== null && <Sign y={plate} text={reading} size={digits} fill="#2a3142" ink="#fffaf0" />}
      {isOff(ahead, dial) && !face && (
        <Sign y={below} text={errorText(ahead, dial)} size={size} fill="#ffd45e" ink="#3d2c00" />
      )}
    </>
  )
}

function Sign({ y, text, size, fill, ink }: { y: number; text: string; size: number; fill: string; ink: string }) {
  const width = textWidth(text.replaceAll('1', '0'), size, 700) + size
  return (
    <g className="tabular">
      <Plate {...{ y, text, size, width, fill }} height={size * 1.52} rx={size * 0.3} weight={700} color={ink} />
    </g>
  )
}

/** A name, and why its owner cannot be reached. */
export function Name(props: Partial<Point> & { name: string; trouble: string | null; hue: number; size: number }) {
  const { x = 0, y = 0, name, trouble, hue, size } = props
  const [text, color] = trouble === null ? [name, hueColor(hue)] : [`${name}, ${trouble}`, 'var(--fault)']
  return <Words {...{ text, x, size, color }} y={y - size / 3} weight={700} />
}
