import { formatInstant, type Micros } from '../../../base/units.ts'
import type { AnyRun, Branch } from '../../../engine/messages.ts'
import { settingsBefore } from '../../../features/definition/run-settings.ts'
import { commandText } from '../../../features/narration/common-story.ts'
import { actions } from '../../core/actions.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { useStore } from '../../core/store.ts'
import { DeletedBranch } from './DeletedBranch.tsx'
import { forkOf } from '../../frame/dock/fork.ts'
import { BeforeAndNow, goToBranch } from './BeforeAndNow.tsx'
import { type Outcome, outcomesOf, sentenceOf, summaryOf } from './outcomes.ts'
import { useBranchOutcomes } from './use-outcomes.ts'
import { features } from '../../core/features.ts'
import { willOpen } from '../../core/open/pending.ts'
import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import './branches.css'

/** Lets the user switch to, rename or delete the run's branches. */
export function BranchesDialog() {
  const { name, branches } = useStore((s) => s.tree)
  const reached = useStore((s) => s.reached)
  const stories = useStore((s) => s.stories)
  const violations = useStore((s) => s.violations)
  const commands = useStore((s) => s.run?.commands) ?? []
  const forks = branches.map((branch) => forkOf(branch.commands, commands).at)
  const from = Math.min(...forks)
  const words = useWords(commands, branches.at(-1)?.commands)
  return (
    <Modal title="Branches">
      <p className="dim">
        When you act in the past, the old future is kept as a branch. You can return to it at any time.
      </p>
      <BeforeAndNow />
      <ul className="branches">
        <li aria-current="true">
          <Name id={null} name={name} />
          <p>
            <Results outcomes={outcomesOf({ stories, violations }, Number.isFinite(from) ? from : 0, reached)} />
            {words} On show, seen up to {formatInstant(reached)}.
          </p>
        </li>
        {branches.map((branch, i) => (
          <Row key={branch.id} branch={branch} from={forks[i] ?? 0} />
        ))}
      </ul>
      <DeletedBranch />
      {branches.length === 0 && <p>There is one future so far. Go back in time and do something else.</p>}
      <footer>
        <span className="dim">Or beside the same run with another seed, or one setting changed:</span>
        <Button onClick={() => actions.openDialog('whatIf')}>What if…</Button>
      </footer>
    </Modal>
  )
}

function Row({ branch, from }: { branch: Branch; from: Micros }) {
  const { id, name, reached } = branch
  const shown = useStore((s) => s.run?.commands)
  const words = useWords(branch.commands, shown)
  const outcomes = useBranchOutcomes(branch, from)
  return (
    <li>
      <Name id={id} name={name} />
      <p>
        <Results outcomes={outcomes ?? []} />
        {words}
      </p>
      <span className="branches-tools">
        <PrimaryButton className="small" aria-label={`Go to ${name}`} onClick={() => goToBranch(id)}>
          Go there
        </PrimaryButton>
        <Button
          className="small"
          aria-label={`Compare with ${name}`}
          onClick={() => willOpen(features.compareBranch(id))}
        >
          Compare
        </Button>
        <Button className="small" aria-label={`Delete ${name}`} onClick={() => actions.deleteBranch(id)}>
          Delete
        </Button>
      </span>
      <small className="dim">seen up to {formatInstant(reached)}</small>
    </li>
  )
}

/** What happened in a branch. */
function Results({ outcomes }: { outcomes: readonly Outcome[] }) {
  const text = summaryOf(outcomes).map(sentenceOf).join(' ')
  return text !== '' && <strong className="branches-results">{text} </strong>
}

/** Describes when and how a branch diverges from another. */
function useWords(commands: AnyRun['commands'], other: AnyRun['commands'] | undefined): string {
  const run = useStore((s) => s.run)
  const lab = useStore((s) => s.lab?.engine ?? null)
  if (run === null || lab === null || other === undefined) return ''
  const { at, own } = forkOf(commands, other)
  const parts = `Parts at ${formatInstant(at)}; then`
  if (own.length === 0) return `${parts} nothing was done.`
  const said = own.slice(0, MOST_SAID).map((timed) => {
    const { at: when, command, scripted } = timed
    const before = settingsBefore(lab, { ...run, commands }, timed)
    const actor = scripted === true ? 'the scenario' : 'you'
    return `${actor} ${commandText(lab, command, run.setup.processes, before)} (${formatInstant(when)})`
  })
  const more = own.length - said.length
  return `${parts} ${said.join(', ')}${more > 0 ? ` and ${more} more` : ''}.`
}

const MOST_SAID = 3

function Name({ id, name }: { id: number | null; name: string }) {
  return (
    <input
      key={name}
      className="branches-name"
      aria-label={id === null ? 'Name of the branch on show' : `Name of ${name}`}
      defaultValue={name}
      maxLength={60}
      onKeyDown={(event) => event.key === 'Enter' && event.currentTarget.blur()}
      onBlur={({ currentTarget }) => {
        const given = currentTarget.value.trim()
        if (given === '') currentTarget.value = name
        else if (given !== name) actions.nameBranch(id, given)
      }}
    />
  )
}
