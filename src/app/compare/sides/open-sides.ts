import type { Pair } from '../../../lab/comparison/comparison.ts'
import type { Side, Sided } from '../../../lab/comparison/sides.ts'
import { openLab } from '../../actions.ts'
import { loadLab } from '../../open/catalogue.ts'
import { useStore } from '../../store.ts'
import { standOf, startSides, WATCHING } from './sides-controller.ts'
import type { SideShown } from './sides-state.ts'

/** Shows a scenario with two sides over the page; null, or why it cannot be shown. */
export async function openSides(sided: Sided, id: string): Promise<string | null> {
  const sides = await Promise.all(sided.sides.map(sideShown))
  const [a, b] = sides
  if (!a || !b) return `the page has no view for ${sided.sides[sides.indexOf(null)]?.lab.id}`
  const { title, about, steps, recap, challenge, together, until } = sided
  const { script, speed, question } = sided.sides[0].scenario
  const playing = steps.length === 0 && challenge === null
  const [first] = steps
  // An opening scene skips the wait for its first part.
  const start = first?.at ?? (id.endsWith('/intro') ? script[0]?.at : 0) ?? 0
  const at = { at: standOf({ at: start }) }
  startSides(
    { id, title, about, question, script, steps, recap, challenge, together },
    [a, b] as Pair<SideShown>,
    until,
    {
      playing,
      moments: [at, at],
    },
  )
  await coverPage(a.lab.engine.id, speed ?? WATCHING)
  return null
}

/** Pauses the ordinary page behind the comparison. */
export async function coverPage(lab: string, speed = WATCHING): Promise<void> {
  useStore.setState({ playing: false, dialog: 'sides', speed })
  if (useStore.getState().lab !== null) return
  await openLab(lab)
  useStore.setState({ playing: false, speed })
}

async function sideShown({ name, lab: engine, scenario }: Side): Promise<SideShown | null> {
  const lab = await loadLab(engine.id, { version: engine.version })
  if (lab === null) return null
  const { run, script, expectations: expected } = scenario
  return { ...NOTHING_TOLD, name, lab, expected, script, run, fired: [] }
}

export const NOTHING_TOLD = { frame: null, stories: [], operations: [], violations: [], expectations: [] } as const
