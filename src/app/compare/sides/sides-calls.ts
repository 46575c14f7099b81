import { MS, toMs, type Micros } from '../../../base/units.ts'
import { reportedResults } from '../../../features/outcome/report.ts'
import type { ScriptCommand } from '../../../features/script/script.ts'
import type { Action } from '../../../features/script/script-command.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { writeRunFile } from '../../../files/saved-runs/file.ts'
import type { Pair } from '../../../files/comparison/comparison.ts'
import { givenCommandProblem } from '../../../files/saved-runs/commands/new-command.ts'
import { actions } from '../../core/actions.ts'
import { painted } from '../../core/worker/wait-for-frame.ts'
import { useStore } from '../../core/store.ts'
import type { ExpectationState, PageSnapshot, RunCalls } from '../../core/test-api.ts'
import { answerOf, expectTime, notWithin, snapshotOf } from '../../core/test-snapshot.ts'
import { commandsOfVerb, verbsIn } from '../../core/test-verbs.ts'
import { SIDES } from '../compare-state.ts'
import { sharedSides, sidesOnShow } from './share-sides.ts'
import { actOnBoth, playSides, seekSidesFreely, sidesCursor } from './sides-controller.ts'
import { askSide, settledSides } from './sides-engines.ts'
import { recordsAt, type SideShown, useSides } from './sides-state.ts'
import { isLesson } from './story.ts'
import { autoplay } from '../../core/time/autoplay.ts'
import { commandsWithIds } from '../../../features/sites/named-command.ts'
import { answersOfBoth } from './answers.ts'

/** `window.netsplit` while two labs are side by side. Time and commands apply to both. */
export const sidesCalls: RunCalls = {
  state: snapshot,
  async play(speed) {
    if (speed !== undefined) actions.setSpeed(speed)
    autoplay.isByProgram = true
    playSides(true)
    return await snapshot()
  },
  async pause() {
    playSides(false)
    return await snapshot()
  },
  advance: async (ms) => await show(sidesCursor.now() + expectTime('advance', ms)),
  seek: async (ms) => await show(expectTime('seek', ms)),
  dispatch,
  write: () => refuseRequest('write'),
  read: () => refuseRequest('read'),
  runUntil,
  holds: async (condition, { side } = {}) => (await failing(condition, await chosen(side))) === undefined,
  async fingerprint({ side } = {}) {
    const answers = await Promise.all((await chosen(side)).map((i) => askSide(i, { type: 'fingerprint' })))
    return answers.map((answer) => answerOf(answer, 'fingerprint').fingerprint).join(' ')
  },
  findings,
  async results({ side } = {}) {
    const [only = 0, other] = await chosen(side)
    if (other !== undefined) throw new Error('results: each side of a comparison has its own; name one with “side”')
    return reportedResults(answerOf(await askSide(only, { type: 'outcome' }), 'outcome').outcome)
  },
  async runFile() {
    const both = await sidesOnShow('')
    if (both === null) throw new Error('the comparison was changed while its file was made')
    return writeRunFile(both.lab, both.shared)
  },
  async link() {
    const shared = await sharedSides()
    if (shared === null) throw new Error('the comparison was changed while its link was made')
    return shared.address
  },
}

const refuseRequest = (verb: string): Promise<never> =>
  Promise.reject(new Error(`${verb}: a comparison has two answers; use dispatch({ ${verb}: … }), then check each side`))

/** Pauses a comparison that has just been opened. A lesson stays at its first step. */
export const atStart = (): Promise<PageSnapshot> => show(isLesson(useSides.getState().plan) ? sidesCursor.now() : 0)

/** Both sides, as soon as they show the same instant. */
async function shown(): Promise<Pair<SideShown>> {
  while (useStore.getState().mode.type === 'comparison') {
    const sides = await settledSides()
    if (sides !== null) return sides
    const { problem } = useSides.getState()
    if (problem !== null) throw new Error(problem)
    await painted()
  }
  throw new Error('the comparison was closed')
}

async function snapshot(): Promise<PageSnapshot> {
  const both = await shown()
  await painted()
  const { playing, plan, until } = useSides.getState()
  const scenario = plan && { id: plan.id, until, hasGoal: plan.challenge !== null }
  // Each engine has run ahead to the end, to collect all answers.
  const sofar = ({ name, ...side }: SideShown) => {
    const { seq = 0, moment = { at: 0 } } = side.frame ?? {}
    const violations = side.violations.filter((one) => one.seq <= seq)
    const stories = side.stories.filter((one) => one.seq <= seq)
    const operations = recordsAt(side.operations, moment.at)
    return { name, ...snapshotOf({ ...side, playing, violations, stories, operations }, scenario) }
  }
  const sides = [sofar(both[0]), sofar(both[1])] as const
  const whole = { ...sides[0], violations: sides.flatMap(({ violations }) => violations), sides }
  if (whole.scenario === undefined) return whole
  const together = jointExpectations(both)
  const failed = [
    ...sides.flatMap((side) => side.scenario?.failed.map((text) => `${side.name}: ${text}`) ?? []),
    ...together.filter(({ ok }) => ok === false && !scenario?.hasGoal).map(({ text }) => text),
  ]
  return { ...whole, scenario: { ...whole.scenario, failed, together } }
}

