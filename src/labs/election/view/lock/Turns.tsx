import type { ReactNode } from 'react'
import { plural, type ProcessId } from '../../../../kit/index.ts'
import {
  Arrow,
  Card,
  DiagramStage,
  inset,
  Label,
  type LabProps,
  Machine,
  type Point,
  type Room,
  TimeLanes,
  useShows,
  useStudy,
} from '../../../../ui/index.ts'
import { type ElectionConfig, MANAGER } from '../../protocol/config.ts'
import { LOCK_NAMES } from '../../view-model/controls.ts'
import { handoverOf } from '../../view-model/handover.ts'
import type { ElectionView, Turns, TurnsSetup } from '../../view-model/view-types.ts'
import { colorOf } from '../paint.ts'

type Props = LabProps<ElectionView>

const least = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 760, height: 290 })
interface PlayedProps {
  of: Props
  label: string
  setups: TurnsSetup[]
  children(runs: Turns[], room: Room): ReactNode
}

/** A diagram of runs that a study plays. */
function Played({ of, label, setups, children }: PlayedProps) {
  const runs = useStudy(of, 'turns', setups)
  return (
    <DiagramStage {...{ of, label, least }} isBusy={runs === null}>
      {(room) =>
        Array.isArray(runs) ? (
          children(runs as Turns[], room)
        ) : (
          <Label text={runs ?? ''} x={room.width / 2} y={room.height / 2} />
        )
      }
    </DiagramStage>
  )
}

const Figure = ({ id, ...place }: Partial<Point> & { id: ProcessId; size: number }) => (
  <Machine {...place} text={id} color={colorOf(id)} />
)

/** Two updates of the file along a time axis, with the central lock or without one. */
export function TwoTurns(props: Props) {
  const { skipLock } = props.world.config as ElectionConfig
  const setups: TurnsSetup[] = [{ algorithm: 'central', skipLock, servers: 2, rival: 'n2' }]
  return (
    <Played key={String(skipLock)} of={props} label="Two updates of the file over time" setups={setups}>
      {([run], room) => run && <Lanes {...run} {...room} />}
    </Played>
  )
}

function Lanes({ legs, stays, width, height }: Turns & Room) {
  const exit = stays[0]?.to ?? 0
  const entry = stays[1]?.from ?? 0
  const count = (stays.at(-1)?.read ?? 0) + 1
  const isSafe = exit <= entry
  const [between, verdict] =
    useShows('duties', false) && isSafe
      ? ['✓ safe: the bars do not overlap', '✓ live: both got a grant']
      : [
          isSafe ? `empty for ${plural(handoverOf({ legs, stays }).length, 'message delay')}` : 'both inside',
          `${isSafe ? '✓' : '✕'} Visits in the file: ${count}`,
        ]
  const color = isSafe ? 'var(--dim)' : 'var(--bad)'
  const card = inset({ x: 0, y: 0, width, height }, 4)
  return (
    <>
      <Card {...card} />
      <TimeLanes
        box={inset(card, 12, 6)}
        headings={[{ text: verdict, color: isSafe ? 'var(--ok)' : 'var(--bad)' }]}
        domain={[0, Math.max(...stays.map(({ to }) => to), ...legs.map(({ at }) => at + 1))]}
        ticks={[]}
        moments={[{ at: Math.min(exit, entry), to: Math.max(exit, entry), text: between, color }]}
        lanes={(legs.length > 0 ? ['n1', MANAGER, 'n2'] : ['n1', 'n2']).map((id) => ({
          id,
          figure: (size) => <Figure id={id} size={size} />,
          spans: stays
            .filter((stay) => stay.id === id)
            .map(({ from, to, read }) => ({
              from,
              to,
              color: colorOf(id),
              spills: true,
              text: [', then ', '\n'].map((join) => `reads ${read}${join}writes ${read + 1}`),
            })),
        }))}
        arrows={legs.map(({ type, from, to, at }) => ({
          from,
          to,
          sentAt: at,
          arrivesAt: at + 1,
          text: type.toLowerCase(),
          color: colorOf(from === MANAGER ? to : from),
        }))}
      />
    </>
  )
}

const LOCKS = [
  { algorithm: 'central', cost: '3', fatal: 'm1, the holder or a waiter' },
  { algorithm: 'token', cost: '1 or more', fatal: 'any server' },
  { algorithm: 'ricartAgrawala', cost: '2(n − 1)', fatal: 'any server' },
] as const
const SETUPS = LOCKS.map(({ algorithm }) => ({ algorithm, skipLock: false, servers: 5, rival: 'n4' }))

/** The three locks, each with the messages that hand it from n1 to n4. */
export const ThreeLocks = (props: Props) => (
  <Played of={props} label="The three locks compared" setups={SETUPS}>
    {(runs, { width, height, narrow }) =>
      LOCKS.map((lock, i) => (
        <g key={lock.algorithm} transform={`translate(4 ${2 + (i * (height - 2)) / 3})`}>
          <LockRow
            {...lock}
            legs={runs[i] ? handoverOf(runs[i]) : []}
            width={width - 8}
            height={height / 3 - 9}
            narrow={narrow}
          />
        </g>
      ))
    }
  </Played>
)

function LockRow(props: (typeof LOCKS)[number] & Pick<Turns, 'legs'> & Room) {
  const { algorithm, cost, fatal, legs, width, height, narrow } = props
  const hasHandover = useShows('handover')
  const size = narrow ? 44 : Math.min(84, height * 0.62, width * 0.07)
  const [left, y] = narrow ? [34, 30 + height / 2] : [width * 0.41, height * 0.56]
  const at = (hop: number) => ({ x: left + ((width - left - size * 0.8) * hop) / 3, y })
  const [top, pitch] = narrow ? [16, 18] : [height * 0.24, height * 0.27]
  const room = (narrow ? width : left - size / 2) - 26
  const words = { x: 16, anchor: 'start', size: narrow ? 13 : 18, width: room } as const
  const title = `${LOCK_NAMES[algorithm]}${hasHandover ? `: ${plural(legs.length, 'delay')}` : ''}`
  const hops = hasHandover
    ? legs.map(({ type, to }, i) => ({ text: type.toLowerCase(), to, start: at(i), end: at(i + 1) }))
    : [{ text: '?', to: legs.at(-1)?.to ?? '', start: at(0), end: at(3) }]
  return (
    <>
      <Card x={0} y={0} {...{ width, height }} rx={14} />
      <Label {...words} text={title} y={top} size={words.size + 3} weight={700} />
      <Label {...words} text={`Messages per entry: ${cost}`} y={top + pitch} />
      <Label {...words} text={[`Fatal crash: ${fatal}`, `Fatal: ${fatal}`]} y={top + 2 * pitch} />
      <Figure id={legs[0]?.from ?? ''} {...at(0)} size={size} />
      {hops.map(({ text, to, start, end }) => (
        <g key={to}>
          <Arrow from={{ x: start.x + size * 0.62, y }} to={end} gap={size * 0.62} width={3} dashed={!hasHandover} />
          <Label text={text} x={(start.x + end.x) / 2} y={y - 18} size={words.size} weight={640} />
          <Figure id={to} {...end} size={size} />
        </g>
      ))}
    </>
  )
}
