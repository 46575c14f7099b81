import { who } from '../base/names.ts'
import type { ProcessId } from '../kernel/types.ts'
import type {
  ButtonControl,
  ChoiceOption,
  Control,
  Effect,
  FieldControl,
  Inputs,
} from '../features/controls/control.ts'
import { wholeNumbers } from '../features/controls/setting-control.ts'

export const crashButton = (process: ProcessId, label = `Crash ${who(process)}`): ButtonControl => ({
  id: 'crash',
  place: 'crash',
  label,
  commands: [{ type: 'crash', process }],
})

export const restartButton = (process: ProcessId, label = `Restart ${who(process)}`): ButtonControl => ({
  id: 'restart',
  place: 'crash',
  label,
  commands: [{ type: 'restart', process }],
})

/** The client of the next request: the one in the input `client`, or else the first. */
export const chosenClient = <C extends { id: string }>(inputs: Inputs, clients: readonly C[]): C | undefined =>
  clients.find(({ id }) => id === inputs['client']) ?? clients[0]

type Field = Omit<FieldControl, 'type' | 'id' | 'label'>
type Request = Effect & Pick<ButtonControl, 'title' | 'disabled' | 'uses'>

interface RequestSlot {
  inputs: Inputs
  clients: readonly { id: string; name: string }[]
  /** Omitted in a store of one value. */
  key?: Field
  value: Field
  write: Request
  read: Request
  /** Adds *Delete* to the menu behind the suggestion. */
  remove?: Request
}

/** The request slot of a store: who asks, key, value, *Write* and *Read*. A field's problem disables what sends it. */
export function requestControls({ inputs, clients, key, value, write, read, remove }: RequestSlot): Control[] {
  const options = clients.map(({ id, name }) => ({ value: id, label: name }))
  const badKey = key?.problem ?? null
  return [
    { type: 'menu', id: 'client', label: 'Client', value: chosenClient(inputs, clients)?.id ?? '', options },
    ...(key ? [{ type: 'field', id: 'key', label: 'Key', ...key } as const] : []),
    { type: 'field', id: 'value', label: 'Value', ...value },
    { id: 'write', label: 'Write', primary: true, ...write, disabled: badKey ?? value.problem ?? write.disabled },
    { id: 'read', label: 'Read', ...read, disabled: badKey ?? read.disabled },
    ...(remove ? [{ ...deleteButton(key?.value), ...remove, disabled: badKey ?? remove.disabled }] : []),
  ]
}

/** Files may name a button by its label or its tooltip, so *Delete* has both names. */
const deleteButton = (key = 'the value'): ButtonControl => ({
  id: 'delete',
  label: `Delete ${key}`,
  title: 'Delete',
  place: 'more',
})

/** The effect of one client request. */
export const asks = (client: ProcessId, operation: object): Effect => ({
  commands: [{ type: 'invoke', client, operation }],
})

/** The effect of one action on a process. */
export const acts = (process: ProcessId, action: { type: string; [field: string]: unknown }): Effect => ({
  commands: [{ type: 'act', process, action }],
})

/** The effect of changing settings during the run. */
export const configures = (config: object): Effect => ({ commands: [{ type: 'configure', config }] })

/** The effect of playing the same actions again under other settings. */
export const replays = (config: object): Effect => ({ begin: { config, replay: true } })

/** What begins the control of a deciding setting. It stands on the stage instead of in the dock. */
export const deciding = <const Type extends Control['type']>(type: Type, id: string, label: string) => ({
  type,
  setting: true,
  id,
  label,
})

/** One option for each value that has a label. */
export const labelledOptions = (labels: Record<string, string>, effectOf: (value: string) => Effect): ChoiceOption[] =>
  Object.entries(labels).map(([value, label]) => ({ value, label, ...effectOf(value) }))

/** One option for each process. */
export const processOptions = <P extends { id: ProcessId }>(
  processes: readonly P[],
  labelOf = ({ id }: P) => who(id),
): ChoiceOption[] => processes.map((one) => ({ value: one.id, label: labelOf(one) }))

/** The options of a stepper or a slider over whole numbers. */
export const numberOptions = (min: number, max: number, effectOf: (value: number) => Effect): ChoiceOption[] =>
  wholeNumbers(min, max).map((value) => ({ value: `${value}`, label: `${value}`, ...effectOf(value) }))

/** The value and the options of a choice among some usual numbers. The present one joins them, in order. */
export function numberChoice(
  usual: readonly number[],
  now: number,
  optionOf: (value: number) => Omit<ChoiceOption, 'value'>,
) {
  const numbers = [...new Set([...usual, now])].toSorted((a, b) => a - b)
  return { value: `${now}`, options: numbers.map((value) => ({ value: `${value}`, ...optionOf(value) })) }
}

/** The value after this one has been written: the next number, or the same text. */
export const nextValue = (value: string): string => (/^\d+$/.test(value) ? String(BigInt(value) + 1n) : value)
