import { withNames } from '../../base/names.ts'
import { type Micros, SECOND } from '../../base/units.ts'
import type { Cures } from '../../features/definition/cures.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { labAt } from '../../features/definition/versions.ts'
import { namerOf } from '../../features/narration/namer.ts'
import { badNews, isBad } from '../../features/outcome/result.ts'
import { actionsIn } from '../../features/what-if/actions.ts'
import type { Variation } from '../../features/what-if/model.ts'
import { sortTrials, type Trial } from '../../features/what-if/trials.ts'
import { playedBy, setupAt } from '../../features/what-if/variation.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { CompareJob, ComparedSide } from '../compare/compare-job.ts'
import { loadOutcomeParts } from '../outcome/outcome.ts'
import type { Work } from '../pace/work.ts'
import { unhashed } from '../timeline/unhashed.ts'
import { candidatesOf } from './candidates.ts'
import { verdictOf } from './judge.ts'
import { withoutAllFaults } from './omissions.ts'
import { OtherSeeds, type Played } from './other-seeds.ts'
import { replay } from './replay.ts'
import { type ModelledLab, twinOf } from './twin.ts'
import type { TrialJob, WhatIfJob, WhatIfNews } from './what-if-job.ts'

/** Yields its news, and a number after each slice of work. */
type Reporting = Generator<number | WhatIfNews, void>

/** How many other seeds are played: for each row of the menu, and for the two runs that are open. */
const SEEDS = { menu: 5, open: 20 }

export async function beginWhatIf(newest: AnyLab, job: WhatIfJob): Promise<Reporting> {
  const lab = unhashed(labAt(newest, ('run' in job ? job.run : job.sides[0].value).labVersion))
  const [model, cures, parts] = await Promise.all([lab.whatIf?.(), lab.cures?.(), loadOutcomeParts(lab)])
  return 'run' in job ? trials({ lab, model, parts }, cures, job) : judged({ lab, model, parts }, job)
}

export const unscripted = (value: Run<LabTypes>): ComparedSide => ({ value, script: [], fired: [] })

/** Other settings may only delay a loss, so by default a run goes on for this long. */
const AFTERMATH = 5 * SECOND

/** The instant up to which both runs are played, if the user has seen theirs up to `at`. */
export function horizonOf({ lab, model }: Omit<ModelledLab, 'parts'>, run: Run<LabTypes>, at: Micros): Micros {
  if (model === undefined) return at + AFTERMATH
  const actions = actionsIn(run)
  const commands = actions.map(({ command }) => command)
  const wait = model.settlesIn?.(setupAt(lab, run).config, commands) ?? AFTERMATH
  return Math.max(at, (actions.at(-1)?.at ?? at) + Math.round(wait))
}

function* play(lab: ModelledLab, side: ComparedSide, until: Micros): Work<Played> {
  return { side, replayed: yield* replay(lab, side, until) }
}

function* trials(lab: ModelledLab, cures: Cures<LabTypes> | undefined, job: TrialJob): Reporting {
  const run = playedBy(job.run, job.at)
  const until = horizonOf(lab, run, job.at)
  const own = yield* play(lab, unscripted(run), until)
  const { nameOf, nounOf } = lab.lab
  const namer = namerOf({ nameOf: (id, named) => nounOf?.(id, named) ?? nameOf?.(id, named) ?? id }, run.setup)
  const variations = job.variation
    ? [job.variation]
    : withNames(namer, () => candidatesOf(lab, cures, run, own.replayed.wrong))
  const twins = new Map<Trial, Played>()
  function* attempt(variation: Variation, group = groupOf(run, variation)): Reporting {
    const twin = yield* playTwin(lab, own, variation, until)
    const verdict = verdictOf(lab, [own.replayed, twin.replayed], until)
    const trial = { names: namesOf(variation), group, runs: [run, twin.side.value] as const, until, verdict }
    twins.set(trial, twin)
    yield { type: 'tried', trial }
  }
  for (const variation of variations) yield* attempt(variation)
  if (job.variation) return
  const faultless = withNames(namer, () => withoutAllFaults(run, lab.model))
  if (faultless && survivesEachOmission(own, [...twins.keys()])) yield* attempt(faultless, 'without faults')
  yield { type: 'triedAll' }
  const seeds = new OtherSeeds(lab, own, until)
  const { listed, further, same } = sortTrials([...twins.keys()], true)
  for (const trial of [...listed, ...further, ...same]) {
    const luck = yield* seeds.luckOf(twins.get(trial) as Played, trial.verdict, SEEDS.menu)
    yield { type: 'checked', name: trial.names[1], luck }
  }
}

/** Whether the run's worst news remains, whichever one action is left out. */
function survivesEachOmission({ replayed }: Played, tried: readonly Trial[]): boolean {
  const [worst] = badNews(replayed.outcome)
  const remainsIn = ({ verdict }: Trial) => verdict.outcomes[1].some((one) => one.id === worst?.id && isBad(one))
  return worst !== undefined && tried.filter(({ group }) => group.startsWith('without')).every(remainsIn)
}

/** If an action is left out, so are the later ones that cannot be done without it, such as the wipe after a crash. */
function* playTwin(lab: ModelledLab, own: Played, variation: Variation, until: Micros): Work<Played> {
  const twin = yield* play(lab, unscripted(twinOf(lab, own.side.value, variation)), until)
  if (variation.omits === undefined) return twin
  const refusedBefore = new Set(own.replayed.refusals.map(({ at, why }) => `${at} ${why}`))
  const dependent = twin.replayed.refusals.filter(({ at, why }) => !refusedBefore.has(`${at} ${why}`))
  if (dependent.length === 0) return twin
  const { value } = twin.side
  const commands = value.commands.filter((_, i) => !dependent.some(({ index }) => index === i))
  return yield* play(lab, unscripted({ ...value, commands }), until)
}

const namesOf = ({ label, isRemoved, was }: Variation) =>
  [was ? `Your run, with ${was}` : 'Your run', `${isRemoved ? 'Without' : 'With'} ${label}`] as const

function groupOf({ commands }: Run<LabTypes>, { config, network, setup, omits }: Variation): string {
  if (omits) return `without ${commands[omits[0] ?? 0]?.command.type}`
  return Object.keys({ ...config, ...network, ...setup })[0] ?? 'servers'
}

function* judged(lab: ModelledLab, { sides, until }: CompareJob): Reporting {
  const own = yield* play(lab, sides[0], until)
  const twin = yield* play(lab, sides[1], until)
  const verdict = verdictOf(lab, [own.replayed, twin.replayed], until)
  yield { type: 'judged', verdict }
  // A script's record of its past holds only for its own seed.
  if (sides[0].value.setup.seed === sides[1].value.setup.seed && sides[0].script.length === 0)
    yield { type: 'luck', luck: yield* new OtherSeeds(lab, own, until).luckOf(twin, verdict, SEEDS.open) }
}
