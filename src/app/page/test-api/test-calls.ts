import { MS, toMs, type Micros } from '../../../base/units.ts'
import { reportedResults } from '../../../features/outcome/report.ts'
import type { ScriptCommand } from '../../../features/script/script.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { actions, MIN_SPEED } from '../../core/actions.ts'
import { beat, nextBeat, wrongMove } from '../../share/slides/beat-calls.ts'
import { client, cursor } from '../../core/time/playback.ts'
import { order } from '../../core/worker/refusal.ts'
import { lastFrame, nextFrame, painted, stateWhen, waitForFrame } from '../../core/worker/wait-for-frame.ts'
import { useStore } from '../../core/store.ts'
import type { PageSnapshot, RunCalls, TestCalls } from '../../core/test-api.ts'
import { answerOf, expectTime, notWithin, snapshotOf } from '../../core/test-snapshot.ts'
import { request } from './test-requests.ts'
import { allOpened, willOpen } from '../../core/open/pending.ts'
import { settled } from './settled.ts'
import { autoplay } from '../../core/time/autoplay.ts'

const pageCalls: RunCalls = {
  state: snapshot,
  dispatch,
  write: (what, options) => request(pageCalls, 'write', what, options),
  read: (what, options) => request(pageCalls, 'read', what, options),
  play: (speed) => after(() => play(speed)),
  async pause() {
    actions.pause()
    await lastFrame().then(painted)
    return await snapshot()
  },
  advance: (ms) => show('advance', ms, cursor.now()),
  seek: (ms) => show('seek', ms, 0),
  runUntil,
  fingerprint: async () => {
    // Wait for a pending seek, so that the fingerprint is of the requested moment.
    if (client.waiting) await nextFrame()
    return answerOf(await client.ask({ type: 'fingerprint' }), 'fingerprint').fingerprint
  },
  holds: async (condition) => answerOf(await client.ask({ type: 'holds', condition }), 'holds').holds,
  findings: async (condition) => answerOf(await client.ask({ type: 'findings', condition }), 'findings').findings,
  async results() {
    if (client.waiting) await nextFrame()
    return reportedResults(answerOf(await client.ask({ type: 'outcome' }), 'outcome').outcome)
  },
  link: async () => (await sharing()).addressOf(await sharedRun()).address,
  async runFile() {
    const { writeRunFile } = await import('../../../files/saved-runs/file.ts')
    return writeRunFile(openRun().lab, await sharedRun())
  },
}

const isComparing = (): boolean => useStore.getState().mode.type === 'comparison'
const sidesCode = () => import('../../compare/sides/sides-calls.ts')

/** Sends a call to the run on screen, or to both runs of a comparison. */
const routed =
  (name: keyof RunCalls) =>
  async (...given: ({ side?: string } | undefined)[]): Promise<unknown> => {
    // A click just before this call may be starting a new run.
    await allOpened()
    if (isComparing()) return await Reflect.apply((await sidesCode()).sidesCalls[name], null, given)
    const { side } = given.at(-1) ?? {}
    if (side !== undefined) throw new Error(`side: expected a comparison with a side “${side}”, found a single run`)
    await firstFrame()
    return await Reflect.apply(pageCalls[name], null, given)
  }

const runCalls = Object.fromEntries(
  Object.keys(pageCalls).map((name) => [name, routed(name as keyof RunCalls)]),
) as unknown as RunCalls

/** The implementation of `window.netsplit`. */
export const calls: TestCalls = {
  ...runCalls,
  settled,
  addressProblems: () =>
    allOpened().then(async () => (await import('../../core/address/problems.ts')).addressProblems()),
  play(speed) {
    if (speed === 0) return runCalls.pause()
    if (Number.isNaN(Math.abs(speed ?? 1))) throw new Error(`play: expected a speed such as 0.5, found ${speed}`)
    if ((speed ?? 1) < MIN_SPEED) console.warn(`play: the least speed is ${MIN_SPEED}, which replaces ${speed}`)
    return runCalls.play(speed)
  },
  async open(scenario, options) {
    await allOpened()
    const opening = open(scenario, options)
    willOpen(Promise.allSettled([opening]))
    return await opening
  },
  async whatIf(change) {
    await runCalls.pause()
    return await (await import('../../compare/what-if/ask-twins.ts')).whatIfCall(change)
  },
  async why() {
    await runCalls.pause()
    if (isComparing()) return null
    const { causeOfRun, pictureOfCause } = await import('../../share/image-export/cause-picture.tsx')
    const diagram = await causeOfRun()
    if (diagram === null) return null
    const { svg } = await pictureOfCause(diagram, 'file')
    return { question: diagram.question, steps: diagram.steps.map(({ text }) => text), svg }
  },
  beat: () => allOpened().then(beat),
  nextBeat: () => allOpened().then(nextBeat),
  wrongMove: (number) => allOpened().then(() => wrongMove(number)),
  slides: async (options) => await (await import('../../share/slides/make-slides.ts')).slidesCall(options),
  render: async (options) => await (await import('../../share/video/render-call.ts')).render(options),
}

