import { type Flying, type ProcessId, timerOf, type WorldView } from '../../../../kit/index.ts'
import {
  Countdown,
  type Face,
  Indoors,
  Label,
  type LabProps,
  type Look,
  Plate,
  type Point,
  type Room,
  Scene,
  Stroke,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import type { ElectionConfig } from '../../protocol/config.ts'
import { idOf } from '../../protocol/ids.ts'
import { LOCK_NAMES } from '../../view-model/controls.ts'
import type { ElectionView, ServerView } from '../../view-model/view-types.ts'
import { Counter } from '../Counter.tsx'
import { describe } from '../describe.ts'
import { least } from '../layout.ts'
import { DISC, Disc, Robot, Tag, type TagLook } from '../marks.tsx'
import { chip, type ChipLook, colorOf, GOLD, isHollow } from '../paint.ts'
import { Door } from './Door.tsx'
import { Paths } from './Paths.tsx'
import { type LockLayout, lockLayout } from './layout.ts'

const TOKEN = { color: GOLD, ink: '#1d2536' }

function message({ type, from, to, payload }: Flying, { step }: LockLayout): Look {
  if (type === 'Token') return { text: 'token', ...TOKEN }
  const name = type.toLowerCase()
  const text = payload && step > 200 ? `${name}, ${payload}` : (payload ?? name)
  return { text, color: colorOf(type === 'Grant' ? to : from), hollow: isHollow(type) }
}

function titleOf({ algorithm, mistakes, skipLock }: ElectionConfig) {
  const { noTieBreak, ignoreTimestamps, forgetDeferred, newToken } = mistakes
  const isChanged =
    algorithm === 'token' ? newToken : algorithm !== 'central' && (noTieBreak || ignoreTimestamps || forgetDeferred)
  const hasNoLock = algorithm === 'central' && skipLock
  return { hasNoLock, name: hasNoLock ? 'No lock' : `${LOCK_NAMES[algorithm]}${isChanged ? ', altered' : ''}` }
}

export function LockStage(props: LabProps<ElectionView>) {
  const { view } = props
  const { servers, ring } = view
  const { name, hasNoLock } = titleOf(props.world.config as ElectionConfig)
  const manager = hasNoLock ? null : view.manager
  const ids = [...(manager ? [manager.id] : []), ...ring]
  const inside = servers.flatMap(({ id, lock }) => (lock.phase === 'inside' ? id : []))
  const hasCounter = useShows('counter')
  const isFree = useIsFreePlay()
  const isRing = view.algorithm === 'token'
  const layout = useLayout(lockLayout, ids, inside, { hasCounter, isRing, isFree })
  const under = (laid: LockLayout, room: Room) => (
    <>
      <Indoors {...room} floor={laid.door.y + laid.door.height - 6} panels={laid.size * 0.6} wall="wall-cool" />
      <Door {...laid.door} inside={Math.max(view.holders.length, Number(inside.length > 0))} />
      {laid.title && (
        <Label text={name.replace('–', laid.isBeside ? '–' : '– ')} {...laid.title} anchor="start" weight={700} />
      )}
      <Paths layout={laid} cuts={props.world.cuts} {...{ view, hasNoLock }} />
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, under, message, least }}
      label="The servers and the critical section"
      className="election-marks-losses"
      island="none"
    >
      {(laid) => (
        <>
          {manager !== null && <Manager layout={laid} {...manager} label={describe(view, manager.id)} />}
          {servers.map((server) => (
            <Member key={server.id} layout={laid} {...{ view, server }} />
          ))}
          {servers.map((server) => (
            <Envelope key={server.id} layout={laid} server={server} />
          ))}
          <Stay layout={laid} world={props.world} holder={view.holders[0]} />
          <Counter view={view} box={laid.counter} />
        </>
      )}
    </Scene>
  )
}

/** Below the door, the time until the holder leaves. */
function Stay({ layout, world, holder = '' }: { layout: LockLayout; world: WorldView; holder: string | undefined }) {
  const { door, isBeside } = layout
  const at = isBeside
    ? { x: door.x + door.width / 2, y: door.y + door.height + 60 }
    : { x: door.x + door.width + 34, y: door.y + 34 }
  return useIsFreePlay() && <Countdown timer={timerOf(world, holder, 'leave')} text="leaves" {...at} />
}

function Manager(props: { layout: LockLayout; label: string } & NonNullable<ElectionView['manager']>) {
  const { layout, id, status, queue, label } = props
  const spot = layout.spots.get(id)
  const home = layout.homes.get(id)
  if (spot === undefined || home === undefined) return null
  const title = queue.length > 1 ? 'queue' : 'holder'
  const marks = queue.map((server, i) => ({ id: server, look: i === 0 ? ('filled' as const) : ('hollow' as const) }))
  return (
    <>
      <Robot {...{ id, label }} x={spot.x} y={spot.y} size={spot.width} face="calm" holds={false} />
      <Tag
        text={status === 'up' ? ['manager', 'grants'] : [status, 'off']}
        color={status === 'down' ? 'var(--fault)' : 'var(--ink)'}
        filled={status === 'up'}
        x={home.x}
        y={home.y + 19}
        width={layout.step - 4}
      />
      {layout.isOneRow && queue.length > 0 && (
        <Discs {...home} {...{ title, marks }} width={layout.step} instead={`${queue.length} long`} />
      )}
    </>
  )
}

