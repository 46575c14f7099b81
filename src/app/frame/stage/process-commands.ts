import { who } from '../../../base/names.ts'
import { among, linksAround, serversOf, without } from '../../../base/sides.ts'
import type { WorldView } from '../../../contract/narration/world-view.ts'
import { lifecycleRefusal } from '../../../kernel/refusal.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { arm, CROWD, useArmed } from '../../../ui/stage/verbs/armed.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import type { ProcessCommand } from './heal.ts'

/** The common faults of a process, or their opposites where they are in force. */
export function processCommands({ processes, cuts }: WorldView, id: ProcessId) {
  const status = processes.find((process) => process.id === id)?.status ?? 'down'
  const change = (type: 'crash' | 'restart' | 'pause' | 'resume', label: string, shortcut: string): ProcessCommand => ({
    id: type,
    label,
    shortcut,
    disabled: lifecycleRefusal(type, id, status),
    command: { type, process: id },
  })
  const links = linksAround(processes, id)
  const [open, cut] = [without(links, cuts), among(links, cuts)]
  const mend: ProcessCommand = {
    id: 'mend',
    label: 'Reconnect it',
    disabled: null,
    command: { type: 'mend', links: cut },
  }
  const isolate: ProcessCommand = {
    id: 'cut',
    label: 'Cut it off',
    disabled: links.length === 0 ? `${who(id)} has no links` : null,
    command: { type: 'cut', links: open },
  }
  const [crash, restart] = [change('crash', `Crash ${who(id)}`, 'C'), change('restart', `Restart ${who(id)}`, 'R')]
  return {
    crash,
    restart,
    power: status === 'down' ? restart : crash,
    pause:
      status === 'paused' || status === 'stalled'
        ? change('resume', 'Resume it', 'P')
        : change('pause', 'Pause it', 'P'),
    cutOff: open.length === 0 && cut.length > 0 ? mend : isolate,
    /** For a process with only some links cut. */
    reconnect: open.length > 0 && cut.length > 0 ? [mend] : [],
  }
}

/** Sends the command, or says why it cannot be done. */
export function attempt({ label, disabled, command }: ProcessCommand): void {
  if (disabled === null) actions.dispatch(command)
  else actions.say({ text: `${label}: ${disabled}.`, tone: 'plain' })
}

/** Set while the armed bar asks for a server, so that a press on the stage answers it. */
export const question: { answer?: ((id: ProcessId) => void) | undefined } = {}

/** A press on a process uses the armed tool on it, or else opens its menu. */
export function pressProcess(id: ProcessId, anchor: { x: number; y: number }): void {
  const [tool, world] = [useArmed.getState(), useStore.getState().frame?.world]
  if (tool === null || world === undefined) return actions.openMenu(id, anchor)
  actions.select(null)
  if (question.answer) return question.answer(id)
  if (tool === 'cut' || serversOf(world.processes).length <= CROWD) arm(null)
  attempt(processCommands(world, id)[tool === 'crash' ? 'power' : 'cutOff'])
}
