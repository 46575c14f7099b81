import { fail, ok, type Result } from '../../../../base/result.ts'
import type { Script } from '../../../../contract/script/script.ts'
import { writeLink } from '../../../../files/saved-runs/link.ts'
import { ONE_FUTURE, type SharedRun } from '../../../../files/saved-runs/shared-run.ts'
import { sidesOnShow } from '../../../compare/sides/share-sides.ts'
import { sharedNow } from '../../../core/keep/shared-now.ts'
import { useStore } from '../../../core/store.ts'
import { runOwner } from '../../../core/worker/filters.ts'
import { fitsAddress, queryOf } from '../../../play/survey/address.ts'
import { useSurvey } from '../../../play/survey/session.ts'

/** Pauses, and makes a short link to the moment on screen, from its `?` or `#` on. Null if the run keeps changing. */
export async function hallLink(): Promise<Result<string> | null> {
  const { mode, lab, dialog } = useStore.getState()
  const { chart } = useSurvey.getState()
  if (dialog === 'survey' && chart)
    return fitsAddress(chart.parameters)
      ? ok(`?${queryOf(chart.parameters)}`)
      : fail('This chart’s run is too long for a link. Hand out the HTML file from the chart’s Share.')
  if (mode.type === 'comparison') {
    const both = await sidesOnShow('')
    return both && ok(`#${await writeLink(both.lab, withoutNotes(both.shared), both.other)}`)
  }
  if (runOwner()?.recording !== undefined) return fail('A recording has no link. Hand out its file from Share.')
  const shared = await sharedNow()
  return shared && lab && ok(`#${await writeLink(lab.engine, onlyThisMoment(shared))}`)
}

/** A built-in scenario costs only its name. Any other is left out, with its words and all that is still to come. */
function onlyThisMoment(shared: SharedRun): SharedRun {
  const { run, plan, moment, view } = shared
  const commands = run.commands.filter(({ at }) => at <= moment.at)
  return {
    ...shared,
    ...(!plan?.id && { plan: null, fired: [], run: { ...run, commands } }),
    futures: ONE_FUTURE,
    view: { ...view, panel: null, selected: null },
  }
}

/** Two sides need their script and its headlines, but no other words or expectations. */
function withoutNotes(shared: SharedRun): SharedRun {
  const { plan, beside } = shared
  return {
    ...shared,
    plan: plan && { ...plan, about: '', script: plan.script.map(withHeadlineOnly), expectations: [] },
    ...(beside && {
      beside: { ...beside, expectations: [], ...(beside.script && { script: beside.script.map(withHeadlineOnly) }) },
    }),
  }
}

function withHeadlineOnly(part: Script[number]): Script[number] {
  const { why: _, ...rest } = part
  return { ...rest, say: null }
}
