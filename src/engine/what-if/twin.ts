import type { Micros } from '../../base/units.ts'
import { changeRefusal, configured } from '../../features/definition/config.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { settingsBefore } from '../../features/definition/run-settings.ts'
import { withConfig } from '../../features/definition/setup.ts'
import { isSetting } from '../../features/pace/played.ts'
import type { Variation, WhatIfModel } from '../../features/what-if/model.ts'
import { overruled } from '../../features/what-if/overrule.ts'
import { setupAt } from '../../features/what-if/variation.ts'
import type { Command } from '../../kernel/command.ts'
import { isPreparation, type Run, type TimedCommand } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { resized } from '../../features/what-if/resize.ts'
import type { OutcomeParts } from '../outcome/outcome.ts'

type Timed = TimedCommand<LabTypes>

/** A lab in the version of the run, with what it adds to *What if…*. */
export interface ModelledLab {
  lab: AnyLab
  model: WhatIfModel<LabTypes> | undefined
  parts: OutcomeParts
}

/**
 * The run with one thing changed. Where it can, the change applies just before the first action, so that both share
 * their past. If the user had set the same thing by the variation's instant, it applies there. It then holds to the end.
 */
export function twinOf({ lab, model }: ModelledLab, run: Run<LabTypes>, variation: Variation): Run<LabTypes> {
  const { config = {}, network = {}, servers, omits = [], by = Infinity } = variation
  const place = isLive({ lab, model }, variation) ? placeFor(lab, run, variation, by) : -1
  const commands = run.commands.flatMap((timed, i): Timed[] => {
    if (i < place) return [timed]
    const rest = omits.includes(i) ? null : overruled(lab, withOperation(timed.command, variation), variation)
    const command = rest && model?.adapt ? model.adapt(rest, config) : rest
    const kept = command === null ? [] : [{ ...timed, command }]
    return i === place ? withChange(timed, kept, variation) : kept
  })
  if (place >= 0) return { ...run, commands }
  // A change may be valid only with settings that the user made later.
  const base = changeRefusal(lab, run.setup.config, config) === null ? run.setup : setupAt(lab, run, by)
  const setup = { ...run.setup, network: { ...run.setup.network, ...network }, ...variation.setup }
  const twin = { ...run, setup: withConfig<LabTypes>(lab, setup, configured(lab, base.config, config)), commands }
  return servers === undefined ? twin : resized(lab, twin, servers)
}

/** Only a lab with a model says which of its settings need time. */
function isLive(
  { lab, model }: Omit<ModelledLab, 'parts'>,
  { config = {}, servers, setup, omits }: Variation,
): boolean {
  const slow = model === undefined ? 'all' : (model.slowSettings ?? [])
  const isQuick = (key: string) =>
    slow !== 'all' && !slow.includes(key) && lab.settings.some((one) => one.key === key && one.live)
  return (servers ?? setup ?? omits) === undefined && Object.keys(config).every(isQuick)
}

/** The index of the command at which the change applies, or −1. */
function placeFor(lab: AnyLab, run: Run<LabTypes>, variation: Variation, by: Micros): number {
  // What the user set after their last action has had no effect on their actions, so the change must not wait for it.
  const lastAction = run.commands.findLastIndex((one) => !isSetting(one) && !isPreparation(one))
  const own = (lastAction < 0 ? run.commands : run.commands.slice(0, lastAction)).findLastIndex(
    (one) => one.at <= by && isSetting(one) && overruled(lab, one.command, variation) !== one.command,
  )
  return run.commands.findIndex((one, i) => {
    if (i < own || isPreparation(one)) return false
    const config = configured(
      lab,
      settingsBefore(lab, run, one).config,
      one.command.type === 'configure' ? one.command.config : {},
    )
    return changeRefusal(lab, config, variation.config ?? {}) === null
  })
}

/** The change goes before an action, or into the user's own change of settings. */
function withChange(timed: Timed, kept: Timed[], { config, network }: Variation): Timed[] {
  const own = config && isSetting(timed) && timed.command.type === 'configure' ? timed.command.config : undefined
  const changes: Command<LabTypes>[] = [
    ...(config ? [{ type: 'configure', config: { ...own, ...config } } as const] : []),
    ...(network ? [{ type: 'network', settings: network } as const] : []),
  ]
  return [...changes.map((command) => ({ ...timed, command })), ...(own ? [] : kept)]
}

const withOperation = (command: Command<LabTypes>, variation: Variation): Command<LabTypes> =>
  command.type === 'invoke' && variation.operation
    ? { ...command, operation: variation.operation(command.operation) }
    : command
