import { castOf } from '../../../../base/cast.ts'
import { pathThrough } from '../../../../base/space-time/plane.ts'
import { behindTip, crossPath, headPath } from '../../../../base/space-time/arrows.ts'
import type { Cut, CutHistory, CutMessage, OwnCut } from '../../../../features/cuts/cut-model.ts'
import { type Crossing, crossingOf } from '../../../../features/cuts/judge.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { Arrow as PlainArrow } from '../../../../ui/stage/figures/Arrow.tsx'
import { Camera } from '../../../../ui/stage/figures/Camera.tsx'
import { between, type Point } from '../../../../ui/stage/geometry.ts'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import { type Columns, ownCutAt } from './cut-layout.ts'
import { isShown, labelRoom, type Sheet } from './cut-sheet.ts'

interface CutEventsProps {
  sheet: Sheet
  history: CutHistory
  columns: Columns
  cut: Cut
  /** Where the handles are, along their lanes. */
  places: readonly number[]
  isAsked: boolean
}

interface Arrow {
  key: number
  message: CutMessage
  crossing: Crossing
  from: Point
  to: Point
}

const DOT = 8
const textSize = ({ pitch, lanePitch, isUpright }: Sheet): number =>
  !isUpright && pitch > 80 && lanePitch > 76 ? 16 : 14

/** The lanes, with a dot for each event and an arrow for each message. Those that cross the cut stand out. */
export function CutEvents(props: CutEventsProps) {
  const { sheet, history, cut, places } = props
  const { start, end, across, point } = sheet
  const arrows = arrowsOf(props)
  const dots = dotsOf(props)
  const room = labelRoom(sheet)
  const size = textSize(sheet)
  for (const { at } of dots) room([at], 2 * DOT, 2 * DOT)
  for (const [lane, along] of places.entries()) room([point(along, across(lane))], 18, 18)
  // Among many arrows or whole vectors, only the messages that cross the cut are labelled.
  const isCrowd = arrows.length > MOST_PILLS
  const labelled = isCrowd || dots.some(({ values }) => values.length > 1) ? CROSSING : LAYERS.toReversed()
  const placePills = () => pillsOf(arrows, labelled, size, room, bendsOf(sheet, places))
  const early = isCrowd ? placePills() : null
  const labels = labelsOf(dots, sheet, room)
  const pills = early ?? placePills()
  const markers = markersOf(ownCutAt(history, cut), dots, size, room)
  const colorOf = (lane: number) => hueColor(castOf(history.lanes[lane]?.id ?? '').hue)
  return (
    <>
      {history.lanes.map(({ id }, lane) => (
        <path
          key={id}
          className="frontier-lane"
          style={{ color: colorOf(lane) }}
          d={pathThrough([point(start, across(lane)), point(end, across(lane))])}
        />
      ))}
      {arrows.map((arrow) => (
        <MessageArrow {...arrow} key={arrow.key} />
      ))}
      {markers.map((marker) => (
        <Marker key={marker.lane} {...marker} />
      ))}
      {dots.map(({ order, at, lane, number }) => (
        <circle
          key={order}
          className="frontier-dot"
          cx={at.x}
          cy={at.y}
          r={DOT}
          style={{ color: colorOf(lane) }}
          data-before={number <= (cut[lane] ?? 0)}
        />
      ))}
      {dots.map(
        ({ order, at, isRecording }) =>
          isRecording && <Camera key={order} {...at} size={Math.min(0.9, sheet.pitch / 60)} />,
      )}
      {labels.map(({ key, isName, text, at }) => (
        <Label key={key} className="halo" text={text} {...at} size={size} weight={isName ? 640 : 400} />
      ))}
      {pills.map(({ key, crossing, text, at, width }) => (
        <g key={key} className="frontier-pill" data-crossing={crossing}>
          <rect x={at.x - width / 2} y={at.y - size / 2 - 4} width={width} height={size + 8} rx={11} />
          <Label text={text} {...at} size={size} weight={640} />
        </g>
      ))}
    </>
  )
}

