import { useMemo, useState } from 'react'
import { setupNow } from '../../../contract/controls/new-run.ts'
import type { AnyLab } from '../../../contract/definition/definition.ts'
import { hasSites } from '../../../contract/sites/sites.ts'
import type { AnyRun } from '../../../engine/messages.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'

/** The plan and the present settings of the stage, as a run without commands. */
export interface StageRun {
  lab: AnyLab
  run: AnyRun
}

export const runOnStage = ({ lab, run, frame }: PageState): AnyRun | null =>
  lab && run && frame && hasSites(run.setup)
    ? { ...run, setup: setupNow(lab.engine, run.setup, frame.world), commands: [] }
    : null

/** As text, so that a frame with the same settings renders nothing. */
function runText(state: PageState): string | null {
  const run = runOnStage(state)
  return run && JSON.stringify(run)
}

export const joinedNote = ({ run, frame }: PageState): string | null =>
  run && frame && frame.world.processes.length > run.setup.processes.length
    ? 'Servers that joined later are not counted.'
    : null

/** It keeps its value while the next run opens, so that the keyboard's focus stays. */
export function useStageRun(): StageRun | null {
  const [text, lab] = [useStore(runText), useStore((s) => s.lab?.engine)]
  const [kept, keep] = useState(text)
  if (text !== null && text !== kept) keep(text)
  return useMemo(() => {
    const run = kept === null ? null : (JSON.parse(kept) as AnyRun)
    return lab && run?.lab === lab.id ? { lab, run } : null
  }, [kept, lab])
}

export const withoutNames = (setup: AnyRun['setup']): AnyRun['setup'] => ({
  ...setup,
  sites: (setup.sites ?? []).map((site) => ({ ...site, name: '' })),
  processes: setup.processes.map((process) => {
    const { name: _, ...unnamed } = process
    return unnamed
  }),
})
