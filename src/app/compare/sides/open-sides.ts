import type { Side, Sided } from '../../../files/comparison/sides.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { openLab, actions } from '../../core/actions.ts'
import { loadLab } from '../../core/open/catalogue.ts'
import { useStore } from '../../core/store.ts'
import { NOTHING_TOLD, type ScriptedRun } from '../../core/worker/engine-client.ts'
import { autoplay, isMotionReduced } from '../../core/time/autoplay.ts'
import { registerComparison } from '../../core/stops/on-screen.ts'
import { DEFAULT_SPEED, playSides, startSides, stopSides } from './sides-controller.ts'
import { type SideShown, type SidesPlan, useSides } from './sides-state.ts'
import { keepLeftSides } from './left-sides.ts'
import { instantBefore, withBeats } from './story.ts'
import { modes } from '../../core/mode-actions.ts'
import { halt, playAt } from '../../core/time/playback.ts'
import { answerFieldsOf } from '../../../files/scenario/answer-fields.ts'
import { sidesRun } from './sides-run.ts'

useStore.subscribe(({ dialog, mode }, before) => {
  if (mode.type !== 'comparison') return before.mode.type === 'comparison' && stopSides()
  if (dialog !== before.dialog && dialog !== null) playSides(false)
})

keepLeftSides()

registerComparison(sidesRun, () => useStore.getState().mode.type === 'comparison' && useSides.getState().plan !== null)

/** Shows a scenario with two sides over the page; null, or why it cannot be shown. */
export async function openSides(sided: Sided, id: string): Promise<string | null> {
  const runs: NonNullable<SidesPlan['runs']>[number][] = []
  for (const { sides, until } of sided.runs ?? [sided]) {
    const [a, b] = await Promise.all(sides.map(atStart))
    if (!a || !b) return `the page has no view for ${sides[a ? 1 : 0].lab.id}`
    runs.push({ sides: [a, b], until, question: sides[0].scenario.question })
  }
  const [a, b] = (runs[0] as (typeof runs)[number]).sides
  const { title, about, steps, recap, challenge, together, until } = sided
  const { script, speed } = sided.sides[0].scenario
  const words = { title, about, ...answerFieldsOf(sided.sides[0].scenario) }
  const pacedSpeed = id === '' && speed !== undefined ? undefined : (speed ?? DEFAULT_SPEED)
  const playing = steps.length === 0 && challenge === null && !isMotionReduced() && !autoplay.isOff
  const [first] = steps
  // A story skips the wait for its first part.
  const start =
    first?.at ?? challenge?.opensAt ?? (script.some(({ next }) => next !== undefined) ? script[0]?.at : 0) ?? 0
  const at = { at: instantBefore({ at: start }) }
  const plan = withBeats({
    id,
    ...words,
    pacedSpeed,
    script,
    steps,
    recap,
    challenge,
    together,
    runs,
    source: sided.source,
  })
  startSides(plan, [a, b], until, { playing, moments: [at, at] })
  await pausePageBehind(a.lab.engine.id, speed ?? DEFAULT_SPEED)
  return null
}

/** Pauses the ordinary page behind the comparison. */
export async function pausePageBehind(lab: string, speed: number): Promise<void> {
  const { id = '', title = '' } = useSides.getState().plan ?? {}
  modes.compare(id, title)
  actions.openDialog(null)
  actions.endWelcome()
  playAt(speed)
  if (useStore.getState().lab !== null) return
  await openLab(lab)
  halt()
  playAt(speed)
}

/** Loads the view of a side's lab. Null if the page has none. */
export async function sideShown(name: string, engine: AnyLab, scripted: ScriptedRun): Promise<SideShown | null> {
  const lab = await loadLab(engine.id, { version: engine.version })
  return lab && { ...NOTHING_TOLD, ...scripted, name, lab }
}

const atStart = ({ name, lab, scenario: { run, script, expectations: expected } }: Side) =>
  sideShown(name, lab, { run, script, expected, fired: [] })
