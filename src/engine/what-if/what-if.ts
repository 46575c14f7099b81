import { withNames } from '../../base/names.ts'
import { type Micros, SECOND } from '../../base/units.ts'
import type { Cures } from '../../contract/definition/cures.ts'
import type { AnyLab } from '../../contract/definition/definition.ts'
import { labAt } from '../../contract/definition/rules.ts'
import { namerOf } from '../../contract/narration/namer.ts'
import type { Variation } from '../../contract/what-if/model.ts'
import { lastDeedAt, playedBy, setupAt } from '../../contract/what-if/variation.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { CompareJob, ComparedSide } from '../compare/compare-job.ts'
import { unhashed } from '../timeline/unhashed.ts'
import { actionsIn } from '../../contract/what-if/actions.ts'
import { candidatesOf } from './candidates.ts'
import { luckOf, verdictOf } from './judge.ts'
import { outcomeOf } from './replay.ts'
import { type ModelledLab, twinOf } from './twin.ts'
import type { TrialJob, WhatIfJob, WhatIfNews } from './what-if-job.ts'

/** Yields its news, and a number after each slice of work. */
type Reporting = Generator<number | WhatIfNews, void>

export async function beginWhatIf(newest: AnyLab, job: WhatIfJob): Promise<Reporting> {
  const lab = unhashed(labAt(newest, ('run' in job ? job.run : job.sides[0].value).labVersion))
  const [model, cures] = await Promise.all([lab.whatIf?.(), lab.cures?.()])
  return 'run' in job ? trials({ lab, model }, cures, job) : judged({ lab, model }, job)
}

export const unscripted = (value: Run<LabTypes>): ComparedSide => ({ value, script: [], fired: [] })

/** Other settings may only delay a loss, so the run of a lab without a model goes on for this long. */
const AFTERMATH = 5 * SECOND

/** The instant up to which both runs are played, if the user has seen theirs up to `at`. */
export function horizonOf({ lab, model }: ModelledLab, run: Run<LabTypes>, at: Micros): Micros {
  if (model === undefined) return at + AFTERMATH
  const actions = actionsIn(run)
  const wait = model.settlesIn(
    setupAt(lab, run).config,
    actions.map(({ command }) => command),
  )
  return Math.max(at, (actions.at(-1)?.at ?? at) + Math.round(wait))
}

function* trials(lab: ModelledLab, cures: Cures<LabTypes> | undefined, job: TrialJob): Reporting {
  const run = playedBy(job.run, job.at)
  const until = horizonOf(lab, run, job.at)
  const own = yield* outcomeOf(lab, unscripted(run), until)
  const all = job.variation
    ? [{ variation: job.variation, by: lastDeedAt(run) }]
    : withNames(namerOf(lab.lab, run.setup), () => candidatesOf(lab, cures, run, own.wrong))
  for (const { variation, by } of all) {
    const twin = twinOf(lab, run, variation, by)
    const verdict = verdictOf(lab, [own, yield* outcomeOf(lab, unscripted(twin), until)], until)
    const trial = { names: namesOf(variation), group: groupOf(variation), runs: [run, twin] as const, until, verdict }
    yield { type: 'tried', trial }
  }
}

const namesOf = ({ label, isRemoved, was }: Variation) =>
  [was ? `${was}, as you played it` : 'As you played it', `${isRemoved ? 'Without' : 'With'} ${label}`] as const

function groupOf({ config, network, setup, omits }: Variation): string {
  return omits ? 'fault' : (Object.keys({ ...config, ...network, ...setup })[0] ?? 'servers')
}

function* judged(lab: ModelledLab, job: CompareJob): Reporting {
  const [a, b] = job.sides
  const outcomes = [yield* outcomeOf(lab, a, job.until), yield* outcomeOf(lab, b, job.until)] as const
  const verdict = verdictOf(lab, outcomes, job.until)
  yield { type: 'judged', verdict }
  const id = verdict.told[0]?.sides[0].id
  // A script's record of its past holds only for its own seed.
  if (id !== undefined && a.value.setup.seed === b.value.setup.seed && a.script.length === 0)
    yield { type: 'luck', luck: yield* luckOf(lab, job, outcomes, id) }
}
