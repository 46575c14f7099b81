import { create } from 'zustand'
import { type LabProps, setInputs, useInputs } from '../../../ui/index.ts'
import type { Offset, PartitionId } from '../protocol/record.ts'
import { modeOf, type StageMode } from '../view-model/stage-mode.ts'
import type { KafkaView } from '../view-model/view-types.ts'

/** The last record or high watermark that was pressed. */
export type LogSelection =
  | { readonly type: 'record'; readonly partition: PartitionId; readonly offset: Offset }
  | { readonly type: 'mark' }
  | null

export const useStageStore = create<{ selection: LogSelection }>(() => ({ selection: null }))

export const useLogSelection = (): LogSelection => useStageStore(({ selection }) => selection)

/** Selects an item, or deselects it if it is selected already. */
export function toggleSelection(next: LogSelection): void {
  useStageStore.setState(({ selection }) => ({
    selection: JSON.stringify(next) === JSON.stringify(selection) ? null : next,
  }))
}

/** Chooses another picture than that of the topic. The dock follows it. */
export function setStageMode(mode: StageMode | undefined): void {
  setInputs({ mode })
  useStageStore.setState({ selection: null })
}

/** Opens the replicas of the partition with this index, at the end of their logs. */
export function showReplicas(setWindow: LabProps<KafkaView>['setWindow'], partition: number): void {
  setStageMode('copies')
  setWindow({ partition, first: -1 })
}

export const resetStage = (): void => setStageMode(undefined)

export const useStageMode = (view: KafkaView): StageMode =>
  modeOf(
    view,
    useInputs(({ mode }) => mode),
  )
