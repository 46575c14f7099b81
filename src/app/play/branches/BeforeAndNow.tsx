import { useMemo } from 'react'
import type { AnyRun, Branch } from '../../../engine/messages.ts'
import { actions } from '../../core/actions.ts'
import { READING_MS, useSlowly } from '../../frame/controls/use-throttled.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { forkOf } from '../../frame/dock/fork.ts'
import { contrast, type Outcome, outcomesOf, sentenceOf } from './outcomes.ts'
import { useBranchOutcomes } from './use-outcomes.ts'
import { features } from '../../core/features.ts'
import { willOpen } from '../../core/open/pending.ts'
import './before-and-now.css'

/** After an action in the past: what the old future led to, beside what the new one leads to. */
export function BeforeAndNow() {
  const branch = useStore(({ tree, rewound }) => tree.branches.find(({ id }) => id > (rewound?.newestId ?? Infinity)))
  const run = useStore((s) => s.run)
  return branch === undefined || run === null ? null : <Futures branch={branch} run={run} />
}

const wholeState = (state: PageState): PageState => state

function Futures({ branch, run }: { branch: Branch; run: AnyRun }) {
  const playing = useStore((s) => s.playing)
  const { stories, violations, reached } = useSlowly(wholeState, playing ? READING_MS : 0)
  const isBack = useStore((s) => s.rewound?.isBack === true)
  const from = forkOf(branch.commands, run.commands).at
  const hidden = useBranchOutcomes(branch, from)
  const shown = useMemo(() => outcomesOf({ stories, violations }, from, reached), [stories, violations, from, reached])
  const [before, now] = hidden === null ? [] : isBack ? contrast(shown, hidden) : contrast(hidden, shown)
  const isSame = before != null && before === now
  return (
    <section className="futures" aria-label="Before and now">
      <dl>
        <Future name="Before" isShown={isBack} outcome={before} none="Nothing happened." />
        <Future
          name="Now"
          isShown={!isBack}
          outcome={isSame ? null : now}
          none={isSame ? 'The same so far.' : playing || isBack ? 'No result yet.' : 'No result yet. Press play.'}
        />
      </dl>
      <button
        type="button"
        className="button small"
        title={`Put the ${isBack ? 'new' : 'old'} future on the stage`}
        onClick={() => {
          actions.openDialog(null)
          actions.switchBranch(branch.id)
        }}
      >
        Switch
      </button>
      <button
        type="button"
        className="button small"
        title="Show both futures side by side"
        onClick={() => willOpen(features.compareBranch(branch.id))}
      >
        Compare
      </button>
    </section>
  )
}

interface FutureProps {
  name: string
  isShown: boolean
  /** Undefined while the engine replays the other branch. */
  outcome: Outcome | null | undefined
  none: string
}

function Future({ name, isShown, outcome, none }: FutureProps) {
  const text = outcome === undefined ? '…' : outcome === null ? none : sentenceOf(outcome)
  return (
    <div aria-current={isShown || undefined}>
      <dt>{name}: </dt>
      <dd>{text}</dd>
    </div>
  )
}
