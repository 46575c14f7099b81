import { timerOf } from '../../../../kit/index.ts'
import { Countdown, type LabProps } from '../../../../ui/index.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import { columnX, type IslandProps } from './frame.ts'
import { Legislator, type Pose } from './Legislator.tsx'
import { useIsSwapped } from './Petitioner.tsx'
import { type Speech, Speeches } from './Speeches.tsx'

export interface SceneProps extends IslandProps, Pick<LabProps<PaxosView>, 'dispatch'> {
  /** Playback is too fast for anybody to read a bubble. */
  isFast: boolean
  /** The ballot or key that the user has clicked. */
  picked: string | null
  onPick(id: string): void
}

interface AssemblyProps extends IslandProps {
  poses: readonly Pose[]
  speeches?: readonly (Speech | null)[] | false
}

/** The row of servers, and what they say. */
export function Assembly({ view, world, frame, poses, speeches }: AssemblyProps) {
  const { size, step, roomyColumns } = frame
  const isSwapped = useIsSwapped(view, world, frame)
  const margin = view.clients.some(({ request }) => request !== null) ? frame.side : 6
  return (
    <>
      {view.servers.map(({ id, status }, i) => (
        <Legislator
          key={id}
          {...poses[i]}
          {...{ id, status, size }}
          isCramped={step < size * 1.85 || i >= roomyColumns}
          label={describeServer(view, world, id)}
          isLeader={id === view.leader}
        />
      ))}
      {speeches && (
        <Speeches frame={frame} all={speeches} left={isSwapped ? 6 : margin} right={isSwapped ? margin : 6} />
      )}
    </>
  )
}

/** Each server's timer that decides what happens next: an election, a retry, or a coordinator's deadline. */
export function Timers({ view, world, frame }: IslandProps) {
  const { size, step, headY } = frame
  if (step < size + 24) return null
  // With one value, a proposer's flag stands at its right.
  const [dx, dy] = view.mode === 'value' ? [-size / 2 - 16, size * 0.55] : [size * 0.56, 2]
  return view.servers.map(({ id }, column) => {
    const names = world.processes.find((one) => one.id === id)?.timers.map(({ timer }) => timer) ?? []
    const [name = ''] = ['pause ', 'cas ', 'election', 'retry'].flatMap((kind) =>
      names.filter((one) => one.startsWith(kind)),
    )
    return <Countdown key={id} timer={timerOf(world, id, name)} x={columnX(frame, column) + dx} y={headY + dy} />
  })
}
