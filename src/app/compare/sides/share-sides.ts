import { ENGINE_VERSION } from '../../../kernel/version.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { ReadRun } from '../../../files/saved-runs/read.ts'
import { writeHandIn } from '../../../files/saved-runs/file.ts'
import { answerOfPlan, ONE_FUTURE, type SharedRun } from '../../../files/saved-runs/shared-run.ts'
import { fileName, save } from '../../frame/controls/save.ts'
import { addressOf } from '../../core/keep/shared-now.ts'
import { useStore } from '../../core/store.ts'
import { arrivalOf } from '../arrival.ts'
import type { Packed } from '../share-comparison.ts'
import type { ScriptedRun } from '../../core/worker/engine-client.ts'
import { pausePageBehind, sideShown } from './open-sides.ts'
import { playSides, startSides } from './sides-controller.ts'
import { fingerprints, settledSides } from './sides-engines.ts'
import { type SideShown, useSides } from './sides-state.ts'
import { withBeats } from './story.ts'
import { answerFieldsOf } from '../../../files/scenario/answer-fields.ts'

/** Packs both clusters at the current moment for sharing; null if their engines do not answer. */
export async function sharedSides(): Promise<Packed | null> {
  const both = await sidesOnShow('')
  return both && { ...both, address: addressOf(both.shared, both.lab, both.other).address }
}

/** Saves a solved challenge, so that it can be verified by replay. Returns the file's name. */
export async function handInSides(id: string, student: string): Promise<string | null> {
  const both = await sidesOnShow(id)
  if (both === null) {
    useSides.setState({ problem: 'The run changed while it was being saved. Try again.' })
    return null
  }
  const text = writeHandIn(both.lab, both.shared)
  const name = fileName([student, id.replace('/', '-'), 'hand-in'], 'json')
  save(name, new Blob([text], { type: 'application/json' }))
  return name
}

/** A built-in comparison is referenced by id; a custom one is included in full. */
export async function sidesOnShow(id: string): Promise<{ lab: AnyLab; other: AnyLab; shared: SharedRun } | null> {
  playSides(false)
  const sides = await settledSides()
  const prints = await fingerprints()
  const { plan, until } = useSides.getState()
  if (sides === null || prints === null || plan === null) return null
  const [a, b] = sides
  if (a.frame === null || b.frame === null) return null
  const { title, about, script } = plan
  const { speed } = useStore.getState()
  const isPaced = plan.conclusion !== undefined && speed === plan.pacedSpeed
  const shared: SharedRun = {
    ...doneIn(a),
    plan: { id, title, about, until, script, expectations: a.expected, ...answerOfPlan(plan) },
    moment: a.frame.moment,
    view: { panel: null, selected: null, speed, ...(isPaced && { auto: true }) },
    fingerprint: prints[0],
    futures: ONE_FUTURE,
    beside: {
      names: [a.name, b.name],
      branch: null,
      ...doneIn(b),
      ...(b.run.lab !== a.run.lab && { expectations: b.expected }),
      ...(JSON.stringify(b.script) !== JSON.stringify(script) && { script: b.script }),
      until,
      moment: b.frame.moment,
      fingerprint: prints[1],
    },
  }
  return { lab: a.lab.engine, other: b.lab.engine, shared }
}

/** The script replays itself, so only commands up to the user's last one are shared. */
function doneIn({ run, fired }: SideShown): Pick<SideShown, 'run' | 'fired'> {
  const byHand = run.commands.some(({ scripted }) => scripted !== true)
  return byHand ? { run, fired } : { run: { ...run, commands: [] }, fired: [] }
}

/** Opens a shared two-lab comparison and checks both fingerprints. */
export async function openSharedSides({ lab, besideLab, shared }: ReadRun): Promise<boolean> {
  const { run, plan, fired, moment, view, fingerprint, beside } = shared
  if (beside === undefined) return false
  const { id = '', title = 'Comparison', about = '', script = [], challenge = null, together = [] } = plan ?? {}
  const a = await shownOf(beside.names[0], lab, { run, fired, script, expected: plan?.expectations ?? [] })
  const b = await shownOf(beside.names[1], besideLab, {
    run: beside.run,
    fired: beside.fired,
    script: beside.script ?? script,
    expected: beside.expectations ?? [],
  })
  if (a === null || b === null) return false
  const words = { title, about, ...answerFieldsOf(plan?.scene ?? {}) }
  const pacedSpeed = view.auto ? view.speed : undefined
  const shown = withBeats({ id, ...words, pacedSpeed, script, steps: [], recap: [], challenge, together })
  startSides(shown, [a, b], beside.until, { moments: [moment, beside.moment], playing: false })
  useSides.setState({ done: run.commands.filter(({ scripted }) => scripted !== true).length })
  await pausePageBehind(lab.id, view.speed)
  await settledSides()
  const reached = await fingerprints()
  if (reached !== null) useSides.setState({ arrival: arrivalOf(reached, [fingerprint, beside.fingerprint]) })
  return true
}

/** A shared run is replayed by this release's engine. */
const shownOf = (name: string, lab: AnyLab, { run, ...scripted }: ScriptedRun) =>
  sideShown(name, lab, { ...scripted, run: { ...run, engine: ENGINE_VERSION, labVersion: lab.version } })
