import { type CSSProperties, memo, useMemo } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { who } from '../../../base/names.ts'
import { type Micros, formatInstant } from '../../../base/units.ts'
import { answersIn } from '../../../check/answers/answers.ts'
import { isWrong, type JudgedAnswer } from '../../../check/answers/judged-answer.ts'
import { isWhole } from '../../../check/history.ts'
import { onDemand } from '../../../ui/later.ts'
import { actions } from '../../core/actions.ts'
import { answersOf } from '../../core/answers/answers.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { READING_MS, useThrottled } from '../../frame/controls/use-throttled.ts'
import { faultSpans } from './diagram/faults.ts'
import { HistoryView } from './HistoryView.tsx'
import { actionBars, type Bar, toldByRun } from './diagram/track.ts'
import { LINEARIZABILITY } from '../../../check/linearizability/linearizable.ts'
import { NUMBERS } from '../../../ui/numbers.ts'
import { LINEARIZABLE, VerdictBox } from './verdict-parts.tsx'
import './client-panel.css'

const TransactionsPanel = onDemand(async () => (await import('./transactions/TransactionsPanel.tsx')).TransactionsPanel)
const ForeignHistoryPanel = onDemand(async () => (await import('./ForeignHistoryPanel.tsx')).ForeignHistoryPanel)

const NO_BARS: readonly Bar[] = []
const NO_CLIENTS: readonly string[] = []

/** The client history and its verdict, for the run up to the current moment or for a file. */
export const ClientPanel = memo(function ClientPanel() {
  const foreign = useStore((s) => s.foreign)
  if (foreign === null) return <ThrottledHistory />
  if ('history' in foreign) return <ForeignHistoryPanel key={numberOf(foreign)} foreign={foreign} />
  return <TransactionsPanel key={numberOf(foreign)} {...foreign} />
})

const numbers = new WeakMap<object, number>()
let files = 0

/** Tells files of the same name apart, so that none is judged with the first value of another. */
function numberOf(file: object): number {
  if (!numbers.has(file)) numbers.set(file, ++files)
  return numbers.get(file) as number
}

function ThrottledHistory() {
  return <RunHistory {...useSlowRun()} />
}

const RunHistory = memo(function RunHistory({ records, at, acted }: ReturnType<typeof useSlowRun>) {
  const lab = useStore((s) => s.lab?.engine ?? null)
  const run = useStore((s) => s.run)
  const conflict = useStore(useShallow(conflictOf))
  const hasLoss = useStore((s) => (s.frame?.lostWrites ?? 0) > 0)
  const whole = useMemo(() => isWhole(records), [records])
  const view = useStore((s) => s.lab?.view)
  const { told, later } = useMemo(() => {
    if (lab === null) return { told: null, later: [] }
    const isLater = ({ call }: { call: Micros }) => call > at
    const all = toldByRun(lab, records, at)
    const bars = inOrder(
      all.bars,
      acted.filter((bar) => !isLater(bar)),
    )
    return {
      told: { ...all, bars, ...(!whole && { operations: [], model: null }) },
      later: inOrder(toldByRun(lab, records.filter(isLater), Infinity).bars, acted.filter(isLater)),
    }
  }, [lab, records, at, whole, acted])
  const faults = useMemo(() => (run === null ? [] : faultSpans(run, at)), [run, at])
  const clients = useMemo(
    () => run?.setup.processes.flatMap(({ id, role }) => (role === 'client' ? [who(id)] : [])) ?? NO_CLIENTS,
    [run],
  )
  if (lab === null || told === null || told.bars.length === 0) {
    const how =
      clients.length > 0 || view?.requestIn !== undefined
        ? 'Use the buttons below the stage.'
        : 'Switch on the workload under Settings.'
    return <p className="operations-none">Nobody has asked for anything yet. {how}</p>
  }
  return (
    <section
      className="client-history"
      aria-label="What clients were told"
      style={{ '--letters': Math.max(3, ...clients.map(({ length }) => length)) } as CSSProperties}
    >
      <HistoryView
        key={String(whole)}
        {...{ told, conflict, hasLoss, clients, at, faults }}
        {...(!whole && { verdict: <RunVerdict shown={told.bars.length} /> })}
        promise={lab.history?.promises ?? null}
        run={{ later, judge, onGo }}
        timed
      />
    </section>
  )
})

const inOrder = (bars: readonly Bar[], more: readonly Bar[]): readonly Bar[] =>
  more.length === 0 ? bars : bars.concat(more).toSorted((a, b) => a.call - b.call)

/** The run's history, at a pace that one can read. */
function useSlowRun() {
  const pace = useStore((s) => (s.playing ? READING_MS : 0))
  const run = useStore(
    useShallow(({ lab, operations, frame, stories }) => ({ lab, records: operations, frame, stories })),
  )
  const { lab, records, frame, stories } = useThrottled(run, pace)
  const acted = useMemo(
    () => (lab?.view.requestIn === undefined || frame === null ? NO_BARS : actionBars(lab.view, frame.view, stories)),
    [lab, frame, stories],
  )
  return { records, at: frame?.moment.at ?? 0, acted }
}

/** The ledger's verdicts on these requests. */
function judge(ids: readonly string[]): JudgedAnswer[] {
  const { lab, frame, operations } = useStore.getState()
  const listed = operations.filter(({ id }) => ids.includes(id))
  return lab === null || frame === null ? [] : answersIn(lab.engine, listed, frame.seq)
}

/** Stops at a request's answer, or at its start if it has none. */
function onGo({ id, call }: Bar): void {
  const { playing, operations } = useStore.getState()
  if (playing) actions.toggle()
  actions.seek(operations.find((record) => record.id === id)?.return ?? call)
}

/** The latest wrong answer, after the operation that it conflicts with. None while a workload is playing. */
function conflictOf(state: PageState): string[] {
  const wrong = state.playing && state.frame?.world.workload ? undefined : answersOf(state).findLast(isWrong)
  return wrong === undefined ? [] : [...(wrong.against === null ? [] : [wrong.against]), wrong.operation]
}

/** The engine's own verdict, used when the page has dropped the run's earliest operations. */
function RunVerdict({ shown }: { shown: number }) {
  const broken = useStore(({ violations, frame }) =>
    violations.find(({ monitor, at }) => monitor === LINEARIZABILITY && at <= (frame?.moment.at ?? 0)),
  )
  const watched = useStore(({ frame }) => frame?.watched.find(({ monitor }) => monitor === LINEARIZABILITY))
  const verdict = broken ? 'illegal' : watched && watched.undecided === null ? 'ok' : 'unknown'
  const how = watched ? 'The engine checked every answer as the run went.' : 'This run is too long to be judged here.'
  const reason = `${how} Shown are the last ${NUMBERS.format(shown)} operations.`
  return (
    <VerdictBox verdict={verdict} heading={LINEARIZABLE[verdict]} reason={reason}>
      {broken && (
        <p className="verdict-proof">
          <button type="button" className="verdict-who text-link" onClick={() => actions.seek(broken.at)}>
            {formatInstant(broken.at)}
          </button>{' '}
          {broken.text}
        </p>
      )}
    </VerdictBox>
  )
}
