import { range } from 'd3'
import { useEffect, useState } from 'react'
import { NUMBERS } from '../../../../ui/numbers.ts'
import type { Size } from '../../../../ui/use-size.ts'
import { withoutScripted } from '../../../../features/survey/plan.ts'
import { NOT_STARTED, runSurvey } from '../../../core/worker/survey-pool.ts'
import { useReportDrawn } from '../../../frame/tools/search-picture.ts'
import { Drawing } from '../../../frame/tools/Drawing.tsx'
import { useStore } from '../../../core/store.ts'
import '../picture.css'

const RUNS = 1_000

/** The lesson's run with the seeds 1 to 1,000: a dot for each, and a cross if it broke a property. */
export function RandomRuns() {
  const [{ dots, isBusy, problem }, setProgress] = useState(NOT_STARTED)
  useEffect(() => {
    const { run, script, scenario } = useStore.getState()
    if (run === null) return
    const measure = { metric: 'broken', script, until: scenario?.until ?? 0 }
    return runSurvey([{ run: withoutScripted(run), measure }], { first: 1, last: RUNS }, setProgress)
  }, [])
  useReportDrawn(!isBusy)
  if (problem !== null) return <p role="alert">The runs stopped: {problem}.</p>
  const broke = dots.flat().map(({ value }) => value !== 0)
  const failed = broke.filter(Boolean).length
  return (
    <div className="search-picture" aria-busy={isBusy}>
      <Drawing label={`${broke.length} random runs, of which ${failed} broke a property`}>
        {(room) => (
          <>
            <text y={26}>
              <tspan className="big tabular">{NUMBERS.format(broke.length)}</tspan>
              <tspan className="note" dx={7}>
                of {NUMBERS.format(RUNS)} runs
              </tspan>
            </text>
            <text x={room.width} y={26} className="end">
              <tspan className="big tabular">{failed}</tspan>
              <tspan className="note" dx={7}>
                broke a property
              </tspan>
            </text>
            <Dots {...{ room, broke }} />
          </>
        )}
      </Drawing>
    </div>
  )
}

const HEAD = 44

function Dots({ room: { width, height }, broke }: { room: Size; broke: readonly boolean[] }) {
  const gapOf = (columns: number) => Math.min(width / columns, (height - HEAD - 4) / Math.ceil(RUNS / columns))
  const [columns = 50] = range(20, 101).toSorted((a, b) => gapOf(b) - gapOf(a))
  const gap = gapOf(columns)
  const r = gap * 0.3
  const marks = (outcome: boolean | undefined, shape: string) =>
    range(RUNS)
      .filter((i) => broke[i] === outcome)
      .map(
        (i) =>
          `M${width / 2 + gap * ((i % columns) - (columns - 1) / 2)},${HEAD + gap * (Math.floor(i / columns) + 0.5)}${shape}`,
      )
      .join('')
  return (
    <g fill="none" strokeWidth={gap * 0.7}>
      <path stroke="var(--track)" d={marks(undefined, 'h0')} />
      <path stroke="var(--ok)" d={marks(false, 'h0')} />
      <path
        stroke="var(--bad)"
        strokeWidth={gap * 0.2}
        d={marks(true, `m${-r},${-r}l${2 * r},${2 * r}m0,${-2 * r}l${-2 * r},${2 * r}`)}
      />
    </g>
  )
}
