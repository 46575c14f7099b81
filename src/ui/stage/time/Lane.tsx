import { pointedPath } from '../../../base/space-time/bars.ts'
import { type Box, overlaps } from '../geometry.ts'
import { Mark } from '../Mark.tsx'
import { inset, middleOf } from '../scene/layout.ts'
import { Label } from '../text/Label.tsx'
import { Tag } from '../text/Tag.tsx'
import type { LaidLane } from './layout.ts'
import type { Written } from './writer.ts'

/** A box without width or without height, as path data. */
export const lineOf = ({ x, y, width, height }: Box): string => `M${x} ${y}l${width} ${height}`

/** A lane's line, with a gap for each text on it. */
function lineAround(line: Box, texts: readonly Written[]): string {
  const [along, length] = line.width > 0 ? (['x', 'width'] as const) : (['y', 'height'] as const)
  const gaps = texts
    .flatMap(({ box }) => (overlaps(box, line) ? inset(box, -3) : []))
    .toSorted((a, b) => a[along] - b[along])
  const starts = [line[along], ...gaps.map((gap) => gap[along] + gap[length])]
  const pieces = starts.map((from, i) => {
    const to = gaps[i]?.[along] ?? line[along] + line[length]
    return to > from ? lineOf({ ...line, [along]: from, [length]: to - from }) : ''
  })
  return pieces.join('')
}

export function Texts({ texts }: { texts: readonly Written[] }) {
  return [...texts.entries()].map(([i, { text, box, size, weight = 640, color, isTag, isInside, data = {} }]) =>
    isTag ? (
      <Tag key={i} {...middleOf(box)} {...{ text, size }} color={color ?? 'var(--dim)'} ink="var(--ink)" hollow />
    ) : (
      <Label
        key={i}
        {...middleOf(box)}
        {...{ text, size, weight, color, data }}
        lines={2}
        className={isInside ? undefined : 'time-halo'}
      />
    ),
  )
}

export function Lane(props: LaidLane & { isDown: boolean; hasArrows: boolean }) {
  const { lane, track, figure, divider, texts, spans, marks, isDown, hasArrows } = props
  const hasTimers = spans.some(({ span }) => span.climbs)
  const line = isDown ? inset(track, track.width / 2, 0) : inset(track, 0, track.height / 2)
  const { id, label, onPress } = lane
  const drawn = (
    <>
      {onPress && <rect className="time-hit" {...props.whole} rx={10} />}
      {divider && <path className="time-divider" d={lineOf(divider)} />}
      {hasTimers && <path className="time-limit" d={lineOf({ ...track, y: spans[0]?.box.y ?? 0, height: 0 })} />}
      {!hasTimers && (hasArrows || lane.spans === undefined) && (
        <path
          className="time-line"
          data-strong={hasArrows || undefined}
          data-down={lane.isDown || undefined}
          d={lineAround(
            line,
            [...spans, ...marks].flatMap((one) => one.texts),
          )}
        />
      )}
      {figure && <g transform={`translate(${figure.x} ${figure.y})`}>{lane.figure?.(figure.size)}</g>}
      <Texts texts={texts} />
      <g {...(label && !onPress && { role: 'img', 'aria-label': label })}>
        {[...spans.entries()].map(([i, one]) => (
          <g key={i} className="time-span" data-look={one.span.look ?? 'solid'} {...one.span.data}>
            <Bar {...one} />
            <Texts texts={one.texts} />
          </g>
        ))}
        {[...marks.entries()].map(([i, one]) => (
          <g key={i} {...one.mark.data}>
            <Sign {...one} />
            <Texts texts={one.texts} />
          </g>
        ))}
      </g>
    </>
  )
  return (
    <g {...lane.data}>
      {onPress ? (
        <Mark {...{ id, onPress }} label={label ?? id}>
          {drawn}
        </Mark>
      ) : (
        drawn
      )}
    </g>
  )
}

function Bar({ span: { color = 'var(--accent)', look, to, climbs }, box }: LaidLane['spans'][number]) {
  const { x, y, width, height } = box
  const tip = Math.min(width, height / 2)
  const d = climbs
    ? `M${x} ${y + height}v${-height * climbs[0]}l${width} ${height * (climbs[0] - climbs[1])}V${y + height}z`
    : look === 'bracket'
      ? `M${x + 1} ${y}v${height}h${width - 2}V${y}`
      : to === Infinity && pointedPath({ ...box, width: width - tip }, tip)
  return d ? (
    <path className="time-bar" d={d} style={{ color }} />
  ) : (
    <rect className="time-bar" {...box} rx={Math.min(5, width / 2)} style={{ color }} />
  )
}

const VERDICTS = {
  passed: { color: 'var(--ok)', d: 'M-5 0l4 4 6-8' },
  failed: { color: 'var(--bad)', d: 'M-4-4l8 8m0-8l-8 8' },
}

function Sign({ mark: { shape = 'dot', color }, box }: LaidLane['marks'][number]) {
  const fill = color ?? 'var(--ink)'
  if (shape === 'dot' || shape === 'tick') return <rect {...box} rx={box.width / 2} fill={fill} />
  const { x, y } = middleOf(box)
  const transform = `translate(${x} ${y}) scale(${box.width / 24})`
  if (typeof shape === 'object') return <path transform={transform} d={shape.path} fill={fill} />
  return (
    <g className="time-verdict" transform={transform} style={{ color: color ?? VERDICTS[shape].color }}>
      <circle r={12} />
      <path d={VERDICTS[shape].d} />
    </g>
  )
}
