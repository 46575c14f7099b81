import type { AnyLab } from '../../../features/definition/definition.ts'
import type { CoursePlace, Difficulty } from '../../../files/scenario/course.ts'
import { labAt } from '../../../features/definition/versions.ts'
import type { LabView } from '../../../ui/lab-view.ts'
import { engineLoaders } from './engines.ts'

/** Each lab's engine and view are separate chunks. */
const views = import.meta.glob<{ view: LabView<unknown> }>('../../../labs/*/view/index.tsx')

/** A scenario's entry in the picker. Ids such as `raft/leader-crash` are unique across kinds. Content loads lazily. */
export interface ScenarioEntry {
  id: string
  kind: 'scenario' | 'lesson' | 'challenge'
  /** A two-lab comparison names both labs: `raft+ring`. */
  lab: string
  title: string
  about: string
  /** In a word or two; empty for none. */
  topic: string
  /** A scenario's place in its lab's list. */
  listed?: number
  /** Of a listed scenario. */
  question?: string
  course?: CoursePlace
  /** The story that a lesson opens with. */
  story?: string
  difficulty?: Difficulty
  /** A challenge's goal, in one line. */
  goal?: string
  /** A challenge whose goal cannot be met. */
  impossible?: true
}

/** The labs that the page offers: those that have a view. */
export const labIds: readonly string[] = Object.keys(views)
  .map((path) => path.split('/').at(-3) as string)
  .toSorted()

/** Loads a lab's engine and view; null if the id is unknown. `version` is that of a saved run. */
export async function loadLab(
  id: string,
  { version }: { version?: string } = {},
): Promise<{ engine: AnyLab; view: LabView<unknown> } | null> {
  const loadEngine = engineLoaders[id]
  const loadView = views[`../../../labs/${id}/view/index.tsx`]
  if (loadEngine === undefined || loadView === undefined) return null
  const [engine, { view }] = await Promise.all([loadEngine(), loadView()])
  return { engine: labAt(engine, version), view }
}

export { scenarioFile } from './engines.ts'
