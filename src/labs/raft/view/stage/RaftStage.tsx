import { hasSites } from '../../../../kit/index.ts'
import { type LabProps, onDemand, useInputs, usePicture } from '../../../../ui/index.ts'
import { retiredOf, withRetired, worldWithout } from '../../view-model/retired.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { useIsFree } from '../sandbox/parts.ts'
import { SandboxStage } from '../sandbox/SandboxStage.tsx'
import './raft-stage.css'

const RowsStage = onDemand(async () => (await import('../rows/RowsStage.tsx')).RowsStage)
const CircleStage = onDemand(async () => (await import('../circle/CircleStage.tsx')).CircleStage)
const SitesStage = onDemand(async () => (await import('../sites/SitesStage.tsx')).SitesStage)
const NetworkStage = onDemand(async () => (await import('../network/NetworkStage.tsx')).NetworkStage)
const ForceDialog = onDemand(async () => (await import('./ForceDialog.tsx')).ForceDialog)

/** Under a workload from this speed on, bubbles and notes would change too quickly to be read, so they are left out. */
const READABLE_SPEED = 0.3

export function RaftStage(props: LabProps<RaftView>) {
  const survivor = useInputs((inputs) => inputs['force'])
  return (
    <>
      <Picture {...props} />
      {survivor !== undefined && <ForceDialog {...props} id={survivor} />}
    </>
  )
}

function Picture(all: LabProps<RaftView>) {
  const { view, world, playing, speed = 0, bare } = all
  const named = usePicture()
  const chosen = useInputs((inputs) => inputs['picture'])
  const isFree = useIsFree(all)
  const picture = (isFree ? chosen : undefined) ?? named ?? chosen ?? (view.isGiven ? 'rows' : 'logs')
  const isFast = playing && speed >= READABLE_SPEED && world.workload !== null
  const props = { ...(isFree || picture === 'circle' ? withoutRetired(all) : all), isFast }
  if (hasSites(world) && (named !== 'rows' || all.guide === undefined)) return <SitesStage {...props} />
  if (named === 'network' && view.servers.length <= 3) return <NetworkStage {...all} />
  if (picture === 'rows') return <RowsStage {...props} isFree={isFree} />
  return picture === 'circle' && !bare ? <CircleStage {...props} isFree={isFree} /> : <SandboxStage {...props} />
}

function withoutRetired(props: LabProps<RaftView>): LabProps<RaftView> {
  const { view, world } = props
  const retired = retiredOf(view, world)
  if (retired.length === 0) return props
  return {
    ...props,
    view: { ...view, servers: view.servers.filter(({ id }) => !retired.includes(id)) },
    world: worldWithout(world, retired),
    dispatch: (command, also) => props.dispatch(withRetired(command, world, retired), also),
  }
}
