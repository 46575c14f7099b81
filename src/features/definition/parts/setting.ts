import type { Micros } from '../../../base/units.ts'
import type { DiskSettings, LabTypes, NetworkSettings } from '../../../kernel/types.ts'
import type { ChoiceControl, Control, ControlContext, Effect } from '../../controls/control.ts'

export interface Setting<T extends LabTypes> {
  key: keyof T['config'] & string
  label: string
  /** A change to this value on the page, after “You” and in its control's words: `turned on anti-entropy`. */
  told?(value: never): string
  says: string
  source: string
  kind:
    | { type: 'duration'; min: Micros; max: Micros }
    | { type: 'count'; min: number; max: number }
    | { type: 'switch' }
    | { type: 'choice'; among: readonly string[] }
    /** Up to `max` characters. Set by a scenario or the lab's tools; it has no field in the settings. */
    | { type: 'text'; max: number }
  /** Words that a count also takes. `protocol.configure` keeps the word in the field `keptIn`, and the count a number. */
  words?: { among: readonly string[]; keptIn: keyof T['config'] & string; notModelled?: readonly string[] }
  /** A request may have its own value: in this field of its operation, and this option of a script's verb. */
  perRequest?: { field: string; option: string }
  /** Whether it can change during a run. Other settings need a new run. */
  live: boolean
  /** Whether it has an effect in this configuration. If not, the page hides it and the command line warns. */
  applies?(config: T['config']): boolean
  /** Whether it is listed with the client settings. */
  ofClients?: boolean
  /**
   * An error message if this value conflicts with the rest of the configuration; otherwise null. `labVersion` is the lab's
   * version, and is absent for the newest.
   */
  refusal?(config: T['config'], labVersion?: number): string | null
  /** A clause that says why this value is allowed but probably not meant; otherwise null. */
  warning?(config: T['config']): string | null
  control?: SettingControl<T['config'], unknown>
  random?: RandomValues<unknown>
}

/** What the control of a setting may depend on. */
export interface SettingContext<Config> extends ControlContext {
  config: Config
}

/** Words for each value of a setting. */
type Words<Value> = Readonly<Record<string, string>> | ((value: Value) => string)

/** The control of a setting on the stage. The page draws it wherever the setting applies. */
export interface SettingControl<Config, Value> extends Pick<ChoiceControl, 'short' | 'title'> {
  type: 'switch' | ChoiceControl['type']
  /** The name that stories use. Defaults to the setting's key. */
  id?: string
  /** Defaults to the setting's label. */
  label?: string
  /** Where it is offered instead of the stage. */
  place?: Control['place'] | ((context: SettingContext<Config>) => Control['place'])
  /** It stands before the controls with these ids, and otherwise last. */
  before?: readonly string[]
  /** A further condition for drawing it. */
  shown?(context: SettingContext<Config>): boolean
  /**
   * The values that it offers; those of a switch stand for off and on. Defaults to the keys of `labels`, or else to all
   * that a choice or a count allows. Numbers are joined by the present one.
   */
  values?: readonly Value[] | ((context: SettingContext<Config>) => readonly Value[])
  labels?: Words<Value>
  titles?: Words<Value>
  /** By default, a live setting changes at once, and any other starts a new run. */
  effect?(change: Partial<Config>, context: SettingContext<Config>): Effect
}

/** The values that runs under random faults give a setting. A value that is listed twice is twice as likely. */
export interface RandomValues<Value> {
  /** At the start of a run. Without this or `chance`, a run starts with the default. */
  start?: readonly Value[]
  /** The share of runs in which a switch starts on. */
  chance?: number
  /** During a run, if the lab's fault plan changes settings. A switch or a choice defaults to all its values. */
  later?: readonly Value[]
}

/** A named group of settings. Omitted settings are unchanged. */
export interface Preset<T extends LabTypes> {
  name: string
  label: string
  says: string
  source?: string
  config?: Partial<T['config']>
  network?: Partial<NetworkSettings>
  disk?: Partial<DiskSettings>
  /** The settings that the real system derives from those that a file gives. */
  follows?(given: Partial<T['config']>, labVersion: number): Partial<T['config']>
}

/** A deliberate bug, enabled in the configuration. */
export interface Mistake<T extends LabTypes> {
  name: string
  label: string
  /** Switching it on the page, after “You” and in its control's words. */
  told?(on: boolean): string
  /** The right behaviour, after “With”. */
  cure?: string
  /** What it breaks, and how. */
  breaks: string
  source: string
  /** The monitor that catches it. */
  caughtBy: string
  /** The configuration that switches it on. */
  config: Partial<T['config']>
}
