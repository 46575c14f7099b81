import type { ReactNode } from 'react'
import { pathThrough } from '../../base/space-time/plane.ts'
import { behindTip, crossPath, headPath } from '../../base/space-time/arrows.ts'
import { spacedOut } from '../../base/space-time/labels.ts'
import { formatDuration, formatInstant } from '../../base/units.ts'
import type {
  CauseArrow,
  CauseWall,
  CauseLane,
  CauseMark,
  CauseRegion,
  Instant,
  Verdict,
} from '../../features/cause/diagram.ts'
import { hueColor } from '../hue.ts'
import { Machine } from '../stage/figures/Machine.tsx'
import { Portrait } from '../stage/figures/Portrait.tsx'
import { overlaps } from '../stage/geometry.ts'
import { middleOf } from '../stage/scene/layout.ts'
import { crosses, type Label, type Segment } from './label-places.ts'
import type { Layout } from './layout.ts'
import { FONT, HALF, type Sheet } from './sheet.ts'
import { StateCard } from './StateCard.tsx'
import { Words } from './Words.tsx'

interface DrawingProps {
  layout: Layout
  scale: number
  /** Hides what happens after this instant. */
  until?: Instant | undefined
  onSeek?: ((instant: Instant) => void) | undefined
  /** Marks in the layout's units, which lie below and above the diagram. */
  ground?: ReactNode
  children?: ReactNode
}

const VERDICTS: Record<Verdict, string> = { fine: 'var(--ok)', allowed: 'var(--warn)', broken: 'var(--bad)' }

const colourOf = (verdict: Verdict | null, plain: string): string => (verdict === null ? plain : VERDICTS[verdict])

/** The picture of a cause. The list of steps beside it speaks for it. */
export function CauseDrawing({ layout, scale, until, onSeek, ground, children }: DrawingProps) {
  const { sheet, width, height } = layout
  const { arrows, bars, marks, regions, walls } = sheet.diagram
  const isPast = (instant: Instant | null) => until === undefined || (instant?.seq ?? 0) <= until.seq
  const regionsWith = (part: (kind: CauseRegion['kind'], placed: Layout['regions'][number][number]) => ReactNode) =>
    regions.map(({ kind, verdict, to, label }, i) =>
      (isPast(to) ? layout.regions[i] : [])?.map((placed) => (
        <g key={`${label} ${placed.box.x} ${placed.box.y}`} style={{ color: colourOf(verdict, 'var(--ink)') }}>
          {part(kind, placed)}
        </g>
      )),
    )
  // A ground would leave a hole in a shade, so a region's label has one only where it must.
  const needsGround = (label: Label | null) =>
    sheet.grid.isUpright || (label !== null && walls.some((wall) => crosses(lineOf(sheet, wall), label.box)))
  const barsWith = (part: (index: number) => ReactNode) =>
    bars.map(
      ({ lane, from, kind, hue }, i) =>
        isPast(from) && (
          <g
            key={`${lane} ${from?.seq} ${kind}`}
            className="cause-bar"
            data-kind={kind}
            style={{ color: hueColor(hue) }}
          >
            {part(i)}
          </g>
        ),
    )
  return (
    <svg
      className="drawing cause-drawing"
      viewBox={`0 0 ${width} ${height}`}
      width={width * scale}
      height={height * scale}
      aria-hidden="true"
    >
      {ground}
      <Lanes layout={layout} />
      {regionsWith((kind, { box }) => kind === 'shade' && <rect className="cause-shade" {...box} rx={5} />)}
      {walls.map(
        (wall, i) =>
          isPast(wall.from) && <Wall key={`${wall.after} ${wall.from?.seq}`} {...{ wall, layout }} index={i} />,
      )}
      {barsWith((i) => (
        <rect {...layout.bars[i]?.box} rx={7} />
      ))}
      <Breaks layout={layout} />
      {regionsWith((kind, { box }) => kind === 'outline' && <rect className="cause-outline" {...box} rx={14} />)}
      {regionsWith((_, { label }) => (
        <Words label={label} hasGround={needsGround(label)} />
      ))}
      {barsWith((i) => (
        <Words label={layout.bars[i]?.label} hasGround />
      ))}
      {arrows.map(
        (arrow, i) =>
          isPast(arrow.fate === 'arrived' ? arrow.ended : arrow.sent) && (
            <Arrow key={`${arrow.id} ${arrow.label}`} arrow={arrow} {...layout.arrows[i]} />
          ),
      )}
      {marks.map(
        (mark, i) =>
          isPast(mark.when) && <Mark key={`${mark.lane} ${mark.when.seq}`} {...{ mark, layout, onSeek }} index={i} />,
      )}
      <Notes layout={layout} />
      {children}
    </svg>
  )
}

const Lanes = ({ layout: { sheet, breaks } }: { layout: Layout }) => (
  <>
    {sheet.diagram.lanes.map((lane, i) => (
      <Lane key={lane.name} {...{ sheet, lane }} index={i} />
    ))}
    {breaks.flatMap(({ signs }) =>
      signs.map((box) => <rect key={`${box.x} ${box.y}`} className="cause-ground" {...box} />),
    )}
  </>
)

function Notes({ layout }: { layout: Layout }) {
  const { conditions, sheet } = layout
  return (
    <>
      {conditions && (
        <g className="cause-conditions">
          <rect {...conditions.box} rx={11} />
          <Words label={conditions} />
        </g>
      )}
      {!sheet.grid.isUpright && <Times layout={layout} />}
    </>
  )
}

