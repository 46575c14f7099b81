import { useMemo } from 'react'
import type { AnyRun, Branch } from '../../../engine/messages.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { forkOf } from '../../frame/dock/fork.ts'
import { contrast, type Outcome, outcomesOf, sentenceOf } from './outcomes.ts'
import { useBranchOutcomes } from './use-outcomes.ts'
import { features } from '../../core/features.ts'
import { willOpen } from '../../core/open/pending.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useReadable, wholeState } from '../../frame/controls/use-throttled.ts'
import './before-and-now.css'

/** After an action in the past: what the old future led to, beside what the new one leads to. */
export function BeforeAndNow() {
  const branch = useStore(({ tree, rewound }) => tree.branches.find(({ id }) => id > (rewound?.newestId ?? Infinity)))
  const run = useStore((s) => s.run)
  return branch === undefined || run === null ? null : <Futures branch={branch} run={run} />
}

function Futures({ branch, run }: { branch: Branch; run: AnyRun }) {
  const playing = useStore((s) => s.playing)
  const { stories, violations, reached } = useReadable(wholeState)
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
      <Button
        className="small"
        title={`Put the ${isBack ? 'new' : 'old'} future on the stage`}
        onClick={() => goToBranch(branch.id)}
      >
        Switch
      </Button>
      <Button
        className="small"
        title="Show both futures side by side"
        onClick={() => willOpen(features.compareBranch(branch.id))}
      >
        Compare
      </Button>
    </section>
  )
}

export function goToBranch(id: number): void {
  actions.closeDialog()
  actions.switchBranch(id)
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
