import { type LabProps, onDemand, useInputs, usePicture } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { useIsFree } from '../sandbox/parts.ts'
import { SandboxStage } from '../sandbox/SandboxStage.tsx'
import { PictureSwitch } from './PictureSwitch.tsx'
import './raft-stage.css'

const RowsStage = onDemand(async () => (await import('../rows/RowsStage.tsx')).RowsStage)
const NetworkStage = onDemand(async () => (await import('../network/NetworkStage.tsx')).NetworkStage)

/** Under a workload from this speed on, bubbles and notes would change too quickly to be read, so they are left out. */
const READABLE_SPEED = 0.3

export function RaftStage(props: LabProps<RaftView>) {
  const { view, world, playing, speed = 0 } = props
  const [named, chosen] = [usePicture(), useInputs((inputs) => inputs['picture'])]
  const isFree = useIsFree(props)
  const isRows = ((isFree ? chosen : undefined) ?? named ?? chosen ?? (view.isGiven ? 'rows' : 'logs')) === 'rows'
  const isFast = playing && speed >= READABLE_SPEED && world.workload !== null
  if (named === 'network' && view.servers.length <= 3) return <NetworkStage {...props} />
  if (isRows) return <RowsStage {...props} isFast={isFast} over={() => isFree && <PictureSwitch isRows />} />
  return <SandboxStage {...props} isFast={isFast} />
}
