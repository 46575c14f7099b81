import { useEffect } from 'react'
import { Awaited, type LabProps, onDemand, setInputs, useInputs, usePicture, useShows } from '../../../ui/index.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import { Hosts } from './Hosts.tsx'
import { Street } from './street/Street.tsx'

const QueueStage = onDemand(async () => (await import('./queue/QueueStage.tsx')).QueueStage)
const History = onDemand(async () => (await import('./race/History.tsx')).History, Awaited)
const Race = onDemand(async () => (await import('./race/Race.tsx')).Race, Awaited)
const Waits = onDemand(async () => (await import('./race/Waits.tsx')).Waits, Awaited)

export function Stage(props: LabProps<DiscoveryView>) {
  const hasWaits = useShows('waits', false)
  const isPressed = useInputs(({ race }) => race === 'on')
  const picture = usePicture()
  const hasHistory = useShows('history', false) && props.view.toll.outage !== null
  const isRacing = useShows('race', false) || isPressed
  // The race hides the run, so it closes when playback starts.
  useEffect(() => void (props.playing && setInputs({ race: undefined })), [props.playing])
  if (props.view.demo !== 'none') return <Hosts {...props} />
  if (picture === 'queue') return <QueueStage {...props} />
  if (hasWaits) return <Waits {...props} />
  if (hasHistory && !isRacing) return <History {...props} />
  return isRacing ? <Race {...props} /> : <Street {...props} />
}
