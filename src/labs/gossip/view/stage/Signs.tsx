import { range, sort } from 'd3'
import { memo, use } from 'react'
import {
  add,
  AskWhy,
  type Box,
  boxAround,
  clamp,
  between,
  Label,
  middleOf,
  overlaps,
  pathThrough,
  type Point,
  routeIn,
  type Size,
  textWidth,
  unit,
  useInputs,
  useMarkedFaults,
  useRemarks,
  useShows,
} from '../../../../ui/index.ts'
import { asksOf } from '../../narration/subjects.ts'
import { FEW } from '../../scripting/topics.ts'
import { NIGHT, TONES } from '../colours.ts'
import { legsOf } from '../inquiry/legs.ts'
import { WAIT_BAR, WaitBar } from '../inquiry/WaitBar.tsx'
import type { PartProps } from '../picture-props.ts'
import { answerSigns } from './Clients.tsx'
import { outlineOf, type Place } from './ground.ts'
import { type GossipLayout, handOf, letterX, letterY } from './layout.ts'
import { remarksOf, sideSigns, type Sign } from './sign-words.ts'
import { boxOfPlace, mailPlace } from '../state/places.ts'

/** The words among the servers. Each takes the first free place, so none covers another, or a server's name. */
export function Signs(props: PartProps) {
  const marked = useMarkedFaults()
  const shows = {
    accuser: useShows('accuser', false),
    beliefs: useShows('beliefs'),
    probes: useShows('probes'),
    steps: useShows('steps', props.guide === 'beats'),
  }
  const remarks = useRemarks(remarksOf(props, shows, marked?.faults))
  const isUrgent = ({ rank, kind }: (typeof remarks)[number]) =>
    kind === 'value' || rank === 'loss' || rank === 'subject'
  const signs = [
    ...remarks.filter(isUrgent),
    ...answerSigns(props, useInputs(), marked?.since),
    ...sideSigns(props),
    ...remarks.filter((one) => !isUrgent(one)),
  ]
  const { layout, hasClients } = props
  const drawings = [...drawingsOf(props), ...probeArrowsOf(props)]
  return <Placed {...{ signs, layout, hasClients }} cutMarks={cutMarksOf(props)} drawings={drawings} />
}

/** The buttons in the middle of single cut links. */
function cutMarksOf({ world, view, layout }: PartProps): Box[] {
  const sideOf = (id: string) => view.sides.find(({ ids }) => ids.includes(id))
  return (layout.isCanvas ? [] : world.cuts)
    .filter(({ from, to }) => sideOf(from) === sideOf(to))
    .flatMap(({ from, to }) => [layout.route(from, to), layout.route(to, from)])
    .flatMap((route) => (route ? boxAround(route(0.5), 15, 15) : []))
}

/** The unread mail and the trays of envelopes. */
function drawingsOf(props: PartProps): Box[] {
  const { view, layout, subject } = props
  if (layout.isCanvas) return []
  return view.servers.flatMap(({ id, unread, news }) => {
    const { x, y, r } = layout.places.get(id) as Place
    const tray = boxAround({ x: x + handOf(x, layout.field) * r * 1.4, y: y - r * 0.4 }, r * 0.45, r * 0.8)
    return [
      ...(unread.length > 0 ? [boxOfPlace(mailPlace(id, layout))] : []),
      ...(news !== null && subject === 'news' ? [tray] : []),
    ]
  })
}

/** The arrows of the probe that free play follows. */
const probeArrowsOf = ({ inquiry, world, view, layout, isCalm }: PartProps): Box[] =>
  (inquiry && !isCalm && layout.clearing && view.sides.length === 0 ? legsOf(inquiry, world, view.lossyLinks) : [])
    .flatMap(({ from, to }) => routeIn(layout, from, to) ?? [])
    .flatMap((route) => range(0, 1, 0.1).map((share) => boxAround(route(share), 1, 1)))

/** Round a wide clearing, values stand beside their servers. Elsewhere they hang below them, or inside if a neighbour is below. */
const hasRoomOutside = ({ clearing, field, places }: GossipLayout): boolean =>
  Boolean(clearing) && field.width > 600 && places.size <= 20

/** A wedge from the nearest part of a sign to its server. */
function tailPath({ x, y, width, height }: Box, server: Place): string {
  const root = { x: clamp(server.x, x + 11, x + width - 11), y: clamp(server.y, y + 10, y + height - 10) }
  const way = unit(server, root)
  const across = { x: -way.y, y: way.x }
  return `${pathThrough([add(root, across, 7), add(server, way, server.r * 1.05 + 1), add(root, across, -7)])}Z`
}

/** A side's value is large, unless that would cut it short. */
const isLarge = ({ kind, words: [value = ''] }: Sign, { field }: GossipLayout): boolean =>
  kind === 'shared' && field.width > 600 && textWidth(value, 22, 700) < 100

