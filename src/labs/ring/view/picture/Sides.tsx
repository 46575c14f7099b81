import { deviation, group, mean } from 'd3'
import { plural } from '../../../../kit/index.ts'
import { type Box, boxAround, fitText, SideBanner, sideTint } from '../../../../ui/index.ts'
import { quorumOn } from '../../view-model/sides.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { bandPath } from '../arcs.ts'
import type { RingLayout } from './layout.ts'
import { type Drawn, sidesFromLeft } from './subject.ts'

/** Each side's slices of the ring in its tint, and the cracks between them. */
export function Slices({ layout }: { layout: RingLayout }) {
  const { centre, sectors, radius, band, robot, cutLines = [] } = layout
  if (layout.heals.length === 0) return null
  const sides = [...group(sectors, ({ side }) => side)]
  const outline = (part: (typeof sectors)[number]) => bandPath(part, 0, radius - band / 2)
  return (
    <g className="ring-slices" aria-hidden="true">
      <g transform={`translate(${centre.x} ${centre.y})`}>
        {sides.map(([side, parts]) => (
          <path key={side} d={parts.map(outline).join('')} style={{ fill: sideTint(side) }} />
        ))}
      </g>
      <path
        className="ring-crack"
        d={cutLines.map(([a, b]) => `M${a.x} ${a.y}L${b.x} ${b.y}`).join('')}
        strokeWidth={Math.min(14, robot / 3)}
      />
    </g>
  )
}

/** What each side can do with the chosen key, in the corners or else the middle. If room is short, the sides with copies come first. */
export function Verdicts({
  layout: { centre, clearing, spots },
  subject: { sides, seats, view },
  of,
  corners,
}: Drawn & { of: KeyView; corners: readonly Box[] }) {
  const isLarge = clearing >= 100 || corners.length > 0
  const [width, pitch] = isLarge ? [196, 50] : [128, 29]
  const all = sides.map((ids, side) => ({
    side,
    ...quorumOn(ids, of, view),
    x: mean(ids, (id) => spots.get(id)?.x) ?? 0,
    y: mean(ids, (id) => spots.get(id)?.y) ?? 0,
  }))
  const fromLeft = sidesFromLeft({ sides, seats })
  const areStacked = (deviation(all, ({ y }) => y) ?? 0) > (deviation(all, ({ x }) => x) ?? 0)
  const shown = all
    .toSorted((a, b) => b.copies - a.copies)
    .slice(0, clearing < 52 ? 0 : clearing < 66 ? 2 : 3)
    .toSorted((a, b) => (areStacked ? a.y - b.y : fromLeft.indexOf(a.side) - fromLeft.indexOf(b.side)))
  const mayDisagree = all.filter(({ canWrite }) => canWrite).length > 1
  return shown.map(({ side, copies, standIns, canRead, canWrite }, i) => {
    const [verdict, mark] = VERDICTS[canRead && canWrite ? 'both' : canRead ? 'read' : canWrite ? 'write' : 'neither']
    const count = copies === 0 ? 'no owner' : plural(copies, 'owner')
    const isSloppy = standIns > 0 && copies < Math.max(view.needs.r, view.needs.w)
    return (
      <SideBanner
        key={side}
        box={
          corners[fromLeft.indexOf(side)] ??
          boxAround({ x: centre.x, y: centre.y + (i - (shown.length - 1) / 2) * pitch }, width / 2, pitch / 2 - 2)
        }
        sign={side}
        tone={canRead && canWrite && !mayDisagree ? 'good' : 'allowed'}
        title={fitText([`${of.key}: ${verdict}`, `${of.key} ${mark}`, `this key ${mark}`], {
          width: width - 46,
          size: 15,
          least: 14,
          font: 700,
        }).lines.join(' ')}
        says={!isLarge ? '' : isSloppy ? `${count}, ${plural(standIns, 'stand-in')}` : [`${count} running`, count]}
      />
    )
  })
}

const VERDICTS = {
  both: ['read, write', '✓'],
  read: ['reads only', 'R'],
  write: ['writes only', 'W'],
  neither: ['no quorum', '✕'],
} as const
