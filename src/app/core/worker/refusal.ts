import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { givenCommandProblem } from '../../../files/saved-runs/commands/new-command.ts'
import { client, displayedMoment } from '../time/playback.ts'
import { useStore } from '../store.ts'
import { commandsWithIds } from '../../../features/sites/named-command.ts'

/**
 * Validates an external command and applies it with `act`. Returns null on success, otherwise error text to append to
 * the command's name.
 */
export async function order(
  given: readonly Command<LabTypes>[],
  act: (commands: readonly Command<LabTypes>[]) => Promise<void>,
): Promise<string | null> {
  const { lab, frame } = useStore.getState()
  const read = frame && commandsWithIds(given, frame.world)
  if (read?.ok === false) return `.${read.error}`
  const commands = read?.value ?? given
  const problem = lab && frame && commands.map((one) => givenCommandProblem(lab.engine, one, frame.world)).find(Boolean)
  if (problem) return problem
  const why = await refusalAfter(() => act(commands))
  return why === null ? null : `: ${why}`
}

/** Calls `act` and returns the engine's reason for refusing, or null. The command joins the run either way. */
async function refusalAfter(act: () => Promise<void>): Promise<string | null> {
  const before = useStore.getState().frame?.seq ?? 0
  const at = displayedMoment()?.at ?? 0
  await act()
  const answer = await client.ask({ type: 'trace', from: at, to: at })
  if (answer.type !== 'trace') return null
  const refused = answer.events.findLast((event) => event.type === 'refused' && event.seq > before)
  return refused?.type === 'refused' ? refused.why : null
}