const weightOf = (line: number): number => (line === 0 ? 700 : 500)

const LOOKS: Readonly<Record<Sign['tone'], { color: string; fill?: string; hasRim?: boolean }>> = {
  ...TONES,
  suspect: { ...TONES.suspect, hasRim: true },
  right: { ...TONES.right, hasRim: true },
  dead: { color: '#fff', fill: '#05060f', hasRim: true },
  lost: { color: 'var(--gossip-lost)' },
  value: { color: '#2a2140', hasRim: true },
}

type PlateProps = { sign: Sign; box: Box; rx: number; server: Place | undefined }

/** A sign's plate, with a tail to its server. A server's plain tag has a fine rim, and its value has none. */
function SignPlate({ sign: { kind, tone, colour }, box, rx, server }: PlateProps) {
  const { color, fill = colour ? `var(${colour})` : NIGHT, hasRim } = LOOKS[tone]
  const isFine = kind === 'tag' && tone === 'plain'
  const isRimmed = isFine || (hasRim && !(kind === 'tag' && tone === 'value'))
  return (
    <>
      {server && <path d={tailPath(box, server)} fill={tone === 'value' || tone === 'wrong' ? fill : color} />}
      <rect {...box} rx={rx} fill={fill} stroke={isRimmed ? color : 'none'} strokeWidth={isFine ? 1 : 2} />
    </>
  )
}

interface PlacedProps extends Pick<PartProps, 'layout' | 'hasClients'>, Record<'cutMarks' | 'drawings', Box[]> {
  signs: readonly Sign[]
}

const Placed = memo(
  function Placed({ signs, layout, hasClients, cutMarks, drawings }: PlacedProps) {
    const usual = layout.room.narrow ? 13 : layout.places.size <= 8 && layout.field.width > 700 ? 16 : 14
    const taken = [...textsOf(layout, hasClients), ...cutMarks]
    const bodies = bodiesOf(layout)
    const ask = use(AskWhy)
    return (
      <g pointerEvents="none" data-stage-part="beliefs">
        {signs.map((sign) => {
          const size = isLarge(sign, layout) ? 22 : usual
          const hangs = sign.kind === 'value' && !hasRoomOutside(layout)
          const own = typeof sign.at === 'string' && sign.kind !== 'value' ? layout.places.get(sign.at) : undefined
          const avoided = [...taken, ...(hangs ? bodiesOf(layout, sign.id) : bodies), ...(own ? [outlineOf(own)] : [])]
          // Words cover a drawing or a cut's line only if they have no other place. A banner on the line would belong to neither side.
          // On a narrow stage, a bar's sign covers arrows only with its shortest words.
          const covering = sign.waits && layout.room.narrow ? { ...sign, words: sign.words.slice(-1) } : sign
          const found =
            placeOf(sign, size, layout, [...avoided, ...drawings, ...(hangs ? [] : linesOf(layout))]) ??
            (['banner', 'shared'].includes(sign.kind) ? undefined : placeOf(covering, size, layout, avoided))
          if (found === undefined) return null
          taken.push(found.box)
          const { kind, id, tone } = sign
          const { x } = middleOf(found.box)
          const top = found.box.y
          // A hanging value may lie on a button. The server's menu has the same question for the keyboard.
          const why = ask && kind === 'value' && !hangs ? () => ask(asksOf('news', undefined, id)) : undefined
          return (
            <g
              key={kind + id + sign.words.at(-1)}
              className={why ? 'gossip-tag gossip-asks' : 'gossip-tag'}
              onClick={why}
              {...{ [`data-${kind}`]: id }}
              data-tone={tone}
              color={LOOKS[tone].color}
            >
              <SignPlate sign={sign} box={found.box} rx={size * 0.72} server={own} />
              {found.lines.map((text, i) => (
                <Label key={text} {...{ text, x, size }} y={top + size * (0.775 + 1.25 * i)} weight={weightOf(i)} />
              ))}
              {sign.waits && <WaitBar waits={sign.waits} sign={found.box} isBright={tone === 'wrong'} />}
            </g>
          )
        })}
      </g>
    )
  },
  ({ layout, ...before }, { layout: next, ...now }) =>
    layout === next && JSON.stringify(before) === JSON.stringify(now),
)

/** In a crowd, a sign may cover anything of another server but its name. A hanging value may touch its `owner`, and buttons. */
const bodiesOf = (layout: GossipLayout, owner?: string): Box[] =>
  (layout.clearing ? [...layout.places] : []).flatMap(([id, place]) =>
    id === owner
      ? []
      : owner || !layout.isGroup
        ? [outlineOf(place)]
        : [outlineOf(place), boxAround(add(place, layout.powerAt(id)), 8, 9)],
  )

