import type { Micros } from '../../base/units.ts'
import { same } from '../../check/plain.ts'
import { settingsBefore, settingsOf } from '../../features/definition/run-settings.ts'
import { worstFirst } from '../../features/outcome/result.ts'
import { actionsOf, type RunSummary, settingsApart, type UserAction } from '../../features/pace/played.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { AnyRun } from '../messages.ts'
import { otherAnswers } from '../outcome/other-answers.ts'
import { loadOutcomeParts, outcomeOf } from '../outcome/outcome.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { tellAction } from './tell-action.ts'
import { inSlices, seek, type Work } from './work.ts'

const SETTINGS = new Set(['configure', 'network', 'disk', 'workload'])

/** Replays a run to sum it up. Each call of the result does about `steps` steps, and returns null until it is done. */
export async function lookForSummary(
  shown: Timeline,
  { until, sharedAt, speed }: { until: Micros; sharedAt: Micros; speed: number },
) {
  const { lab } = shown
  const run = shown.run()
  const takesWrites = (await lab.tests?.())?.takesWrites
  const parts = await loadOutcomeParts(lab)
  function* sumUp(): Work<{ type: 'summary'; summary: RunSummary }> {
    const timeline = new Timeline(lab, run, { recorders: pageRecorders })
    const actions = []
    const settings = []
    for (const action of actionsOf(lab, run.commands, { speed, apart: settingsApart(lab, run.commands) })) {
      if (action.at >= until) break
      actions.push(yield* tellAction(timeline, run, action))
      settings.push(...(yield* settingsChanged(timeline, run, action)))
    }
    yield* seek(timeline, sharedAt)
    const workload = otherAnswers(timeline)
    yield* seek(timeline, until)
    const rest = outcomeOf(timeline, parts).filter(({ id }) => !workload.some((one) => one.id === id))
    const outcome = worstFirst([...workload, ...rest])
    const stops = takesWrites ? yield* stopsOf(new Timeline(lab, run), takesWrites, actions[0]?.at ?? until, until) : []
    return { type: 'summary', summary: { actions, settings, outcome, stops } }
  }
  return inSlices(sumUp())
}

/** The words for an action's changes of settings, if any took effect. */
function* settingsChanged(timeline: Timeline, run: AnyRun, action: UserAction): Work<string[]> {
  const commands = action.commands.filter(({ command }) => SETTINGS.has(command.type))
  const [first] = commands
  if (first === undefined) return []
  const { text, refusal } = yield* tellAction(timeline, run, { ...action, commands })
  const isForOneServer = commands.some(({ command }) => 'process' in command && command.process !== undefined)
  const isChanged = isForOneServer || !same(settingsBefore(timeline.lab, run, first), settingsOf(timeline.world))
  return isChanged && refusal === undefined ? [text] : []
}

function* stopsOf(
  timeline: Timeline,
  takesWrites: (world: World<LabTypes>) => boolean,
  from: Micros,
  until: Micros,
): Work<RunSummary['stops']> {
  const stops: RunSummary['stops'][number][] = []
  yield* seek(timeline, from)
  do {
    const { world } = timeline
    const last = stops.at(-1)
    if (last?.to !== null && !takesWrites(world)) stops.push({ from: world.now, to: null })
    else if (last?.to === null && takesWrites(world)) last.to = world.now
    yield 1
  } while (timeline.stepForward(until))
  return stops.filter((stop) => stop.from !== stop.to)
}
