import { nameIds, who, withNames } from '../../base/names.ts'
import { type Micros, SECOND } from '../../base/units.ts'
import { isWrong, type JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { namerOf } from '../../contract/narration/namer.ts'
import type { Observation, Replayed } from '../../contract/what-if/model.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import type { ComparedSide } from '../compare/compare-job.ts'
import { seek, type Work } from '../pace/work.ts'
import { judgeTimeline } from '../timeline/judge-timeline.ts'
import { Spy } from '../explain/spy.ts'
import { Timeline } from '../timeline/timeline.ts'
import { actionsIn, namedIn, serversIn, targetsOf } from '../../contract/what-if/actions.ts'
import { otherAnswers, ownAnswers, rules } from '../outcome/answers.ts'
import type { ModelledLab } from './twin.ts'

/** What came of a run. */
export interface Outcome {
  results: readonly Observation[]
  /** The latest wrong answer, for which the lab may know cures. */
  wrong: JudgedAnswer | undefined
  /** The servers that each action hit. `action` is the same in a twin. */
  hits: readonly { action: string; name: string; role: string }[]
  refusals: readonly { at: Micros; why: string }[]
  actedAt: readonly Micros[]
  restsIn: Micros
  steps: number
}

/** The longest wait for a request that is still open at the end. */
const PATIENCE = 180 * SECOND
/** Judging a read scans the history, so only this many of the latest answers are judged. */
const JUDGED = 500

/** Plays a run to `until`, and then on until the user's requests are answered. */
export function* outcomeOf({ lab, model }: ModelledLab, side: ComparedSide, until: Micros): Work<Outcome> {
  const timeline = new Timeline(lab, side.value, { script: side.script, fired: side.fired, spacing: 0 })
  const { chronicle, world } = timeline
  const named = <T>(write: () => T): T => withNames(namerOf(lab, world), write)
  const notes = model ? noteTaker(timeline, model) : []
  const hits: Outcome['hits'][number][] = []
  for (const { at, command } of actionsIn(side.value).filter((one) => one.at <= until)) {
    yield* seek(timeline, Math.max(0, at - 1))
    for (const id of targetsOf(command, serversIn(world)).filter((one) => world.has(one)))
      hits.push({
        action: `${command.type} ${at}`,
        name: named(() => who(id)),
        role: roleOf({ lab, model }, world, id),
      })
    for (const id of namedIn(command))
      if (world.has(id)) hits.push({ action: `naming ${at}`, name: named(() => who(id)), role: '' })
  }
  yield* seek(timeline, until)
  const actions = actionsIn(timeline.run())
  const since = actions[0]?.at ?? 0
  const replayed = { world, actions, notes: notes.filter(({ at }) => at >= since), lines: chronicle.stories }
  const figures = named(() => model?.figures({ ...replayed, view: lab.observe(world, {}, chronicle) })) ?? []
  const asked = new Set(actions.map(({ at }) => at))
  const own = () =>
    chronicle.history.records.filter(({ byCommand, call }) => byCommand && asked.has(call)).slice(-JUDGED)
  for (let wait = SECOND / 10; wait < 2 * PATIENCE && own().some((one) => one.return === null); wait *= 2)
    yield* seek(timeline, until + wait)
  return named(() => {
    const answers = judgeTimeline(timeline, JUDGED)
    const ids = new Set(own().map(({ id }) => id))
    const others = otherAnswers(answers.filter(({ operation }) => !ids.has(operation)))
    return {
      results: [
        ...ownAnswers(lab, own(), chronicle.history.records, answers),
        ...others,
        rules(chronicle.violations),
        ...figures.flatMap((one) => one || []),
      ],
      wrong: answers.findLast(isWrong),
      hits,
      refusals: chronicle.refusals.flatMap(({ at, why }) => (asked.has(at) ? { at, why: nameIds(why) } : [])),
      actedAt: [...asked],
      restsIn: model?.restsIn?.(world.config) ?? 0,
      steps: timeline.moment.steps,
    }
  })
}

/** Returns the list that collects the tagged notes. */
function noteTaker(timeline: Timeline, model: NonNullable<ModelledLab['model']>): Replayed<LabTypes>['notes'] {
  const notes: Replayed<LabTypes>['notes'][number][] = []
  const spy = new Spy(['noted'], (event) => {
    if (event.type !== 'noted') return false
    const { at, seq, process, note } = event
    const tag = model.tag(note, timeline.world)
    if (tag !== null) notes.push({ tag, at, seq, process, note })
    return false
  })
  timeline.witness.spy(spy)
  return notes
}

/** Any lab draws the lane of a leader or coordinator bold. */
function roleOf({ lab, model }: ModelledLab, world: World<LabTypes>, id: ProcessId): string {
  if (model !== undefined) return model.roleOf?.(world, id) ?? ''
  return lab.lane(world, id).weight === 'bold' ? 'in a special role' : 'in an ordinary role'
}
