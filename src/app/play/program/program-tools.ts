import { ms, parseDuration } from '../../../base/units.ts'
import type { FromEngine } from '../../../engine/messages.ts'
import { type Exercise, PROGRAM_LAB } from '../../../files/exercise/exercise.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import type { TestNews } from '../../../files/exercise/test-news.ts'
import { useAssigned } from '../../../ui/assigned.ts'
import type { ProgramTools } from '../../../ui/lab-view.ts'
import { actions } from '../../core/actions.ts'
import { DEFAULT_SEED } from '../../core/address/place.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { startAfresh } from '../../core/open/afresh.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { save } from '../../frame/controls/save.ts'
import { useStore } from '../../core/store.ts'
import { hasAddedCommands } from '../../core/keep/origin.ts'
import { client } from '../../core/time/playback.ts'
import type { Port } from '../../core/worker/port.ts'
import { nextFrame } from '../../core/worker/wait-for-frame.ts'
import { willOpen } from '../../core/open/pending.ts'
import { replaceProgram, showTestRun } from './edited-run.ts'
import { startJob } from '../../core/worker/job.ts'

const get = useStore.getState

/** Reads an exercise, and returns a function that starts a new run of it, with its workload. Null if it is invalid. */
export async function prepareExercise(exercise: Exercise, code: string): Promise<(() => void) | null> {
  const { lab, run } = get()
  const file: ScenarioFile = {
    format: 1,
    lab: PROGRAM_LAB,
    title: exercise.title,
    seed: lab?.engine.id === PROGRAM_LAB && run !== null ? run.setup.seed : DEFAULT_SEED,
    servers: exercise.servers.at(-1),
    setup: {
      workload: {},
      ...exercise.setup,
      config: { ...exercise.setup?.config, exercise: exercise.exercise, code },
    },
    until: '1s',
  }
  const read = await readScenario(engineLoaders, file)
  if (read.ok) return () => startAfresh(read.value.scenario.run.setup)
  actions.say({ text: `This exercise cannot be run. ${read.error}.`, tone: 'bad' })
  return null
}

/** Opens a failed test's run at its failure. One that passes, or that has a pause, plays from its first command. */
async function open(scenario: ScenarioFile): Promise<void> {
  if ((await showTestRun(scenario)) !== null) return
  actions.pause()
  actions.seek(parseDuration(scenario.until ?? '0ms') ?? 0)
  const { generation } = get()
  await nextFrame()
  if (get().generation !== generation) return
  const [failure] = get().violations
  if (failure !== undefined && !scenario.script?.some(({ pause }) => pause)) return actions.seek(failure.at)
  actions.seek((parseDuration(scenario.script?.[0]?.at ?? '0ms') ?? 0) - ms(100))
  actions.play()
}

/** An engine that is silent for this long hangs in a built-in function, where steps are not counted. */
const PATIENCE_MS = 20_000

/** Runs an exercise's tests in a separate engine, so that the displayed run continues. Returns a cancel function. */
function test(exercise: Exercise, code: string, listener: (news: TestNews) => void): () => void {
  let silence: ReturnType<typeof setTimeout> | undefined
  let port: Port | null = null
  let wanted = true
  const watcher = useAssigned.getState().watchTests?.(exercise, code)
  const stop = (): void => {
    wanted = false
    clearTimeout(silence)
    port?.close()
  }
  const fail = (why: string): void => {
    stop()
    listener({ type: 'refused', why: `The tests stopped: ${why}.` })
  }
  const wait = (): void => {
    clearTimeout(silence)
    silence = setTimeout(fail, PATIENCE_MS, `no answer for ${PATIENCE_MS / 1000} s`)
  }
  const hear = (message: FromEngine): void => {
    wait()
    if (message.type !== 'tested') return
    if (message.news.type === 'over') stop()
    watcher?.(message.news)
    listener(message.news)
  }
  void shown().then(() => {
    if (!wanted) return
    port = startJob({ type: 'test', run: 0, lab: PROGRAM_LAB, code, exercise }, hear, fail)
    wait()
  })
  return stop
}

/** The displayed run goes first, because both would use the whole CPU. */
const shown = async (): Promise<void> => {
  if (client.waiting) await nextFrame()
}

export const tools: ProgramTools = {
  begin: (exercise, code) => willOpen(prepareExercise(exercise, code).then((start) => start?.())),
  replace: replaceProgram,
  test,
  open,
  play: async (scenario) => void (await showTestRun(scenario)),
  hasActed: () => hasAddedCommands(get()),
  download: (name, code) => save(name, new Blob([code], { type: 'text/javascript' })),
  assign: () => openAssignments('set'),
  opened: () => get().program,
  violations: () => get().violations,
  subscribe: (listener) => useStore.subscribe(listener),
}