/** Whether both sides answer alike is decided at the end. */
function jointExpectations([a, b]: Pair<SideShown>): ExpectationState[] {
  const { plan, until } = useSides.getState()
  const answers = (a.frame?.moment.at ?? 0) < until ? null : answersOfBoth([a, b], until)
  const isSame = answers?.every(({ verdict }) => verdict === 'same')
  return (plan?.together ?? []).map(({ text, same }) => ({
    text,
    ok: answers && same === isSame,
    at: answers && until,
  }))
}

async function show(at: Micros): Promise<PageSnapshot> {
  await shown()
  playSides(false)
  seekSidesFreely(at)
  return await snapshot()
}

/** The index of the side with this name, or both. */
async function chosen(name: string | undefined): Promise<readonly (0 | 1)[]> {
  const sides = await shown()
  const found = SIDES.filter((i) => name === undefined || sides[i].name === name)
  if (found.length === 0) throw new Error(`side: expected “${sides[0].name}” or “${sides[1].name}”, found “${name}”`)
  return found
}

/** The first of these sides on which the condition does not hold. */
async function failing(condition: string, sides: readonly (0 | 1)[]): Promise<0 | 1 | undefined> {
  const answers = await Promise.all(sides.map((i) => askSide(i, { type: 'holds', condition })))
  const holds = answers.map((answer) => answerOf(answer, 'holds').holds)
  return sides[holds.indexOf(false)]
}

async function findings(...[condition, { side } = {}]: Parameters<RunCalls['findings']>) {
  const both = await shown()
  const asked = await chosen(side)
  const answers = await Promise.all(asked.map((i) => askSide(i, { type: 'findings', condition })))
  const all = answers.map((answer) => answerOf(answer, 'findings').findings)
  const named = (field: 'found' | 'warnings') =>
    asked.flatMap((i, k) => all[k]?.[field].map((line) => `${both[i].name}: ${line}`) ?? [])
  const loss = all.find((one) => one.loss)?.loss
  return { found: named('found'), warnings: named('warnings'), commands: all[0]?.commands ?? [], ...(loss && { loss }) }
}

/** The side that fails searches, and the other follows it, until the condition holds on all at one instant. */
async function runUntil(...[condition, { limitMs = 60_000, side } = {}]: Parameters<RunCalls['runUntil']>) {
  playSides(false)
  const sides = await chosen(side)
  const end = Math.floor(sidesCursor.now()) + limitMs * MS
  for (let i = await failing(condition, sides); i !== undefined; i = await failing(condition, sides)) {
    const now = Math.floor(sidesCursor.now())
    if (now >= end) throw notWithin(condition, limitMs, toMs(now))
    const answer = await askSide(i, { type: 'until', condition, limit: end - now, window: {} })
    seekSidesFreely(Math.max(now + 1, answerOf(answer, 'until').at))
    await shown()
  }
  return await snapshot()
}

async function dispatch(given: Command<LabTypes> | ScriptCommand): Promise<PageSnapshot> {
  const wasPlaying = useSides.getState().playing
  playSides(false)
  const verbs = verbsIn((await shown())[0].lab.engine, given)
  const command = given as Command<LabTypes>
  if (verbs === null) await applyToBoth([[command], [command]], command?.type)
  for (const said of verbs ?? [])
    await applyToBoth([await commandsOn(0, said), await commandsOn(1, said)], Object.keys(said)[0] as string)
  playSides(wasPlaying)
  return await snapshot()
}

/** Each lab reads a verb in its own way. */
async function commandsOn(side: 0 | 1, said: ScriptCommand): Promise<Action> {
  const { name, lab, frame, run } = (await shown())[side]
  const world = frame?.world ?? run.setup
  const read = await commandsOfVerb(said, { lab: lab.engine, world, ask: (question) => askSide(side, question) })
  if (!read.ok) throw new Error(`${name}: ${read.error}`)
  return read.value
}

/** The action with this side's ids. Throws if it is invalid there. */
function checkedOn({ name, lab, frame }: SideShown, given: Action, called: string): Action {
  if (frame === null) return given
  const read = commandsWithIds(given, frame.world)
  if (!read.ok) throw new Error(`${name}: ${called}.${read.error}`)
  const problem = givenCommandProblem(lab.engine, read.value[0], frame.world)
  if (problem !== null) throw new Error(`${name}: ${called}${problem}`)
  return read.value as Action
}

async function applyToBoth(given: Pair<Action>, called: string): Promise<void> {
  const before = await shown()
  const commands = [checkedOn(before[0], given[0], called), checkedOn(before[1], given[1], called)] as const
  await actOnBoth(({ name }) => commands[name === before[0].name ? 0 : 1])
  playSides(false)
  await shown()
  for (const i of SIDES) {
    const { seq = 0, moment: { at } = { at: 0 } } = before[i].frame ?? {}
    const { events } = answerOf(await askSide(i, { type: 'trace', from: at, to: at }), 'trace')
    const refused = events.findLast((event) => event.type === 'refused' && event.seq > seq)
    if (refused?.type === 'refused') throw new Error(`${before[i].name}: ${called}: ${refused.why}`)
  }
}
