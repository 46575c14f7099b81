import { formatInstant } from '../../../../base/units.ts'
import { type Challenge, judge, type Judged } from '../../../../files/scenario/challenge.ts'
import { type EndedSide, isSidesGoalMet } from '../../../../files/comparison/sides-goal.ts'
import { useAssigned } from '../../../../ui/assigned.ts'
import { onDemand } from '../../../../ui/later.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import { scrollable } from '../../../../ui/controls/scrollable.ts'
import { HandInForm, NextChallenge, useSolved } from '../../../learn/challenge/SolvedActions.tsx'
import { useHints } from '../../../learn/challenge/use-hints.tsx'
import { TOOL_WORDS } from '../../../learn/lesson/tool-words.ts'
import { openBuiltIn } from '../../../core/open/open-actions.ts'
import { Words } from '../../../learn/lesson/Words.tsx'
import { handInSides, sidesOnShow } from '../share-sides.ts'
import { type SideShown, type SidesPlan, useSides } from '../sides-state.ts'
import '../../../learn/lesson/lesson.css'
import '../../../learn/challenge/challenge.css'

const KeepAnswer = onDemand(async () => (await import('../../../learn/assignment/KeepAnswer.tsx')).KeepAnswer)

const VERDICTS = { open: '', met: 'Goal met', spoiled: 'Too many moves', missed: 'Goal missed' } as const

/** A two-lab challenge: goal, budget and verdict. */
export function SidesTask({ plan, task }: { plan: SidesPlan; task: Challenge }) {
  const sides = useSides((s) => s.sides)
  const until = useSides((s) => s.until)
  const hints = useHints(task)
  const isAssigned = useAssigned(({ tasks }) => tasks.includes(plan.id))
  if (sides === null) return null
  const at = sides[0].frame?.moment.at ?? 0
  const own = sides[0].run.commands.filter(({ scripted }) => scripted !== true)
  const ended = at >= until
  const { verdict, uses } = judge(sides[0].lab.engine, task, own, {
    ok: ended ? isSidesGoalMet(plan.together, [endOf(sides[0]), endOf(sides[1])], until) : null,
    at: null,
  })
  const isSolved = plan.id !== '' && verdict === 'met'
  return (
    <section className="lesson challenge" aria-label="Exercise" data-verdict={verdict}>
      <div key={hints.asked} className="lesson-text" ref={scrollable} aria-live="polite">
        <h2>
          <span>{verdict === 'met' ? 'Solved' : 'Goal'}</span> {task.goal}
        </h2>
        <Words
          text={verdict === 'met' ? task.why || task.hints.join(' ') : [...hints.texts, plan.about].join('\n\n')}
          glossary={[]}
        />
      </div>
      <div className="challenge-side">
        {isSolved && !isAssigned ? (
          <HandInForm handIn={(student) => handInSides(plan.id, student)} />
        ) : (
          <Moves uses={uses} />
        )}
        <footer>
          <p className="challenge-verdict" role="status" data-failed={(ended && verdict !== 'met') || undefined}>
            {ended ? VERDICTS[verdict] : `Checked at ${formatInstant(until)}`}
          </p>
          {verdict !== 'met' && hints.button}
          {plan.id !== '' && <Tool onClick={() => openBuiltIn(plan.id)}>Start again</Tool>}
          {verdict === 'met' && <Solved {...plan} />}
          {isSolved &&
            (isAssigned ? <KeepAnswer id={plan.id} solution={sidesOnShow} /> : <NextChallenge after={plan.id} />)}
        </footer>
      </div>
    </section>
  )
}

function Solved(challenge: { id: string; title: string }) {
  useSolved(challenge)
  return null
}

function Moves({ uses }: Pick<Judged, 'uses'>) {
  return (
    <ul className="challenge-moves plain-list" aria-label="Allowed moves">
      {uses.map(({ tool, used, most }) => (
        <li key={tool} data-over={(most !== null && used > most) || undefined}>
          {TOOL_WORDS[tool].name} <b>{most === null ? used : `${used} of ${most}`}</b>
        </li>
      ))}
    </ul>
  )
}

const endOf = ({ lab, operations, expectations }: SideShown): EndedSide => ({
  lab: lab.engine,
  operations,
  expectations,
})
