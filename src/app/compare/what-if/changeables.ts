import type { LabTypes, Setup } from '../../../kernel/types.ts'
import { configured, hasMistake, withMistake } from '../../../features/definition/config.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { serverCount } from '../../../features/definition/setup.ts'
import { hasFixedServers, setupAt } from '../../../features/what-if/variation.ts'
import type { Run } from '../../../kernel/run.ts'
import { BUILT_IN, type Change, type Field, type SwitchField } from '../../play/settings/settings-field.ts'
import { fieldsOf } from '../../play/settings/settings.ts'
import { ok } from '../../../base/result.ts'

/** A setting that can be varied: a number, a switch or a choice. */
export type Changeable = Exclude<Field, { kind: 'distribution' }>

/** All changeable settings with their initial values, by group. */
export function changeables(
  lab: AnyLab,
  run: Run<LabTypes>,
): readonly { title: string; fields: readonly Changeable[] }[] {
  const setup = setupAt(lab, run)
  const { config } = setup
  const isOffered = ({ id }: Field) => id !== 'seed' && !(id === 'servers' && hasFixedServers(run))
  const servers = serverCount(setup.processes)
  const { main, rest } = fieldsOf(lab, setup, { servers, seed: setup.seed })
  return [
    { title: 'At hand', fields: main.filter(isOffered).flatMap(plainly) },
    ...rest.map(({ title, fields }) => ({ title, fields: fields.filter(isOffered).flatMap(plainly) })),
    { title: 'Mistakes', fields: lab.mistakes.map((mistake) => mistakeField(lab, config, mistake)) },
  ].filter(({ fields }) => fields.length > 0)
}

/** Expands a distribution into its numeric fields. */
function plainly(field: Field): readonly Changeable[] {
  if (field.kind !== 'distribution') return [field]
  return field.parts.map((part) => ({ ...part, label: `${field.label}: ${part.label.toLowerCase()}` }))
}

function mistakeField(lab: AnyLab, config: object, mistake: AnyLab['mistakes'][number]): SwitchField {
  return {
    id: `mistake-${mistake.name}`,
    kind: 'switch',
    label: mistake.label,
    says: mistake.breaks,
    ...BUILT_IN,
    value: hasMistake(lab, config, mistake),
    change: (on) => ok({ command: { type: 'configure', config: withMistake(lab, config, mistake, on) } }),
  }
}

/** Applies a change to the setup, even if it is normally a runtime command. */
export function changedSetup(lab: AnyLab, setup: Setup<LabTypes>, change: Change): Setup<LabTypes> {
  if ('setup' in change) return change.setup(setup)
  const { command } = change
  switch (command.type) {
    case 'configure':
      return { ...setup, config: configured(lab, setup.config, command.config) }
    case 'network':
      return { ...setup, network: { ...setup.network, ...command.settings } }
    case 'disk': {
      const { type: _, process: __, ...disk } = command
      return { ...setup, disk: { ...setup.disk, ...disk } }
    }
    default:
      return setup
  }
}
