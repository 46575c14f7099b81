import type { LabProps } from '../../../ui/lab-view.ts'
import { type ClocksConfig, isLastWrite } from '../protocol/config.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { ConflictStage } from './conflict/ConflictStage.tsx'
import { PairStage } from './pair/PairStage.tsx'

/** Two friends are shown at home, with their clocks, until there are steps to draw or while timestamps pick the winner. */
export function TwoFriends(props: LabProps<ClocksView>) {
  const isEmpty = props.view.friends.every(({ events }) => events.length === 0)
  return isEmpty || isLastWrite(props.world.config as ClocksConfig) ? (
    <ConflictStage {...props} />
  ) : (
    <PairStage {...props} />
  )
}
