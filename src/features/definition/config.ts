import { equivalentText, plainSpelling } from '../../base/typed/other-names.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { formatDuration, parseDuration } from '../../base/units.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from './definition.ts'
import type { Mistake, Setting } from './parts/setting.ts'

/** The configuration after a change, as a `configure` command makes it. */
export const configured = <C extends object>(lab: Pick<AnyLab, 'protocol'>, config: C, change: object = {}): C =>
  lab.protocol.configure?.(config, change) ?? { ...config, ...change }

/** A configuration as people type it: a count that was given as a word has that word. */
export function typedConfig(lab: AnyLab, config: object): Record<string, unknown> {
  const typed: Record<string, unknown> = { ...config }
  for (const { key, words } of lab.settings) {
    if (words === undefined) continue
    if (typed[words.keptIn]) typed[key] = typed[words.keptIn]
    delete typed[words.keptIn]
  }
  return typed
}

/** The word that a value spells, as drivers write it too: `LocalQuorum`, `ConsistencyLevel.LOCAL_QUORUM`. */
export function spelledWord<W extends string>(words: readonly W[] | undefined, value: unknown): W | undefined {
  if (typeof value !== 'string' || value.length > 80) return undefined
  return words?.find((word) => plainSpelling(word) === plainSpelling(value.replace(/^\w+\./, '')))
}

export const wordOf = ({ words }: Setting<never>, value: unknown): string | undefined =>
  spelledWord(words?.among, value)

export const orWords = ({ words }: Setting<never>): string => (words ? ` or one of ${words.among.join(', ')}` : '')

/** Validates these fields and mistakes and applies them to the lab's default configuration. */
export function readConfig(lab: AnyLab, fields: Record<string, unknown>, mistakes: readonly string[]): Result<object> {
  const set = readFields(lab, fields)
  if (!set.ok) return fail(`setup.config.${set.error}`)
  const config: Record<string, unknown> = configured(lab, lab.defaults.config, set.value)
  for (const name of mistakes) {
    const mistake = lab.mistakes.find((candidate) => candidate.name === name)
    if (mistake === undefined) {
      return fail(
        `setup.mistakes: there is no mistake called “${name}”; expected one of ${lab.mistakes.map((m) => m.name).join(', ')}`,
      )
    }
    Object.assign(config, withMistake(lab, config, mistake, true))
  }
  const refusal = changeRefusal(lab, lab.defaults.config, config)
  return refusal === null ? ok(config) : fail(`setup.config.${refusal}`)
}

/**
 * Why a configuration change is invalid, prefixed with the setting, or null. Ignores existing errors in unchanged
 * settings, which a saved run may have.
 */
export function changeRefusal(lab: AnyLab, now: object, change: object): string | null {
  const next = configured(lab, now, change)
  const isChanged = ({ key }: Setting<LabTypes>): boolean => Object.hasOwn(change, key)
  const refusalOf = (setting: Setting<LabTypes>, config: object): string | null =>
    setting.refusal?.(config, Number(lab.version)) ?? null
  const wrong = (lab.settings as readonly Setting<LabTypes>[]).filter(
    (setting) => refusalOf(setting, next) !== null && (isChanged(setting) || refusalOf(setting, now) === null),
  )
  const first = wrong.find(isChanged) ?? wrong[0]
  if (first === undefined) return null
  const key: string = first.key
  return `${key}: ${asClause(refusalOf(first, next) ?? '')}`
}

/** The settings whose values are probably not meant, each after its key or its label. */
export const configWarnings = (lab: AnyLab, config: object, name: 'key' | 'label' = 'key'): string[] =>
  lab.settings.flatMap((setting) => {
    const warning = setting.warning?.(config)
    return warning ? `${name === 'key' ? 'setup.config.' : ''}${setting[name]}: ${warning}` : []
  })

/** Lowercases the first letter and drops the full stop, for use inside another sentence. */
const asClause = (sentence: string): string =>
  `${sentence.slice(0, 1).toLowerCase()}${sentence.slice(1).replace(/\.$/, '')}`

