import { create } from 'zustand'
import type { Offset, PartitionId } from '../protocol/record.ts'
import type { KafkaView } from '../view-model/view-types.ts'

/** The last record or high watermark that was pressed. */
export type LogSelection =
  | { readonly type: 'record'; readonly partition: PartitionId; readonly offset: Offset }
  | { readonly type: 'mark' }
  | null

/** The stage shows all partitions with their transactions, the group's assignment, or the copies of one partition. */
export type StageMode = 'transactions' | 'group' | 'copies'

/** `mode` is null until the user chooses another picture than that of the topic. */
export const useStageStore = create<{ selection: LogSelection; mode: StageMode | null }>(() => ({
  selection: null,
  mode: null,
}))

export const useLogSelection = (): LogSelection => useStageStore(({ selection }) => selection)

/** Selects an item, or deselects it if it is selected already. */
export function toggleSelection(next: LogSelection): void {
  useStageStore.setState(({ selection }) => ({
    selection: JSON.stringify(next) === JSON.stringify(selection) ? null : next,
  }))
}

export const setStageMode = (mode: StageMode | null): void => useStageStore.setState({ mode, selection: null })

export const resetStage = (): void => setStageMode(null)

export const useStageMode = (view: KafkaView): StageMode =>
  modeOf(
    view,
    useStageStore(({ mode }) => mode),
  )

/** The chosen picture, if this run has it. */
export function modeOf({ groups, transactions }: KafkaView, chosen: StageMode | null): StageMode {
  if (chosen === 'copies' || (chosen === 'group' && groups.length > 0)) return chosen
  return transactions !== null ? 'transactions' : groups.length > 0 ? 'group' : 'copies'
}
