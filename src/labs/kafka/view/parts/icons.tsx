import type { Point } from '../../../../ui/stage/geometry.ts'

type Place = Partial<Point> & { size?: number }
const at = ({ x = 0, y = 0, size = 1 }: Place): string => `translate(${x} ${y}) scale(${size})`

/** A broker, 46 units wide and 42 high, in the current colour. */
export function Machine({ filled = false, ...place }: Place & { filled?: boolean }) {
  return (
    <g className="kafka-machine" data-filled={filled || undefined} transform={at(place)}>
      <rect x={-23} y={-21} width={46} height={19} rx={6} />
      <rect x={-23} y={2} width={46} height={19} rx={6} />
      <path d="M-14 -11.5h2M2 -11.5h12M-14 11.5h2M2 11.5h12" />
    </g>
  )
}

export const Tick = (place: Place) => <path className="kafka-tick" transform={at(place)} d="M-6 0l4 5 8 -10" />

/** A committed offset. The pole starts at the point and goes down. */
export const Flag = ({ height, ...place }: Place & { height: number }) => (
  <path className="kafka-flag" transform={at(place)} d={`M0 ${height}V0l13 5 -13 5`} />
)