const linesOf = ({ cutLines }: GossipLayout): Box[] =>
  cutLines.flatMap(([a, b]) => range(0, 1, 0.08).map((share) => boxAround(between(a, b, share), 1, 1)))

function textsOf(layout: GossipLayout, hasClients: boolean): Box[] {
  const { places, clients, gaps, isCanvas, hasLetters } = layout
  const servers = (isCanvas ? [] : [...places]).flatMap(([id, { x, y, r }]) => [
    ...(layout.isGroup ? [boxAround({ x, y: y + r * 0.4 }, 13, 6)] : []),
    ...(hasLetters ? [boxAround({ x: x + letterX(layout, id), y: y + letterY(r) }, 7, 6)] : []),
  ])
  return [
    ...servers,
    ...gaps.map(({ at }) => boxAround(at, layout.cutLines.length > 0 || hasLetters ? 28 : 10, 12)),
    ...(hasClients ? clients.flatMap(({ box, bubble }) => (bubble ? [box, bubble] : [box])) : []),
  ]
}

function placeOf({ at, words, kind, waits }: Sign, size: number, layout: GossipLayout, taken: readonly Box[]) {
  const { field, places } = layout
  const place = typeof at === 'string' ? places.get(at) : undefined
  for (const lines of words.map((text) => text.split('\n'))) {
    // All digits count alike, so that a countdown keeps its place.
    const widths = lines.map((line, i) => textWidth(line.replaceAll(/\d/g, '0'), size, weightOf(i)))
    const width = size + Math.max(...widths)
    const height = size * (0.3 + 1.25 * lines.length) + (waits ? WAIT_BAR : 0)
    const points = place ? placesBy(place, kind, { width, height }, layout) : (at as readonly Point[])
    const box = points
      .map(({ x, y }) => ({
        x: clamp(x - width / 2, 4, field.width - width - 2),
        y: clamp(y - height / 2, field.y, field.y + field.height - height),
        width,
        height,
      }))
      .find((one) => !taken.some((other) => overlaps(one, other)))
    if (box) return { box, lines }
  }
  return undefined
}

function placesBy(place: Place, kind: Sign['kind'], size: Size, layout: GossipLayout): Point[] {
  const { field, places, clearing, room } = layout
  const outwards = clearing ? unit(middleOf(field), place) : { x: 0, y: 1 }
  if (kind === 'tag') {
    const isTight = clearing !== null && (places.size > FEW || room.narrow)
    // It prefers the side, because above a robot it would sit on the aerial.
    const beside = around({ ...place, r: place.r + 6 }, { ...outwards, x: 3 * outwards.x }, size)
    return [...(isTight ? inLine(place, outwards, size) : []), ...beside]
  }
  if (kind !== 'value' || hasRoomOutside(layout)) return around(place, outwards, size)
  const x = place.x - Math.sign(outwards.x) * (place.r + 2 + size.width / 2)
  const inside = (clearing ? [0, 0.5, 1] : []).map((rise) => ({
    x,
    y: place.y - Math.sign(outwards.y) * rise * place.r,
  }))
  return [{ x: place.x, y: place.y + place.r * 0.8 + 2 + size.height / 2 }, ...inside]
}

/** Straight outside or inside a clearing, where a sign's tail crosses no neighbour. */
function inLine(place: Place, outwards: Point, { width, height }: Size): Point[] {
  const reach = Math.min((width / 2 + place.r) / Math.abs(outwards.x), (height / 2 + place.r) / Math.abs(outwards.y))
  return [1, -1].flatMap((side) => [12, 22, 34, 48].map((gap) => add(place, outwards, side * (reach + gap))))
}

/** The places beside a server: those straight beside it first, and among them the outer ones. */
function around(place: Place, outwards: Point, { width, height }: Size): Point[] {
  const dx = Math.max(place.r * 1.3 + 8, place.r + 17) + width / 2
  const dy = place.r + 3 + height / 2
  const up = -dy - Math.max(8, place.r * 0.25)
  const down = dy
  const straight = [
    { x: dx, y: 4 },
    { x: -dx, y: 4 },
    { x: 0, y: up },
    { x: 0, y: down },
  ]
  const slanted = [0.4, -0.4, 0.8, -0.8].flatMap((share) => [up, down].map((y) => ({ x: share * dx, y })))
  const further = [...straight, ...slanted].map(({ x, y }) => ({ x: x * 1.2, y: y * 1.4 }))
  const pastTray = [1, -1].map((hand) => ({ x: hand * (place.r * 1.9 + 4 + width / 2), y: 4 }))
  return [straight, pastTray, slanted, further]
    .flatMap((offsets) => sort(offsets, ({ x, y }) => -(x * outwards.x + y * (outwards.y + 0.2)) / Math.hypot(x, y)))
    .map((offset) => add(place, offset))
}
