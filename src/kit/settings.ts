import type { Micros } from '../base/units.ts'
import type { LabTypes } from '../kernel/types.ts'
import type { RandomValues, Setting, SettingControl } from '../features/definition/parts/setting.ts'

// Values for `Setting.kind`.

export const duration = (min: Micros, max: Micros) => ({ type: 'duration', min, max }) as const
export const count = (min: number, max: number) => ({ type: 'count', min, max }) as const
export const choice = <const Value extends string>(among: readonly Value[]) => ({ type: 'choice', among }) as const
export const text = (max: number) => ({ type: 'text', max }) as const
export const toggle = { type: 'switch' } as const

type ValueOf<Kind> = Kind extends { among: readonly (infer Value)[] }
  ? Value
  : Kind extends { type: 'switch' }
    ? boolean
    : Kind extends { type: 'text' }
      ? string
      : number

interface WithConfig<Config extends object> extends LabTypes {
  config: Config
}

/** All that a lab says about one setting, besides its key and its kind. */
interface Description<Config extends object, Value>
  extends Omit<Setting<WithConfig<Config>>, 'key' | 'kind' | 'source' | 'live' | 'told' | 'control' | 'random'> {
  default: Value
  /** The paper or system that it comes from. Omit it only for the lab's own choice. */
  source?: string
  /** It can change during a run. Other settings need a new run. */
  live?: boolean
  told?(value: Value): string
  control?: SettingControl<Config, Value>
  random?: RandomValues<Value>
}

export interface Declaration<Value> {
  readonly default: Value
  /** The fields of a `Setting`, other than its key. */
  readonly fields: object
}

/**
 * Declares the settings of a lab as the fields of a class, in the order of the page:
 *
 *     const setting = settingsOf<PingConfig>()
 *     export class Settings {
 *       retries = setting(count(0, 5)).with({ default: 3, label: 'Retries', … })
 *     }
 *
 * The type of the configuration derives from them, and their descriptions read that configuration. In an object, or
 * with a single call, that would be circular. Here TypeScript knows a field's type before it checks the description.
 */
export const settingsOf =
  <Config extends object>() =>
  <Kind extends Setting<LabTypes>['kind']>(kind: Kind) => ({
    with: ({ default: usual, ...rest }: Description<Config, ValueOf<Kind>>): Declaration<ValueOf<Kind>> => ({
      default: usual,
      fields: { source: 'this lab', live: false, ...rest, kind },
    }),
  })

/** The fields of a configuration that a class of settings declares. Durations are in microseconds. */
export type ConfigOf<Settings> = {
  [Key in keyof Settings]: Settings[Key] extends { default: infer Value } ? Value : never
}

type Declared = Record<string, Declaration<unknown>>

export function defaultsOf<Settings extends object>(Class: new () => Settings): ConfigOf<Settings> {
  const defaults = Object.entries(new Class() as Declared).map(([key, one]) => [key, one.default])
  return Object.fromEntries(defaults) as ConfigOf<Settings>
}

/** The `settings` of a lab or a variant. */
export const listSettings = <T extends LabTypes>(Class: new () => object): Setting<T>[] =>
  Object.entries(new Class() as Declared).map(([key, { fields }]) => ({ key, ...fields }) as Setting<T>)
