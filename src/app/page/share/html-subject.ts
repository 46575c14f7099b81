import { hasNotes, type LessonFile, writeLessonLink } from '../../../files/saved-runs/lesson-link.ts'
import { sharedSides } from '../../compare/sides/share-sides.ts'
import type { SidesPlan } from '../../compare/sides/sides-state.ts'
import { chosenServer } from '../../core/chosen-server.ts'
import { labIds } from '../../core/open/catalogue.ts'
import type { PlannedScenario } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import type { HtmlSubject } from '../../share/html-file/HtmlPart.tsx'
import { fileOf } from '../../teach/maker/draft.ts'
import { isPlayedByHand, playedDraft } from '../../teach/maker/played-draft.ts'

/** The story or lesson on screen, or else the user's actions, or else the moment that `address` opens. */
export function htmlSubject(address: string): HtmlSubject {
  const state = useStore.getState()
  const { lab, scenario, detour, run } = state
  const id = lab?.engine.id ?? ''
  // The file may begin before a server has joined.
  const inside = run?.setup.processes.find((one) => one.id === chosenServer(state)?.server)?.id
  const own = (says: string, link: () => Promise<string>): HtmlSubject => ({
    name: [id, 'run'],
    says,
    labs: [id],
    content: async () => ({ query: { theme: state.theme, ...(inside && { inside }) }, link: await link() }),
  })
  if (!scenario?.steps.length && isPlayedByHand(state)) return own('Each click plays one of your actions.', playedLink)
  const hasStorySetup = JSON.stringify(detour?.run.setup) === JSON.stringify(run?.setup)
  const told = scenario ?? (hasStorySetup ? detour?.scenario : undefined)
  if (told && (told.id || told.source)) {
    // A scenario that came in a link has no source, but may have another seed.
    const seed = told.runs === undefined ? run?.setup.seed : undefined
    return toldSubject({ ...told, seed }, [id, told.title], [id, ...labsOf(told)])
  }
  return own('This run, waiting at this moment.', async () => linkIn(address))
}

/** Only the file with all labs has the comparisons. */
export function sidesSubject(plan: SidesPlan): HtmlSubject {
  const name = ['comparison', plan.title]
  if (plan.id || plan.source) return toldSubject(plan, name, labIds)
  const content = async () => {
    const shared = await sharedSides()
    if (!shared) throw new Error('The runs changed while they were packed. Try again')
    return { query: {}, link: linkIn(shared.address) }
  }
  return { name, says: 'Both runs, at this moment.', labs: labIds, content }
}

function toldSubject(
  told: { id: string; source?: LessonFile | undefined; seed?: number | undefined },
  name: readonly string[],
  labs: readonly string[],
): HtmlSubject {
  const { id, source } = told
  const seed = source?.seed ?? told.seed
  const file = id === '' ? source : undefined
  const named = { scenario: id, ...(seed !== undefined && { seed: String(seed) }) }
  return {
    name,
    says: `All steps from the first${file && hasNotes(file) ? ', with your speaker notes' : ''}.`,
    labs,
    content: async () => ({
      query: { theme: useStore.getState().theme, ...(file === undefined && named) },
      link: file === undefined ? '' : await writeLessonLink(file),
    }),
  }
}

/** The labs of a lesson's runs, and the folders of the scenarios that it is or shows. */
function labsOf({ id, runs = [], steps }: PlannedScenario): string[] {
  const shown = steps.flatMap(({ highlight }) => highlight).map((thing) => /^scenario (.+)/.exec(thing)?.[1] ?? '')
  return [...runs.map(({ run }) => run.lab), ...[id, ...shown].flatMap((name) => name.split('/').slice(0, -1))]
}

/** A story, so that the speaker has the dock. */
async function playedLink(): Promise<string> {
  const draft = await playedDraft()
  if (!draft.ok) throw new Error(draft.error)
  return await writeLessonLink({ ...fileOf(draft.value), title: draft.value.run.title, ending: 'free-play' })
}

const linkIn = (address: string): string => address.slice(address.indexOf('#') + 1)