async function dispatch(given: Command<LabTypes> | ScriptCommand): Promise<PageSnapshot> {
  const { commandsOfVerb, verbsIn } = await import('../../core/test-verbs.ts')
  const verbs = verbsIn(openRun().lab, given)
  if (verbs === null) await apply([given as Command<LabTypes>])
  for (const said of verbs ?? []) {
    const read = await commandsOfVerb(said, { ...openRun(), ask: (question) => client.ask(question) })
    if (!read.ok) throw new Error(read.error)
    await apply(read.value, Object.keys(said)[0])
  }
  return await snapshot()
}

async function apply(
  commands: readonly Command<LabTypes>[],
  name: string | undefined = commands[0]?.type,
): Promise<void> {
  const why = await order(commands, (asked) => waitForFrame(() => actions.apply(asked)))
  if (why !== null) throw new Error(`${name}${why}`)
}

function openRun() {
  const { lab, frame } = useStore.getState()
  if (lab === null || frame === null) throw new Error('nothing is open yet: wait for netsplit.ready')
  return { lab: lab.engine, world: frame.world }
}

function play(speed: number | undefined): void {
  if (speed !== undefined) actions.setSpeed(speed)
  autoplay.isByProgram = true
  actions.play()
  // Playback asks for a frame only when an event is due, and a quiet run has none.
  if (useStore.getState().frame?.until === Infinity) actions.seek(cursor.now())
}

async function show(call: 'advance' | 'seek', ms: number, from: Micros): Promise<PageSnapshot> {
  const at = from + expectTime(call, ms)
  actions.pause()
  return await after(() => actions.seek(at))
}

async function runUntil(condition: string, { limitMs = 60_000 } = {}): Promise<PageSnapshot> {
  actions.pause()
  const answer = await client.ask({ type: 'until', condition, limit: limitMs * MS, window: client.window })
  await painted()
  const { found, at } = answerOf(answer, 'until')
  if (!found) throw notWithin(condition, limitMs, toMs(at))
  return await snapshot()
}

const sharing = () => import('../../core/keep/shared-now.ts')

async function sharedRun() {
  const shared = await (await sharing()).sharedNow()
  if (shared === null) throw new Error('the run was changed while its link was made')
  return shared
}

async function open(scenario: string | object, options: { seed?: number } = {}): Promise<PageSnapshot> {
  const unknown = Object.keys(options).find((key) => key !== 'seed')
  if (unknown !== undefined) throw new Error(`open: there is no option called ${unknown}; did you mean seed?`)
  const given = await (await import('../../core/open/given-scenario.ts')).givenScenario(scenario)
  if (!given.ok) throw new Error(given.error)
  const { openScenario } = await import('../../core/open/open-scenario.ts')
  const problem = await openScenario(given.value.file, given.value.id, options)
  actions.pause()
  if (problem !== null) throw new Error(problem)
  if (isComparing()) return await (await sidesCode()).atStart()
  await lastFrame()
  // A seek would go on to the next beat of this same instant.
  const { scenario: opened, frame } = useStore.getState()
  return await (opened?.playback.stops === 'steps' && frame?.moment.at === 0
    ? painted().then(snapshot)
    : show('seek', 0, 0))
}

async function after(act: () => void): Promise<PageSnapshot> {
  await waitForFrame(act)
  return await snapshot()
}

/** Resolves as soon as the current lab or scenario has a frame. */
async function firstFrame(): Promise<void> {
  await stateWhen(useStore, ({ lab, run, frame }) => lab !== null && run !== null && frame !== null)
}

async function snapshot(): Promise<PageSnapshot> {
  await firstFrame()
  const state = useStore.getState()
  const { scenario, wrong } = state
  const hasGoal = Boolean(scenario?.challenge || scenario?.converted?.answered || wrong)
  return snapshotOf(state, scenario && { ...scenario, hasGoal })
}
