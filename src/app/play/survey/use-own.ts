import { useMemo } from 'react'
import { same } from '../../../check/plain.ts'
import { setupNow } from '../../../features/controls/new-run.ts'
import { seeded } from '../../../features/survey/plan.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { ownRow } from './choice.ts'
import { ownResult } from './own-result.ts'
import type { Chart } from './session.ts'

export interface Own {
  /** The row with the user's setting, or -1. */
  row: number
  /** The user's result, if the runs of that row differ from theirs only in the seed. */
  value: number | null
}

function ownValue({ lab, plan: { rows, question } }: Chart, row: number, state: PageState): number | null {
  const { run, frame } = state
  const theirs = rows[row]?.job.run.setup
  if (run?.lab !== lab.id || frame === null || theirs === undefined) return null
  const setup = setupNow(lab, run.setup, frame.world)
  return same(seeded(theirs, 0, question), seeded(setup, 0, question)) ? ownResult(question, state) : null
}

/** The place of the user's run in a chart. */
export function useOwn(chart: Chart): Own {
  const row = useMemo(() => ownRow(chart), [chart])
  return { row, value: useStore((state) => ownValue(chart, row, state)) }
}