function lineOf(sheet: Sheet, wall: CauseWall): Segment {
  const [from, to] = sheet.ends(wall)
  return [sheet.point(from, sheet.gap(wall.after)), sheet.point(to, sheet.gap(wall.after))]
}

function Wall({ wall, layout, index }: { wall: CauseWall; layout: Layout; index: number }) {
  const { sheet, walls, heals } = layout
  return (
    <g className="cause-wall">
      <path d={pathThrough(lineOf(sheet, wall))} />
      <Words label={walls[index]} hasGround />
      <Words label={heals[index]} hasGround />
    </g>
  )
}

interface MarkProps extends Pick<DrawingProps, 'onSeek'> {
  mark: CauseMark
  layout: Layout
  index: number
}

function Mark({ mark, layout, index, onSeek }: MarkProps) {
  const { when, step, verdict } = mark
  const card = layout.cards[index]
  const { x, y } = layout.sheet.placeOf(mark)
  return (
    <g
      className="cause-mark"
      data-verdict={verdict ?? undefined}
      style={{ color: colourOf(verdict, 'var(--ink)') }}
      onClick={onSeek && (() => onSeek(when))}
    >
      <title>{formatInstant(when.at)}</title>
      {card && <StateCard {...card} leader={layout.sheet.leader(mark, card.box)} />}
      <circle cx={x} cy={y} r={step === null ? HALF / 2 : HALF + 0.5} />
      <text className="cause-number" x={x} y={y + 5}>
        {step}
      </text>
      <Words label={layout.marks[index]} hasGround />
    </g>
  )
}

function Lane({ sheet, lane, index }: { sheet: Sheet; lane: CauseLane; index: number }) {
  const { ids, name, note, hue, isPerson, isCrowned, isDown } = lane
  const { isUpright } = sheet.grid
  const across = sheet.across(index)
  const line = sheet.ends({ from: null, to: null }).map((along) => sheet.point(along, across))
  const { x, y } = sheet.point(isUpright ? 34 : 32, across)
  const robot = (
    <Machine size={38} color={hueColor(hue)} status={isDown ? 'down' : 'up'} {...(isCrowned && { crowned: true })} />
  )
  const text = isUpright
    ? { x, y: y + 39, textAnchor: 'middle' as const }
    : { x: x + 30, y: y + (note === '' ? 6 : -2) }
  // Names must not touch on a phone.
  const size = isUpright ? Math.min(15, (3.4 * sheet.across(0)) / name.length) : FONT.name
  return (
    <g>
      <path className="cause-lane" d={pathThrough(line)} />
      {ids.length > 1 && !isPerson && (
        <g transform={`translate(${x - 8} ${y - 6}) scale(.9)`} opacity={0.45}>
          {robot}
        </g>
      )}
      {isPerson ? (
        <Portrait who={ids[0] ?? name} x={x} y={y} r={20} />
      ) : (
        <g transform={`translate(${x} ${y})`}>{robot}</g>
      )}
      <text className="cause-name" {...text} style={{ fontSize: size }}>
        {name}
      </text>
      <text className="cause-note" {...text} y={text.y + FONT.line}>
        {note}
      </text>
    </g>
  )
}

function Arrow({ arrow, line, label }: { arrow: CauseArrow; line?: Segment; label?: Label | null }) {
  if (line === undefined) return null
  const [a, b] = line
  const { fate, verdict, hue } = arrow
  const isLost = fate === 'lost' || fate === 'cut'
  return (
    <g className="cause-arrow" data-fate={fate} style={{ color: colourOf(verdict, hueColor(hue)) }}>
      <path className="cause-halo" d={pathThrough([behindTip(b, a, 4), behindTip(a, b, 8)])} />
      <path className="cause-shaft" d={pathThrough([a, behindTip(a, b, 7)])} />
      <path className={isLost ? 'cause-cross' : 'cause-head'} d={isLost ? crossPath(b, 5.5) : headPath(a, b, 12, 6)} />
      <Words label={label} hasGround />
    </g>
  )
}

/** Three dots stand on each lane where time is left out. A bar stays whole, because its state lasts. */
function Breaks({ layout: { sheet, breaks, bars } }: { layout: Layout }) {
  const step = sheet.point(5.5, 0)
  const strong = sheet.diagram.bars.flatMap(
    ({ kind }, i) => ((kind === 'leads' || kind === 'stopped') && bars[i]) || [],
  )
  return breaks.map(({ from, to, along, signs }) => (
    <g key={along} className="cause-break">
      <title>{`${formatDuration(to - from)}, not to scale`}</title>
      {signs.map((sign) => {
        const { x, y } = middleOf(sign)
        return (
          <g key={`${x} ${y}`} data-on-strong={strong.some(({ box }) => overlaps(box, sign)) || undefined}>
            {[-1, 0, 1].map((i) => (
              <circle key={i} cx={x + i * step.x} cy={y + i * step.y} r={1.5} />
            ))}
          </g>
        )
      })}
    </g>
  ))
}

/** The least distance between two times on the axis. */
const TIME_WIDTH = 70

function Times({ layout: { sheet, height, ticks } }: { layout: Layout }) {
  const ofSteps = sheet.diagram.steps.map(({ when }) => ({ along: sheet.along(when), text: formatInstant(when.at) }))
  const times = (ticks ?? ofSteps).filter(({ along }) => along > 100)
  const shown = spacedOut(times, ({ along }) => along, TIME_WIDTH)
  return (
    <g className="cause-times">
      <text x={12} y={height - 5}>
        time →
      </text>
      {shown.map(({ along, text }) => (
        <text key={along} x={along} y={height - 5} textAnchor="middle">
          {text}
        </text>
      ))}
    </g>
  )
}
