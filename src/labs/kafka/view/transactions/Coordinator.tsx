import type { Status } from '../../../../kit/index.ts'
import {
  Bubble,
  Cloud,
  type Face,
  Label,
  Machine,
  Mark,
  memoByValue,
  type Point,
  Server,
  Stroke,
  textWidth,
  useScene,
} from '../../../../ui/index.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { nameOf } from '../../view-model/names.ts'
import { describe } from '../describe.ts'
import type { BoardLine } from '../parts/board-lines.ts'
import { Board } from '../parts/Board.tsx'
import type { Shown } from '../parts/Clients.tsx'
import type { RackPlace } from '../parts/rack-layout.ts'
import { Timeout } from '../parts/Timeout.tsx'
import { isShop } from '../../view-model/boots.ts'
import { decisionsIn } from '../../view-model/decisions.ts'
import { Side } from '../parts/Side.tsx'

/** The coordinator behind its desk, with the newest entry of its log. */
export function Coordinator({ view, world, layout, log, place }: Shown & { log: PartitionView; place: RackPlace }) {
  const copy = shownCopy(log)
  const id = log.leader ?? copy?.broker ?? ''
  const status = log.leader === null ? 'down' : (copy?.status ?? 'up')
  const entry = copy?.cells.at(-1)?.value ?? ''
  const isListed = layout.spots.has(id)
  // Boots that are sent without a transaction need no coordinator.
  if (!isListed && entry === '' && isShop(view) && status === 'up') return <Window place={place} />
  const { x, y, size } = place.keeper
  const text =
    place.box.width < 130
      ? (/Commit|Abort/.exec(entry)?.[0] ?? (entry.startsWith('Ongoing') ? 'Open' : ''))
      : speechOf(view, entry)
  const isRoomy = layout.unit >= 0.7 && place.box.width > 180
  // A low room has space for the log or the bubble.
  const hasLog = isRoomy || (place.box.width >= 130 && y - size * 0.8 - place.sign.y > 120)
  const sign = place.box.width < 100 ? 'txns' : 'Coordinator'
  const host = isListed && size > 70 ? (log.leader === null ? 'offline' : `on ${nameOf(id)}`) : ''
  const top = y + size * 0.04
  const bubble = { to: { x, y: y - size * 0.8 }, size: Math.max(14, 18 * layout.unit), maxWidth: place.box.width }
  const clock = { x: x + size * 0.62 + 24, y: y - size * 0.56, text: layout.narrow ? undefined : 'timeout' }
  const face = entry.endsWith('Commit') ? 'happy' : entry.endsWith('Abort') ? 'calling' : 'calm'
  return (
    <>
      <Keeper {...{ id, status, face, place, isListed }} label={describe(view, world, id)} />
      <Desk {...{ x, size, sign, host }} y={top} height={layout.ground - top} />
      {hasLog && (isListed || entry !== '') && (
        <Decisions place={place} lines={linesOf(view, isListed && isUndecided(log))} />
      )}
      {status === 'up' && text !== '' && (isRoomy || !hasLog) && <Bubble {...bubble} text={text} hue={7} />}
      <Timeout view={view} timer="abort" of={id} {...clock} />
      <Side world={world} of={id} x={x - size * 0.56} y={y - size * 0.4} />
    </>
  )
}

/** The newest entry is a decision that the log has not committed. */
function isUndecided(log: PartitionView): boolean {
  const { value = '', offset = 0 } = shownCopy(log)?.cells.at(-1) ?? {}
  return value.startsWith('Prepare') && offset >= log.highWatermark
}

const linesOf = (view: KafkaView, isUnsure: boolean): BoardLine[] =>
  decisionsIn(view).map((word, i, all) => ({
    key: `${i} ${word}`,
    word: isUnsure && i === all.length - 1 ? `${word}?` : word,
    state: 'read',
  }))

interface KeeperProps {
  id: string
  status: Status
  label: string
  face: Face
  place: RackPlace
  /** Its broker is drawn elsewhere too. */
  isListed: boolean
}

function Keeper({ id, status, label, face, place, isListed }: KeeperProps) {
  const { open } = useScene()
  const { x, y, size } = place.keeper
  const spot = { x, y: y - size / 4, width: size, height: size / 2 }
  const figure = <Machine y={size / 4} {...{ size, face, status }} color="var(--violet)" />
  const openMenu = (element: Element) => {
    const { right, top } = element.getBoundingClientRect()
    open(id, { x: right, y: top })
  }
  return isListed ? (
    <Mark id={id} label={`Coordinator: ${label}`} at={spot} onPress={openMenu}>
      {figure}
    </Mark>
  ) : (
    <Server {...{ id, status, label, spot }}>{figure}</Server>
  )
}

const Decisions = memoByValue(function Decisions({ place, lines }: { place: RackPlace; lines: readonly BoardLine[] }) {
  const { x, size } = place.keeper
  const width = Math.max(130, size * 1.88)
  const box = { x: x - width / 2, y: place.sign.y, width, height: Math.max(112, size * 1.02) }
  return <Board box={box} surface="slate" heading="Coordinator’s log" lines={lines} />
})

/** With boots, a commit is left to the producer's and the consumer's bubbles. */
function speechOf(view: KafkaView, entry: string): string {
  const isSilent = view.producers.every(({ status }) => status !== 'up')
  if (entry.startsWith('Ongoing')) return isSilent ? 'Anybody there…?' : 'It is still pending.'
  if (entry.endsWith('Abort')) return isSilent ? 'Timeout. I abort!' : isShop(view) ? '' : 'Aborted.'
  return entry.endsWith('Commit') && !isShop(view) ? 'Committed.' : ''
}

/** In the place of the coordinator's log. */
const Window = ({ place: { keeper, sign } }: { place: RackPlace }) => (
  <g transform={`translate(${keeper.x} ${sign.y + sign.height}) scale(${keeper.size / 124})`} aria-hidden="true">
    <rect x={-80} width={160} height={190} fill="var(--scene-sky)" />
    <Cloud x={-12} y={70} size={0.8} />
    <path d="M-80 190v-30q40-30 85-10t75-6v46z" fill="var(--scene-leaf)" opacity={0.55} />
    <Stroke d="M-80 0h160v190h-160zM0 0v190M-80 95h160M-88 193h176" color="var(--kafka-window-frame)" width={7} />
  </g>
)

/** A counter. The point is the middle of its top. */
const Desk = memoByValue(function Desk(props: Point & { size: number; height: number; sign: string; host: string }) {
  const { x, y, size, height, sign, host } = props
  const half = size * 0.68
  const font = Math.max(14, size * 0.15)
  const lift = host === '' ? 0 : 8
  const wide = textWidth(sign, font) + font * 0.8
  return (
    <g transform={`translate(${x} ${y})`} pointerEvents="none">
      <ellipse className="kafka-shade" cy={height} rx={half * 1.15} ry={6} />
      <rect className="kafka-wood" x={-half} width={2 * half} height={height} rx={3} />
      <rect className="kafka-shade" x={8 - half} y={height * 0.26} width={2 * half - 16} height={height * 0.6} rx={5} />
      <rect className="kafka-wood-shade" x={-half - 6} width={2 * half + 12} height={size * 0.1} rx={4} />
      <g className="kafka-sign">
        <rect x={-wide / 2} y={height * 0.56 - font - lift / 2} width={wide} height={font * 2 + lift * 1.5} rx={6} />
        <Label text={sign} y={height * 0.56 - lift} size={font} weight={700} />
        <Label text={host} y={height * 0.56 + font * 0.35 + 5} size={14} />
      </g>
    </g>
  )
})
