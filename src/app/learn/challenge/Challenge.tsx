import { nameIds } from '../../../base/names.ts'
import { formatInstant } from '../../../base/units.ts'
import type { Challenge as Task, Judged } from '../../../files/scenario/challenge.ts'
import { useAssigned } from '../../../ui/assigned.ts'
import { Button, QuietButton } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { onDemand } from '../../../ui/later.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { forPointer } from '../../frame/caption/CaptionView.tsx'
import { openBuiltIn } from '../../core/open/open-actions.ts'
import type { PlannedScenario } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { isByUser } from '../../core/time/next-stop.ts'
import { handIn } from './hand-in.ts'
import { scrollable } from '../../../ui/controls/scrollable.ts'
import { HandInForm, NextChallenge, useSolved } from './SolvedActions.tsx'
import { TOOL_WORDS } from '../lesson/tool-words.ts'
import { useGlossary } from '../lesson/use-glossary.ts'
import { useHints } from './use-hints.tsx'
import { useJudged } from './use-judged.ts'
import { Words } from '../lesson/Words.tsx'
import { willOpen } from '../../core/open/pending.ts'
import '../lesson/lesson.css'
import './challenge.css'

const KeepAnswer = onDemand(async () => (await import('../assignment/KeepAnswer.tsx')).KeepAnswer)

interface Props {
  scenario: PlannedScenario
  task: Task
}

/** The challenge card: the goal, the moves that are left, and the verdict. */
export function Challenge({ scenario, task }: Props) {
  const judged = useJudged(task)
  return (
    <section className="lesson challenge" aria-label="Exercise" data-verdict={judged.verdict}>
      {judged.verdict === 'met' ? (
        <Solved scenario={scenario} task={task} />
      ) : (
        <Attempt key={scenario.id} scenario={scenario} task={task} judged={judged} />
      )}
    </section>
  )
}

function Attempt({ scenario, task, judged }: Props & { judged: Judged }) {
  const glossary = useGlossary()
  const hints = useHints(task)
  const hasMoved = useStore((s) => s.run?.commands.some(isByUser) === true)
  return (
    <>
      <div key={hints.asked} className="lesson-text" ref={scrollable} aria-live="polite">
        <h2>
          <span>Goal</span> {nameIds(task.goal)}
        </h2>
        <Words text={[...hints.texts, scenario.about].join('\n\n')} glossary={glossary} />
      </div>
      <div className="challenge-side">
        <Moves judged={judged} />
        <footer>
          <Verdict judged={judged} />
          {hints.button}
          <Tool disabled={hasMoved ? null : 'You have made no move yet'} onClick={actions.undo}>
            <Icon name="undo" />
            Undo
          </Tool>
          <Button onClick={() => startAgain(scenario)}>Start again</Button>
        </footer>
      </div>
    </>
  )
}

/** A challenge from a user's file has no name to open it by, so its run is rewound instead. */
function startAgain({ id }: PlannedScenario): void {
  if (id === '') willOpen(import('./rewind-challenge.ts').then(({ rewindChallenge }) => rewindChallenge()))
  else openBuiltIn(id)
}

function Verdict({ judged: { verdict, over } }: { judged: Judged }) {
  const isOver = over.length > 0
  // A move that is made in a pause shows no effect until time runs.
  const isWaiting = useStore(
    ({ playing, run, frame }) => !playing && frame !== null && run?.commands.findLast(isByUser)?.at === frame.moment.at,
  )
  const open = isWaiting ? 'Not solved yet: press Play' : 'Not solved yet'
  return (
    <p className="challenge-verdict" role="status" data-failed={verdict !== 'open' || isOver || undefined}>
      {isOver ? 'That move is not allowed' : verdict === 'missed' ? 'Goal missed' : open}
    </p>
  )
}

/** The allowed tools, how much of each is used, and where to find it. */
function Moves({ judged: { uses } }: { judged: Judged }) {
  const counted = uses.filter(({ most }) => most !== null)
  const free = uses.filter(({ most }) => most === null).map(({ tool }) => TOOL_WORDS[tool].name.toLowerCase())
  return (
    <ul className="plain-list challenge-moves" aria-label="Allowed moves" ref={scrollable}>
      {counted.map(({ tool, used, most }) => (
        <li key={tool} data-over={used > (most ?? 0) || undefined}>
          {TOOL_WORDS[tool].name} <b>{most === 0 ? 'not allowed' : `${used} of ${most}`}</b>
          {most !== 0 && <small>{forPointer(TOOL_WORDS[tool].place)}</small>}
        </li>
      ))}
      {free.length > 0 && <li className="challenge-free">Unlimited: {free.join(', ')}</li>}
    </ul>
  )
}

function Solved({ scenario, task }: Props) {
  const glossary = useGlossary()
  const at = useStore((s) => s.expectations[0]?.at ?? 0)
  const isAssigned = useAssigned(({ tasks }) => tasks.includes(scenario.id))
  useSolved(scenario)
  return (
    <>
      <div className="lesson-text" ref={scrollable} role="status">
        <h2>
          <span>
            <Icon name="check" /> Solved
          </span>{' '}
          {nameIds(task.goal)}
        </h2>
        <Words text={task.why || task.hints.join(' ')} glossary={glossary} />
      </div>
      <div className="challenge-side">
        {!isAssigned && <HandInForm handIn={handIn} />}
        <footer>
          <QuietButton onClick={() => actions.seek(at)}>Show {formatInstant(at)}</QuietButton>
          <Button onClick={() => startAgain(scenario)}>Start again</Button>
          {isAssigned ? <KeepAnswer id={scenario.id} /> : <NextChallenge after={scenario.id} />}
        </footer>
      </div>
    </>
  )
}
