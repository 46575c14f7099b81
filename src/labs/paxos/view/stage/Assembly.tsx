import type { LabProps } from '../../../../ui/index.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import type { Frame } from './frame.ts'
import { Legislator, type Pose } from './Legislator.tsx'
import { useIsSwapped } from './Petitioner.tsx'
import { type Speech, Speeches } from './Speeches.tsx'

export interface SceneProps extends Pick<LabProps<PaxosView>, 'view' | 'world' | 'dispatch'> {
  frame: Frame
  /** Playback is too fast for anybody to read a bubble. */
  isFast: boolean
  /** The ballot or key that the user has clicked. */
  picked: string | null
  onPick(id: string): void
}

interface AssemblyProps extends Pick<SceneProps, 'view' | 'world' | 'frame'> {
  poses: readonly Pose[]
  speeches?: readonly (Speech | null)[] | false
}

/** The row of servers, and what they say. */
export function Assembly({ view, world, frame, poses, speeches }: AssemblyProps) {
  const isSwapped = useIsSwapped(view, world, frame)
  const margin = view.clients.some(({ request }) => request !== null) ? frame.side : 6
  return (
    <>
      {view.servers.map(({ id, status }, i) => (
        <Legislator
          key={id}
          {...poses[i]}
          id={id}
          status={status}
          size={frame.size}
          isCramped={frame.step < frame.size * 1.85 || i >= frame.roomyColumns}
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
