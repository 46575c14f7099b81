import { useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { SharedRun } from '../../../files/saved-runs/shared-run.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useStore } from '../../core/store.ts'
import { save } from '../../frame/controls/save.ts'
import { isAtAnswer } from '../../core/time/cues.ts'

export interface FilePartProps {
  lab: AnyLab
  shared: SharedRun
  /** Builds a file name with this extension. */
  name(extension: string): string
}

/** Exports the run up to the displayed moment as a scenario file, to edit or to run on the command line. */
export function ScenarioPart({ lab, shared, name }: FilePartProps) {
  const [problem, setProblem] = useState<string | null>(null)
  const isWithin = useStore(({ frame }) => frame !== null && frame.until <= shared.moment.at)
  const write = async () => {
    const { at } = shared.moment
    const state = useStore.getState()
    const { violations } = state
    const broken = [...new Set(violations.filter((one) => one.at <= at).map(({ monitor }) => monitor))]
    const { title = `A run of ${lab.about.title}`, about = '' } = shared.plan ?? {}
    const until = {
      title: `${title}, up to ${formatInstant(at)}`,
      about,
      // Only the untouched run at its end bears the answer out.
      ...(isAtAnswer(state) && { question: state.question, conclusion: state.scenario?.conclusion }),
      until: at,
      broken,
      picture: shared.view.picture,
    }
    const { writeScenario } = await import('../../../files/scenario/scenario-export.ts')
    const out = await writeScenario(lab, shared.run, until)
    setProblem(out.ok ? null : `${out.error}.`)
    if (out.ok) save(name('scenario.json'), new Blob([out.value], { type: 'application/json' }))
  }
  const reach = isWithin ? 'includes the remaining events of this instant' : 'plays up to this moment'
  return (
    <>
      <Button title={`An editable script for this page or the command line. It ${reach}`} onClick={() => void write()}>
        Scenario
      </Button>
      {problem !== null && <p role="alert">{problem}</p>}
    </>
  )
}
