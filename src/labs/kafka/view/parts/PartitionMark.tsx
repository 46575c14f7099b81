import type { ReactNode } from 'react'
import { type LabProps, Mark } from '../../../../ui/index.ts'
import type { Share } from '../../view-model/shares.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { showReplicas } from '../selection.ts'

type Props = Pick<LabProps<KafkaView>, 'view' | 'setWindow'> & { share: Share; children: ReactNode }

/** A partition that a group reads. A press shows its replicas. */
export function PartitionMark({ view, setWindow, share: { partition, readers, saved }, children }: Props) {
  const { id, highWatermark: end } = partition
  const label = `${id}, read by ${readers.join(' and ') || 'nobody'}, committed offset ${saved}, lag ${Math.max(0, end - saved)}`
  return (
    <Mark id={id} label={label} onPress={() => showReplicas(setWindow, view.partitions.indexOf(partition))}>
      <title>{`${label}. Show its replicas.`}</title>
      {children}
    </Mark>
  )
}