function dotsOf({ sheet, history, columns }: CutEventsProps) {
  return history.lanes.flatMap(({ events, earlier }, lane) =>
    events.flatMap((event, i) => {
      const column = columns[lane]?.[i] ?? -1
      const at = sheet.point(sheet.along(column), sheet.across(lane))
      if (!isShown(sheet, column)) return []
      const number = earlier + i + 1
      const peer =
        history.messages.find(({ to, received }) => to === lane && received === number)?.from ??
        history.messages.find(({ from, sent }) => from === lane && sent === number)?.to
      const isRecording = history.cuts.some(({ cut }) => cut[lane] === number)
      return [{ ...event, at, lane, number, isRecording, side: peer !== undefined && peer < lane ? 1 : -1 }]
    }),
  )
}

/** While the line is on a snapshot: the marker that made each process record. */
function markersOf(
  own: OwnCut | undefined,
  dots: ReturnType<typeof dotsOf>,
  size: number,
  room: ReturnType<typeof labelRoom>,
) {
  const recording = (lane: number) => dots.find((dot) => dot.lane === lane && dot.number === own?.cut[lane])?.at
  return (own?.markers ?? []).flatMap((sender, lane) => {
    const from = recording(sender)
    const to = recording(lane)
    if (from === undefined || to === undefined) return []
    const at = room(
      [0.75, ...PILL_PLACES]
        .map((t) => between(from, to, t))
        .map(({ x, y }) => ({ x: x - 2.6 * size, y: y + size / 2 })),
      textWidth('marker', size, 640) + 6,
      size + 4,
    )
    return { lane, from, to, at, size }
  })
}

function Marker({ from, to, at, size }: ReturnType<typeof markersOf>[number]) {
  const color = hueColor(7)
  return (
    <g data-marker>
      <PlainArrow {...{ from, to, color }} gap={20} width={3} dashed />
      {at && <Label className="halo" text="marker" {...at} {...{ size, color }} weight={640} />}
    </g>
  )
}

/** An event's state on the side of the lane that has no arrow, and its name on the other. */
function labelsOf(dots: ReturnType<typeof dotsOf>, sheet: Sheet, room: ReturnType<typeof labelRoom>) {
  const { isUpright, pitch, lanePitch } = sheet
  const size = textSize(sheet)
  const isRoomy = (isUpright ? lanePitch / 2 - DOT : pitch) > textWidth(`[${dots.at(-1)?.values.join(',')}]`, size) + 8
  return [false, true].flatMap((isName) =>
    dots.flatMap(({ order, at: { x, y }, name, values, side: free }) => {
      const text = isName ? name : values.length > 1 && isRoomy ? `[${values.join(',')}]` : values.join(',')
      const width = textWidth(text, size, isName ? 640 : 400) + (isUpright ? 4 : 10)
      const sides = isName ? [-free, free] : [free, -free]
      const places = isUpright
        ? sides.map((side) => ({ x: x + side * (width / 2 + DOT + 3), y }))
        : [size + 9, 2 * size + 13].flatMap((away) =>
            away < lanePitch / 2 ? sides.map((side) => ({ x, y: y + side * away })) : [],
          )
      const at = text === '' ? undefined : room(places, width, size + 3)
      return at === undefined ? [] : [{ key: `${order} ${isName}`, isName, text, at }]
    }),
  )
}

const LAYERS: readonly Arrow['crossing'][] = ['after', 'before', 'lost', 'in flight', 'orphan']

