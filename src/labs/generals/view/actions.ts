import type { ProcessId } from '../../../kit/index.ts'
import type { Action, LabProps } from '../../../ui/index.ts'
import type { GeneralsView, PersonView } from '../view-model/view-types.ts'
import { actOn } from '../view-model/act-on.ts'
import { canLie, personOf, PLANS } from '../view-model/describe.ts'
import { type Lie, lieEffect, stopLying } from '../view-model/lie.ts'

/** This lab's entries in a process's menu: the ways to lie, and a traitorous general's orders. */
export function offers(view: GeneralsView, id: ProcessId): readonly (readonly Action[])[] {
  const person = personOf(view, id)
  if (person === undefined || !canLie(view, person)) return []
  const disabled = refusalOf(view, person)
  const plans = PLANS.filter(({ plan }) => plan !== person.traitor).map(({ plan, says }) => ({
    id: `traitor-${plan}`,
    label: `Traitor: ${says}`,
    disabled,
    command: actOn(id, { type: 'traitor', plan }),
  }))
  if (person.role === 'replica' && person.traitor !== null)
    return [[{ id: 'stop-lying', label: 'Stop lying', disabled, command: stopLying(id) }, ...plans]]
  return view.council === null || person.traitor === null ? [plans] : [plans, lines(view, person, disabled)]
}

/** A general that has decided sends nothing more in this run. */
function refusalOf(view: GeneralsView, { id, status, standing }: PersonView): string | null {
  if (status !== 'up') return `${id} is ${status}`
  if (view.council === null || standing === 'waits') return null
  return `${id} has already spoken: use the Liars tab to start again`
}

function lines(view: GeneralsView, { id, lines: said }: PersonView, disabled: string | null): Action[] {
  return listeners(view, id).flatMap((to) =>
    (['attack', 'retreat'] as const)
      .filter((value) => said[to] !== value)
      .map((value) => ({
        id: `tell-${to}-${value}`,
        label: `Tell ${to}: ${value}`,
        disabled,
        command: actOn(id, { type: 'tell', to, value }),
      })),
  )
}

/** A general's receivers. Nobody sends to the commander. */
export const listeners = (view: GeneralsView, id: ProcessId): ProcessId[] =>
  view.people.filter((one) => one.role === 'lieutenant' && one.id !== id).map((one) => one.id)

/** Makes a participant a traitor, from the stage or a panel. */
export function lie({ view, begin, dispatch }: LabProps<GeneralsView>, id: string, how: Lie): void {
  const { begin: run, commands: [first, ...also] = [] } = lieEffect(view, begin !== undefined, id, how)
  if (run !== undefined) begin?.(run)
  if (first !== undefined) dispatch(first, also)
}
