import { useEffect } from 'react'
import { type LabProps, onDemand, usePicture } from '../../../ui/index.ts'
import { type ClocksConfig, isChained } from '../protocol/config.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { Diagram } from './diagram/Diagram.tsx'
import { selectEvents } from './selection.ts'
import { showsNtp } from '../view-model/subject.ts'
import { diagramOf } from '../protocol/diagram.ts'
import './stage.css'

const GivenStage = onDemand(async () => (await import('./given/GivenStage.tsx')).GivenStage)
const StampsStage = onDemand(async () => (await import('./ntp/StampsStage.tsx')).StampsStage)
const NtpStage = onDemand(async () => (await import('./ntp/NtpStage.tsx')).NtpStage)
const StrataStage = onDemand(async () => (await import('./ntp/StrataStage.tsx')).StrataStage)
const TwoFriends = onDemand(async () => (await import('./TwoFriends.tsx')).TwoFriends)

export function ClocksStage(props: LabProps<ClocksView>) {
  const isEmpty = props.view.friends.every(({ events }) => events.length === 0)
  // The selection lives outside React. Event ids repeat from run to run, so a fresh run must drop it.
  useEffect(() => {
    if (isEmpty) selectEvents([])
  }, [isEmpty])
  const config = props.world.config as ClocksConfig
  const picture = usePicture()
  const diagram = diagramOf(config)
  if (diagram !== null) return <GivenStage {...props} diagram={diagram} />
  if (picture === 'stamps') return <StampsStage {...props} />
  const isChart = picture === 'bounds' || isChained(config)
  if (showsNtp(props.view, props.world)) return isChart ? <StrataStage {...props} /> : <NtpStage {...props} />
  return props.view.friends.length === 2 ? <TwoFriends {...props} /> : <Diagram {...props} />
}
