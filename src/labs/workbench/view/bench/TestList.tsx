import { useEffect } from 'react'
import { plural } from '../../../../kit/index.ts'
import type { ExerciseTest } from '../../../../kit/programs.ts'
import type { TestRow } from '../program-store.ts'
import { showReplay } from './replay.ts'
import type { Workspace } from './use-workspace.ts'
import { scoreOf } from './verdict.ts'

/** The results whose shortest failing run has been shown. */
let shown: object | null = null

/** The tests with their results. A failed one plays its shortest run, and the shortest of all does so by itself. */
export function TestList({ workspace }: { workspace: Workspace }) {
  const { tools, exercise, tests, text, replay } = workspace
  const isOld = tests !== null && tests.code !== text
  const play = (index: number): void => {
    const test = exercise.tests[index]
    const scenario = tests?.rows[index]?.scenario
    if (tests && test && scenario)
      void showReplay(tools, { title: exercise.title, test: test.title, index, scenario, code: tests.code })
  }
  // Runs once when the tests end. A run that the user is watching or has changed stays.
  useEffect(() => {
    if (tests === null || tests.isRunning || shown === tests || (replay?.isSimplest && replay.failure === '')) return
    shown = tests
    const lengths = tests.rows.map(({ scenario }) => (scenario === null ? Infinity : (scenario.script?.length ?? 0)))
    const isFree = replay === null || (replay.isSimplest === true && replay.failure === null)
    if (!isOld && isFree && !tools.hasActed() && !document.fullscreenElement)
      play(lengths.indexOf(Math.min(...lengths)))
  })
  const score = tests === null ? { text: plural(exercise.tests.length, 'test'), tone: 'plain' } : scoreOf(tests)
  return (
    <section
      className="bench-tests"
      aria-label="Tests"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
      tabIndex={0}
      data-tone={score.tone}
      data-old={isOld || undefined}
      aria-busy={tests?.isRunning ?? false}
    >
      <h3 data-tone={score.tone}>
        {score.text}
        {isOld && <small> before edit</small>}
      </h3>
      {tests?.problem != null && <p role="alert">{tests.problem}</p>}
      <ul className="plain-list" style={{ '--most': Math.max(...exercise.tests.map(runsOf)) } as object}>
        {exercise.tests.map((test, i) => (
          <li key={test.title}>
            <Test test={test} row={tests?.rows[i]} isCurrent={replay?.index === i} onPlay={() => play(i)} />
          </li>
        ))}
      </ul>
    </section>
  )
}

const runsOf = ({ seeds }: ExerciseTest): number => seeds.last - seeds.first + 1

const WORDS = { open: 'not run yet', running: 'running', passed: 'passed', failed: 'failed' }
const SIGNS = { open: '', running: '', passed: 'M6.5 11.5l3 3.5 6-7.5', failed: 'M7.5 7.5l7 7M14.5 7.5l-7 7' }

function Test(props: { test: ExerciseTest; row: TestRow | undefined; isCurrent: boolean; onPlay(): void }) {
  const { test, row, isCurrent, onPlay } = props
  const { runs = 0, failure = null, scenario = null } = row ?? {}
  const total = runsOf(test)
  const state = failure !== null ? 'failed' : runs === 0 ? 'open' : runs < total ? 'running' : 'passed'
  const share = (count: number) => `${(100 * count) / total}%`
  const progress = { '--passed': share(runs), '--run': share(failure === null ? runs : runs + 1), '--runs': total }
  const notes = {
    open: plural(total, 'run'),
    running: `${runs} of ${total}`,
    passed: total === 1 ? 'its run passes' : `all ${total} pass`,
    failed: `run ${runs + 1} fails${scenario === null ? ' …' : ''}`,
  }
  const body = (
    <>
      <svg viewBox="0 0 22 22" role="img" aria-label={WORDS[state]}>
        <circle cx={11} cy={11} r={10} />
        <path d={SIGNS[state]} />
      </svg>
      <b>{test.title}</b>
      <i style={progress as object} />
      <small>{notes[state]}</small>
    </>
  )
  if (failure === null || scenario === null)
    return (
      <div className="bench-test" data-state={state}>
        {body}
      </div>
    )
  return (
    <button
      type="button"
      className="bench-test"
      data-state={state}
      aria-current={isCurrent}
      title={`${failure.text} (“${failure.monitor}”, seed ${failure.seed})`}
      onClick={onPlay}
    >
      {body}
    </button>
  )
}
