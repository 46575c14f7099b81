import { enterLab } from '../open/enter-lab.ts'
import type { PageState } from '../state.ts'
import { useStore } from '../store.ts'
import { client, displayedMoment } from '../time/playback.ts'

/** Goes on as a free run and remembers the way back. `before` is the state before the reader's command, if any. */
export function leaveLesson(before?: PageState): void {
  const now = useStore.getState()
  const { scenario, step, script, fired, run } = before ?? now
  const moment = displayedMoment()
  if (scenario === null || run === null || now.run === null || moment === null) return
  const detour = { scenario, step, script, fired, run, expectations: client.expectations }
  // A command has already discarded the lesson's future.
  const commands = before ? now.run.commands : run.commands.filter(({ at }) => at < moment.at)
  client.dropScript({ ...now.run, commands }, moment)
  useStore.setState({ scenario: null, step: 0, detour, playing: before !== undefined })
}

/** Returns to the start of the step at which the reader left. In a scene, `step` is the script part of its pause. */
export function backToLesson(): void {
  const { lab, detour, making } = useStore.getState()
  if (lab === null || detour === null) return
  const { scenario, step, script, fired, run, expectations } = detour
  const { at, steps } = fired[scenario.steps[step]?.part ?? step] ?? { at: 0, steps: 0 }
  enterLab(lab, { scenario, step, making, playing: false })
  client.open(run, script, expectations, at, { fired, steps })
}
