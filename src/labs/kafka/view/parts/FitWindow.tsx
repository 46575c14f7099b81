import { useEffect } from 'react'
import type { LabProps } from '../../../../ui/index.ts'
import type { KafkaView } from '../../view-model/view-types.ts'

type Props = Pick<LabProps<KafkaView>, 'view' | 'setWindow'> & { cells: number }

/** Tells the engine how many records fit, which only the page knows. A new run forgets it, and is told again. */
export function FitWindow({ cells, view, setWindow }: Props) {
  const places = view.partitions[0]?.places
  useEffect(() => {
    if (places !== cells) setWindow({ cells })
  }, [cells, places, setWindow])
  return null
}
