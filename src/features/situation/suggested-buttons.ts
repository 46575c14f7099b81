import type { Command } from '../../kernel/command.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { ProcessView, WorldView } from '../narration/world-view.ts'
import type { ButtonControl, Control } from '../controls/control.ts'
import { findControl } from '../controls/find-control.ts'
import { crashOf, cutOff, pauseOf, repairs } from './faults.ts'
import type { Suggestion, SuggestionContext, Suggestions } from './suggestion.ts'

const MOST_BUTTONS = 9

/**
 * The suggestions that can be done, as buttons: the one to offer, then those of its menu. The common ones follow the
 * lab's own, so that there is always one.
 */
export function suggestedButtons(
  suggestions: Suggestions,
  context: SuggestionContext,
  controls: readonly Control[],
): ButtonControl[] {
  const own = suggestions.filter((one) => one !== false && one !== null && one !== undefined)
  const buttonsOf = (all: readonly Suggestion[]) =>
    all.flatMap((one) => buttonOf(one, controls)).filter((one) => !asksStopped(one, context.world))
  const best = buttonsOf(own.filter(({ more }) => !more))
  const common = best.length >= 2 ? [] : buttonsOf(commonSuggestions(context, controls)).slice(0, 3)
  const more = buttonsOf(own.filter((one) => one.more))
  const all = [...best.slice(0, Math.max(3, MOST_BUTTONS - more.length)), ...common, ...more]
  return all
    .filter((one, place) => all.findIndex((other) => isSame(one, other)) === place)
    .map((one) => withWarning(one, context))
}

/** Whether it makes a request whose client, or the server that it names as `via`, stands still. */
export function asksStopped({ commands = [] }: ButtonControl, { processes }: WorldView): boolean {
  const needed = commands.flatMap((one) =>
    one.type === 'invoke' ? [one.client, (one.operation as { via?: unknown } | null)?.via] : [],
  )
  return processes.some(({ id, status }) => status !== 'up' && needed.includes(id))
}

function withWarning(button: ButtonControl, { wiped }: SuggestionContext): ButtonControl {
  if (!button.commands?.some((one) => one.type === 'restart' && wiped?.empty.includes(one.process))) return button
  const title =
    'A wiped server has forgotten its data and its votes. If it takes part again, confirmed writes may be lost.'
  return { ...button, label: `${button.label} (wiped: risks data)`, title }
}

function buttonOf(suggestion: Suggestion, controls: readonly Control[]): ButtonControl | [] {
  if (!('control' in suggestion)) return { id: suggestion.label, ...suggestion }
  const found = findControl(controls, suggestion.control)
  return found === undefined || found.disabled ? [] : { ...found, label: suggestion.label ?? found.label }
}

const isSame = (a: ButtonControl, b: ButtonControl): boolean =>
  a.label === b.label || (a.commands !== undefined && JSON.stringify(a.commands) === JSON.stringify(b.commands))

/** While all is well: the dock's main button, and faults. During a fault: its repair, and things to do. */
function commonSuggestions({ world, last }: SuggestionContext, controls: readonly Control[]): Suggestion[] {
  const servers = world.processes.filter(({ beside, role }) => beside === null && role !== 'client')
  const requests = pressable(controls).filter(({ commands }) => !FAULTS.has(commands?.[0]?.type ?? 'cut'))
  // The button after the one that was just pressed comes first: a read follows a write.
  const next = requests.findIndex(({ commands }) => last !== undefined && kindOf(commands?.[0]) === kindOf(last)) + 1
  const [first, second] = [...requests.slice(next), ...requests.slice(0, next)].map(({ id }) => ({ control: id }))
  const repairButtons = repairs(world).slice(0, 2)
  const faults = faultsOf(servers, controls, world)
  const primary = pressable(controls).find((one) => one.primary && kindOf(one.commands?.[0]) !== kindOf(last))
  const lead = primary && primary.id !== 'heal' ? { control: primary.id } : first
  const all =
    repairButtons.length > 0 ? [...repairButtons, lead, first, second, ...faults] : [lead, first, ...faults, second]
  return all.filter((one) => one !== undefined)
}

/** The faults hit the server that the dock would crash, or else one of the most common role: a worker, not its master. */
function faultsOf(servers: readonly ProcessView[], controls: readonly Control[], world: WorldView): Suggestion[] {
  const button = pressable(controls).find(({ commands }) => commands?.[0]?.type === 'crash')
  const named = button?.commands?.[0]
  const countWithRole = ({ role }: ProcessView) => servers.filter((other) => other.role === role).length
  const [usual] = servers
    .filter(({ status }) => status === 'up')
    .toSorted((a, b) => countWithRole(b) - countWithRole(a))
  const target = servers.find(({ id }) => named?.type === 'crash' && id === named.process) ?? usual
  if (target?.status !== 'up') return []
  const mayCut = servers.length > 1 && findControl(controls, 'cut') !== undefined
  return [
    button ? { control: button.id } : crashOf(target.id),
    mayCut ? cutOff([target.id], world) : pauseOf(target.id),
  ]
}

const pressable = (controls: readonly Control[]): ButtonControl[] =>
  controls.filter((one): one is ButtonControl => 'commands' in one && !one.disabled && !one.setting)

const FAULTS = new Set(['crash', 'restart', 'pause', 'resume', 'cut', 'mend'])

function kindOf(command: Command<LabTypes> | undefined): unknown {
  const inner = command?.type === 'invoke' ? command.operation : command?.type === 'act' ? command.action : command
  return (inner as { type?: unknown } | undefined)?.type
}
