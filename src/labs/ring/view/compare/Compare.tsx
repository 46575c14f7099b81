import { sum } from 'd3'
import { useEffect } from 'react'
import { plural } from '../../../../kit/index.ts'
import { type LabProps, Section } from '../../../../ui/index.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { CompareForm } from './CompareForm.tsx'
import { CompareTable } from './CompareTable.tsx'
import { Costs } from './Figures.tsx'
import { Shares } from './Shares.tsx'
import { begin, cancel, useComparison } from './store.ts'
import { grouped } from './words.ts'
import './compare.css'

/** The partitioners side by side: the same keys, placed by each of them. */
export function Compare({ study }: LabProps<RingLabView>) {
  const { outcome, problem, progress } = useComparison()
  useEffect(() => {
    const state = useComparison.getState()
    if (state.outcome === null && state.progress === null) begin(study)
  }, [study])
  return (
    <Section className="compare" title="Partitioners side by side">
      <p className="dim">The same keys, placed by each rule. It is computed beside the run, which goes on.</p>
      <CompareForm onBegin={() => begin(study)} running={progress !== null} />
      {problem !== null && (
        <p className="compare-problem" role="alert">
          {problem}.
        </p>
      )}
      {progress !== null && (
        <div className="compare-progress">
          <progress max={1} value={progress.done} aria-label="Comparing" />
          <span className="dim">{progress.doing}</span>
          <button type="button" className="button small" onClick={cancel}>
            Cancel
          </button>
        </div>
      )}
      {outcome !== null && (
        <div className="compare-outcome" data-stale={progress !== null || undefined}>
          <p role="status">{summary(outcome.results[0]?.loads ?? [], outcome.results.length)}</p>
          <CompareTable outcome={outcome} />
          <Shares outcome={outcome} />
          <Costs results={outcome.results} />
        </div>
      )}
    </Section>
  )
}

function summary(loads: readonly number[], rules: number): string {
  return `${grouped(sum(loads))} requests on ${grouped(loads.length)} ${loads.length === 1 ? 'server' : 'servers'}, by ${plural(rules, 'rule')}.`
}
