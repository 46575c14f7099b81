import { crossPath } from '../../../base/space-time/arrows.ts'
import type { Point } from '../geometry.ts'

interface StrokeProps {
  /** SVG path data. */
  d: string
  /** Any CSS colour. */
  color?: string | undefined
  width?: number | undefined
  /** The lengths of dashes and gaps, as in SVG: `6 5`. */
  dash?: string | false | undefined
  opacity?: number | undefined
  className?: string | undefined
}

/** A line with round ends. Clicks pass through it. */
export const Stroke = ({ d, color = 'var(--dim)', width = 2, dash, opacity, className }: StrokeProps) => (
  <path
    {...{ d, className }}
    fill="none"
    stroke={color}
    strokeWidth={width}
    strokeDasharray={dash || undefined}
    strokeOpacity={opacity}
    strokeLinecap="round"
    strokeLinejoin="round"
    pointerEvents="none"
  />
)

type CrossProps = Point & Pick<StrokeProps, 'color' | 'width' | 'className'> & { r?: number }

/** The sign of a loss. It reaches `r` to each side of its point. */
export const Cross = ({ x, y, r = 6, color = 'var(--fault)', width = 3, className }: CrossProps) => (
  <Stroke d={crossPath({ x, y }, r)} {...{ color, width, className }} />
)