function arrowsOf({ sheet, history: { lanes, messages }, columns, cut, isAsked }: CutEventsProps): Arrow[] {
  const { first, shown, along, across, point } = sheet
  const columnOf = (lane: number, number: number) => columns[lane]?.[number - (lanes[lane]?.earlier ?? 0) - 1] ?? -2
  const arrows = messages.flatMap((message, key): Arrow[] => {
    const sent = columnOf(message.from, message.sent)
    const isOpen = message.received === null
    // A lost message ends soon, and one that is still on its way runs to the end of the diagram.
    const last = message.isLost ? sent + 0.6 : Math.max(sent + 0.8, ...columns.map((own) => (own.at(-1) ?? 0) + 0.8))
    const ended = message.received === null ? last : columnOf(message.to, message.received)
    if (ended < first - 1 || sent > first + shown) return []
    const lane = message.from + (message.to - message.from) * (isOpen ? 0.62 : 1)
    const crossing = isAsked ? 'before' : crossingOf(message, cut)
    const from = point(along(sent), across(message.from))
    const to = point(along(ended), across(lane))
    return [{ key, message, crossing, from, to }]
  })
  return arrows.toSorted((a, b) => LAYERS.indexOf(a.crossing) - LAYERS.indexOf(b.crossing))
}

function MessageArrow({ message, crossing, from, to }: Arrow) {
  const tip = behindTip(from, to, message.received === null ? 0 : DOT + 2)
  return (
    <g className="frontier-arrow" data-crossing={crossing}>
      <path className="frontier-shaft" d={pathThrough([from, behindTip(from, tip, 6)])} />
      {message.isLost ? (
        <path d={crossPath(tip, 5)} />
      ) : (
        <path className="frontier-head" d={`${headPath(from, behindTip(from, tip, 1), 10, 4.5)}z`} />
      )}
    </g>
  )
}

const PILL_PLACES = [0.3, 0.7, 0.4, 0.6, 0.5, 0.2, 0.8, 0.12, 0.88]

/** More labels of one kind would hide the arrows. */
const MOST_PILLS = 4

const CROSSING: readonly Crossing[] = ['orphan', 'in flight']

/** Points along the cut, where it passes from one lane to the next. */
const bendsOf = ({ point, across }: Sheet, places: readonly number[]): Point[] =>
  places.slice(1).flatMap((to, lane) => {
    const a = point(places[lane] ?? to, across(lane + 0.44))
    const b = point(to, across(lane + 0.56))
    return Array.from({ length: 21 }, (_, i) => between(a, b, i / 20))
  })

/** Labels for these kinds of arrow, each in the longest wording that has room, and if possible clear of the cut. */
function pillsOf(
  arrows: readonly Arrow[],
  kinds: readonly Crossing[],
  size: number,
  room: ReturnType<typeof labelRoom>,
  bends: readonly Point[],
) {
  return kinds.flatMap((crossing) =>
    arrows
      .filter((arrow) => arrow.crossing === crossing && crossing !== 'lost')
      .slice(0, MOST_PILLS)
      .flatMap(({ key, message: { label }, from, to }, i) => {
        const isCrossing = CROSSING.includes(crossing)
        const places = PILL_PLACES.map((t) => between(from, to, t))
        const wordings =
          crossing === 'orphan' ? [`✕ ${label}: not sent yet`, `✕ ${label}`, '✕'] : [`${label} in flight`, label]
        // Only the first of each kind explains itself.
        for (const text of wordings.slice(isCrossing && i === 0 ? 0 : 1)) {
          const width = textWidth(text, size) + 16
          // Beside its arrow, it leaves the crossing in sight.
          const beside = isCrossing ? places.map(({ x, y }) => ({ x: x + width / 2 + 20, y })) : []
          const all = [...beside, ...places]
          const isClear = ({ x, y }: Point) =>
            bends.every((bend) => Math.abs(bend.x - x) > width / 2 + 6 || Math.abs(bend.y - y) > size + 4)
          const at = room([...all.filter(isClear), ...all], width, size + 9)
          if (at !== undefined) return [{ key, crossing, text, at, width }]
        }
        return []
      }),
  )
}