function Member({ layout, view, server }: { layout: LockLayout; view: ElectionView; server: ServerView }) {
  const { id, status, lock } = server
  const isFreePlay = useIsFreePlay()
  const spot = layout.spots.get(id)
  const home = layout.homes.get(id)
  if (spot === undefined || home === undefined) return null
  const isInside = lock.phase === 'inside'
  // A server in the room takes its tag along.
  const takes = isInside && layout.isBeside
  const isAlone = view.holders.length < 2
  const at = takes ? { x: spot.x, y: layout.door.y + layout.door.height } : home
  const width = takes ? layout.door.width / Math.max(1, view.holders.length) : layout.step
  const isWorried = isInside ? !isAlone : view.round.isStuck
  const face: Face = lock.phase === 'idle' ? 'calm' : isWorried ? 'worried' : isInside ? 'happy' : 'calling'
  const tag = isInside && !takes && status === 'up' ? null : tagOf(server, view)
  // In free play, the holder's countdown has the place below the door.
  const hasRoom = layout.isOneRow && (!isInside || (takes && isAlone && !isFreePlay))
  const hasDetails = hasRoom && view.algorithm === 'ricartAgrawala' && lock.phase !== 'idle'
  const marks = view.ring
    .filter((other) => other !== id)
    .map((other) => ({ id: other, look: lock.missing.includes(other) ? ('missing' as const) : ('filled' as const) }))
  const count = `${marks.length - lock.missing.length} of ${marks.length}`
  const token =
    isInside && !layout.isBeside
      ? { x: spot.x + spot.width / 2 + 36, y: spot.y }
      : { x: spot.x, y: spot.y - spot.height * 0.62 - 16 }
  return (
    <>
      {isInside && <Place {...home} id={id} size={layout.size} />}
      <Robot {...{ id, face }} x={spot.x} y={spot.y} size={spot.width} label={describe(view, id)} holds={isInside} />
      {lock.hasToken && (
        <Tag {...token} text={['token']} width={90} size={17} color={TOKEN.color} ink={TOKEN.ink} filled />
      )}
      {tag !== null && <Tag {...tag} x={at.x} y={at.y + 19} width={width - 4} />}
      {hasDetails && <Discs {...at} {...{ width, marks }} title="replies" instead={count} />}
    </>
  )
}

/** The outline that keeps a server's place in the row while it is inside. */
const Place = ({ id, x, y, size }: Point & { id: ProcessId; size: number }) => (
  <g transform={`translate(${x} ${y - size / 2})`} aria-hidden="true">
    <Plate {...chip('missing', '')} width={size * 0.9} height={size} rx={size * 0.22} />
    <Label
      text={size > 70 ? `${id}’s place` : id}
      width={size * 0.8}
      lines={2}
      size={18}
      weight={640}
      color={colorOf(id)}
    />
  </g>
)

/** A server carries its deferred replies in its hand. */
function Envelope({ layout, server: { id, lock } }: { layout: LockLayout; server: ServerView }) {
  const spot = layout.spots.get(id)
  const [first, second] = lock.deferred
  const reach = useIsFreePlay() ? 0.46 : 0.54
  if (spot === undefined || first === undefined) return null
  const hasWords = spot.width > 90
  const x = hasWords
    ? Math.min(spot.x + spot.width * reach, layout.area.x + layout.area.width - 29)
    : spot.x + spot.width * 0.4
  const color = colorOf(id)
  const size = hasWords ? { y: 5, width: 54, height: 48 } : { y: -3, width: 30, height: 20, rx: 0 }
  const text = second ? `${lock.deferred.length} held` : `for ${first.to}`
  return (
    <g transform={`translate(${x} ${spot.y + spot.height * 0.16}) scale(${hasWords ? 1 : 0.7})`} aria-hidden="true">
      <Plate {...chip('hollow', color)} {...size} />
      <Stroke d="M-15 -13h30v20h-30zl15 11 15 -11" color={color} />
      {hasWords && <Label text={text} y={18} size={14} weight={640} color={color} />}
    </g>
  )
}

function tagOf({ id, status, lock }: ServerView, { round, algorithm }: ElectionView): TagLook | null {
  const { phase, stamp, clock } = lock
  if (status !== 'up') return { text: [status, 'off'], color: status === 'down' ? 'var(--fault)' : 'var(--dim)' }
  if (phase === 'idle') return algorithm === 'ricartAgrawala' ? { text: [`clock ${clock}`], color: 'var(--dim)' } : null
  const word = phase === 'inside' ? phase : round.isStuck ? 'stuck' : 'waits'
  const text =
    stamp === 0 ? [word] : [`${word}, t = ${stamp}`, ...(round.isStuck ? [word] : []), `t = ${stamp}`, `t=${stamp}`]
  return { text, color: word === 'stuck' ? 'var(--warn)' : colorOf(id), filled: word !== 'waits' }
}

interface DiscsProps extends Point {
  width: number
  title: string
  marks: readonly { id: ProcessId; look: ChipLook }[]
  /** The words if the discs do not fit. */
  instead: string
}

function Discs({ x, y, width, title, marks, instead }: DiscsProps) {
  const step = Math.min(DISC + 12, (width - 2) / marks.length)
  const scale = Math.max(1, step / (DISC + 3))
  const isTight = step < DISC - 5
  const discs = marks.map(({ id, look }, i) => {
    const at = { x: x + (i - (marks.length - 1) / 2) * step, y: y + 41 + 10 * scale }
    return (
      <Disc key={id} {...at} {...{ look, scale }} id={idOf(id)} text={step >= DISC && id.length < 3 ? id : undefined} />
    )
  })
  return (
    <g aria-hidden="true">
      {isTight ? <Label text={instead} x={x} y={y + 50} size={14} weight={640} /> : discs}
      <Label
        text={title}
        x={x}
        y={y + (isTight ? 67 : 51 + 25 * scale)}
        size={scale > 1 ? 15 : 14}
        color="var(--dim)"
      />
    </g>
  )
}