/** Whether a configuration has this mistake in it. */
export function hasMistake(lab: AnyLab, config: object, mistake: Mistake<LabTypes>): boolean {
  return Object.entries(mistake.config).every(([key, value]) => {
    const now = (config as Record<string, unknown>)[key]
    return switches(lab, key, value).every(([name, on]) =>
      name === null ? now === on : (now as Record<string, unknown>)[name] === on,
    )
  })
}

/** The configuration change that turns one mistake on or off without affecting others. */
export function withMistake(
  lab: AnyLab,
  config: object,
  mistake: Mistake<LabTypes>,
  on: boolean,
): Record<string, unknown> {
  const change: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(mistake.config)) {
    const usual: unknown = lab.defaults.config[key]
    for (const [name, switched] of switches(lab, key, value)) {
      if (name === null) change[key] = on ? switched : usual
      else {
        const now = (change[key] ?? (config as Record<string, unknown>)[key]) as Record<string, unknown>
        change[key] = { ...now, [name]: on ? switched : (usual as Record<string, unknown>)[name] }
      }
    }
  }
  return change
}

/** The values that a mistake sets: the field itself (name null), or a record's non-default entries. */
function switches(lab: AnyLab, key: string, value: unknown): [string | null, unknown][] {
  if (typeof value !== 'object' || value === null) return [[null, value]]
  const usual = lab.defaults.config[key] as Record<string, unknown>
  return Object.entries(value).filter(([name, on]) => usual[name] !== on)
}

/** Parses the given fields without adding defaults. Errors start with the field name. */
export function readFields(lab: AnyLab, fields: object): Result<Record<string, unknown>> {
  const config: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(fields)) {
    const setting = lab.settings.find((candidate) => candidate.key === key)
    if (setting === undefined) {
      const keys = lab.settings.map((one) => one.key)
      return fail(
        `${key}: there is no such setting${equivalentText(key, keys) || `; expected one of ${keys.join(', ')}`}`,
      )
    }
    const read = readSetting(setting, value)
    if (!read.ok) return fail(`${key}: ${read.error}`)
    config[key] = read.value
  }
  return ok(config)
}

/** Reads one value for a setting, as a file, an address or a form gives it. */
function readSetting(setting: Setting<never>, value: unknown): Result<unknown> {
  const { kind } = setting
  const word = wordOf(setting, value)
  if (word !== undefined) return ok(word)
  const missing = spelledWord(setting.words?.notModelled, value)
  if (missing) return fail(`${missing} is not modelled; use a number${orWords(setting)}`)
  if (kind.type === 'count' && typeof value === 'string' && /^\d{1,10}$/.test(value))
    return fail(`expected a number, found the text “${value}”; leave out the quotes`)
  switch (kind.type) {
    case 'duration': {
      const read = readDuration(value)
      if (!read.ok) return read
      if (read.value >= kind.min && read.value <= kind.max) return read
      return fail(`expected ${formatDuration(kind.min)} to ${formatDuration(kind.max)}, found ${String(value)}`)
    }
    case 'count':
      if (typeof value === 'number' && Number.isInteger(value) && value >= kind.min && value <= kind.max)
        return ok(value)
      return fail(
        `expected a whole number from ${kind.min} to ${kind.max}${orWords(setting)}, found ${JSON.stringify(value)}`,
      )
    case 'switch':
      if (value === 'on' || value === 'off') return ok(value === 'on')
      return typeof value === 'boolean' ? ok(value) : fail(`expected true or false, found ${JSON.stringify(value)}`)
    case 'choice':
      if ((typeof value === 'string' || typeof value === 'number') && kind.among.includes(`${value}`))
        return ok(`${value}`)
      return fail(`expected one of ${kind.among.join(', ')}, found ${JSON.stringify(value)}`)
    case 'text':
      if (typeof value === 'number') return fail(`expected a text, found ${value}; put it in quotes`)
      if (typeof value !== 'string') return fail(`expected a text, found ${JSON.stringify(value)}`)
      if (value.length <= kind.max) return ok(value)
      return fail(`expected at most ${kind.max} characters, found ${value.length}`)
  }
}

/** Parses a duration. The error shows the expected format. */
function readDuration(value: unknown): Result<number> {
  const found = typeof value === 'string' ? parseDuration(value) : null
  return found === null
    ? fail(`expected a time with its unit, as in “1.5s” or “20ms”, found ${JSON.stringify(value)}`)
    : ok(found)
}
