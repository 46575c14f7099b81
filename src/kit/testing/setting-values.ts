import { must } from '../../base/assert.ts'
import { Random, stream } from '../../base/random.ts'
import type { Lab } from '../../features/definition/definition.ts'
import type { Setting } from '../../features/definition/parts/setting.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import { type SetupChange, setupWith } from '../simulate.ts'

type Key<T extends LabTypes> = Setting<T>['key']

/**
 * A configuration for the start of a random run: the defaults, and a draw for each setting that declares one. Each
 * setting has its own random stream, so a new setting changes no other draw.
 */
export function drawConfig<T extends LabTypes>(lab: Lab<T>, seed: number): T['config'] {
  const drawn = lab.settings
    .filter(({ random }) => random?.start !== undefined || random?.chance !== undefined)
    .map((setting) => [setting.key, drawStart(setting, new Random(stream(seed, `setting ${setting.key}`)))])
  return { ...lab.defaults.config, ...Object.fromEntries(drawn) }
}

/** The setup of a random run. Its settings are those of `drawConfig`, except for those in `change.config`. */
export function drawnSetup<T extends LabTypes>(
  lab: Lab<T>,
  change: SetupChange<NoInfer<T>> & { seed: number },
): Setup<T> {
  return setupWith(lab, { ...change, config: { ...drawConfig(lab, change.seed), ...change.config } })
}

/** Draws these settings from a plan's own stream instead. The seeds that it or a test names depend on their order. */
export function drawInOrder<T extends LabTypes, const K extends Key<T>>(
  lab: Lab<T>,
  random: Random,
  keys: readonly K[],
): Pick<T['config'], K> {
  return Object.fromEntries(keys.map((key) => [key, drawStart(settingOf(lab, key), random)])) as Pick<T['config'], K>
}

/** A change of these settings during a run. */
export function drawChange<T extends LabTypes>(
  lab: Lab<T>,
  random: Random,
  keys: readonly Key<T>[],
): Partial<T['config']> {
  const drawn = keys.map((key) => {
    const setting = settingOf(lab, key)
    const values = setting.random?.later ?? allValues(setting)
    if (values.length === 0) throw new Error(`${key}: expected random.later, the values that a run may change it to`)
    return [key, random.pick(values)]
  })
  return Object.fromEntries(drawn) as Partial<T['config']>
}

/** The values of a switch or a choice. Other kinds have too many, and give none. */
export function allValues<T extends LabTypes>({ kind }: Setting<T>): readonly (string | boolean)[] {
  if (kind.type === 'switch') return [false, true]
  return kind.type === 'choice' ? kind.among : []
}

const settingOf = <T extends LabTypes>(lab: Lab<T>, key: Key<T>): Setting<T> =>
  must(
    lab.settings.find((one) => one.key === key),
    `the setting ${key}`,
  )

function drawStart<T extends LabTypes>({ key, random: values }: Setting<T>, random: Random): unknown {
  if (values?.chance !== undefined) return random.chance(values.chance)
  return random.pick(must(values?.start, `random.start of the setting ${key}`))
}
