import { useRef } from 'react'
import { who } from '../../../base/names.ts'
import type { OpenedServer } from '../../../features/rules/opened-server.ts'
import { actions } from '../../core/actions.ts'
import { useScale } from '../../frame/controls/use-shown.ts'
import { useStore } from '../../core/store.ts'
import { chosenServer, ownChoice } from '../../core/chosen-server.ts'
import { DecisionView } from './DecisionView.tsx'
import { Explorer } from './Explorer.tsx'
import { useFit } from './use-fit.ts'
import { Variables } from './Variables.tsx'
import { explainedMove } from '../../core/time/next-stop.ts'
import type { Decision } from '../../../features/rules/decision.ts'
import type { Variable } from '../../../features/rules/rulebook.ts'
import './open-server.css'

/** The inside of a server: its variables, and the rule that fired. */
export function OpenServer() {
  const opened = useStore((s) => s.frame?.opened)
  const isOwn = useStore((s) => ownChoice(s) !== null)
  const isStale = useStore((s) => JSON.stringify(chosenServer(s)) !== JSON.stringify(s.frame?.opened?.choice))
  const fontSize = 14 * useScale()
  if (opened === undefined) return <div aria-busy />
  return (
    <section
      className="open-server"
      aria-label={`Rules of ${who(opened.choice.server)}`}
      aria-busy={isStale}
      data-inside={opened.choice.server}
      onClickCapture={actions.closeMenu}
      style={{ fontSize }}
    >
      {isOwn ? <Explorer opened={opened} /> : <Exhibit opened={opened} />}
    </section>
  )
}

/** A server that a beat has opened. A question or a task shows the rule without a result. */
function Exhibit({ opened }: { opened: OpenedServer }) {
  const isUndecided = useStore(
    (s) => explainedMove(s) === undefined && ['ask', 'do'].includes(s.scenario?.steps[s.step]?.kind ?? ''),
  )
  const decision = isUndecided ? null : opened.latest
  const body = useRef<HTMLDivElement>(null)
  // A hall has little room, and the caption of a reveal gives the answer that the reason would repeat.
  const prefersCode = useStore((s) => s.presenting !== null && s.scenario?.steps[s.step]?.kind === 'reveal')
  useFit(body, prefersCode)
  return (
    <div ref={body} className="open-server-body" data-undecided={decision === null || undefined}>
      <div className="open-server-head">
        <h2>Rules of {who(opened.choice.server)}</h2>
      </div>
      <Variables
        isSaving={opened.isSaving}
        variables={relevantVariables(opened, decision)}
        changes={decision?.changes ?? []}
      />
      <DecisionView opened={opened} decision={decision} />
    </div>
  )
}

/** The variables that a beat shows. With a decided rule, these are only the ones that the tested lines of its procedure name. */
function relevantVariables(
  { variables, procedures, choice }: OpenedServer,
  decision: Decision | null,
): readonly Variable[] {
  const shown = procedures.find(({ rules }) => rules.some(({ id }) => id === choice.rule))
  if (decision === null || shown === undefined) return variables
  const tested = shown.rules.filter(({ id }) => decision.tests.some(({ rule }) => rule === id))
  const words = new Set(tested.flatMap(({ code }) => code.match(/\w+/g) ?? []))
  return variables.filter(({ name }) => words.has(name.replace(/\W.*/, '')))
}
