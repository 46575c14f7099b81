import { same } from '../../../check/plain.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Setting } from '../../../features/definition/parts/setting.ts'
import { isSwitches } from '../../../features/definition/switches.ts'
import { orWords, wordOf } from '../../../features/definition/config.ts'

/**
 * Validates a run's configuration fields. Returns an error prefixed with its path, or null. Combinations are not
 * checked, because they depend on earlier changes and saved runs must load unchanged. The library takes values
 * beyond a setting's range.
 */
export function configProblem(
  lab: AnyLab,
  config: Record<string, unknown>,
  where: string,
  hasRanges = true,
): string | null {
  const usual = lab.defaults.config as Record<string, unknown>
  for (const [key, value] of Object.entries(config)) {
    if (!Object.hasOwn(usual, key)) {
      return `${where}.${key.slice(0, 60)}: there is no such field; expected one of ${Object.keys(usual).join(', ')}`
    }
    if (key === 'start' && lab.start !== undefined && where !== 'setup.config')
      return `${where}.start: a run cannot change the state that it started from`
    if (key === 'copies' && lab.sites?.hasCopies && where !== 'setup.config')
      return `${where}.copies: it cannot change while a run goes on`
    const why = valueProblem(lab, key, value, usual[key], hasRanges)
    if (why !== null) return `${where}.${key}${why}`
  }
  return null
}

function valueProblem(lab: AnyLab, key: string, value: unknown, usual: unknown, hasRanges: boolean): string | null {
  if (isSwitches(usual)) return switchesProblem(value, usual as Record<string, unknown>)
  const setting = lab.settings.find((one) => one.key === key)
  if (setting && wordOf(setting, value)) return null
  if (typeof value !== typeof usual || (value === null) !== (usual === null))
    return `: expected ${typeText(usual)}${setting ? orWords(setting) : ''}, found ${JSON.stringify(value)?.slice(0, 60)}`
  const words = lab.settings.find((one) => one.words?.keptIn === key)?.words?.among
  if (words && value !== '' && !words.includes(value as string))
    return `: expected one of ${words.join(', ')}, found ${JSON.stringify(value).slice(0, 60)}`
  if (setting === undefined || (!hasRanges && setting.kind.type !== 'choice') || isOffered(lab, key, value)) return null
  const range = rangeText(setting, value)
  return range === null ? null : `: expected ${range}, found ${JSON.stringify(value).slice(0, 60)}`
}

function switchesProblem(value: unknown, usual: Record<string, unknown>): string | null {
  if (!isSwitches(value)) return `: expected an object, found ${JSON.stringify(value)?.slice(0, 60)}`
  for (const [name, on] of Object.entries(value)) {
    if (!Object.hasOwn(usual, name))
      return `.${name.slice(0, 60)}: there is no such field; expected one of ${Object.keys(usual).join(', ')}`
    if (typeof on !== typeof usual[name])
      return `.${name}: expected ${typeText(usual[name])}, found ${JSON.stringify(on)?.slice(0, 60)}`
  }
  return null
}

/** Values from the lab's defaults, mistakes and presets are valid even outside the slider's range. */
function isOffered(lab: AnyLab, key: string, value: unknown): boolean {
  const offers: readonly object[] = [
    lab.defaults.config,
    ...lab.mistakes.map(({ config }) => config),
    ...(lab.presets ?? []).map(({ config }) => config ?? {}),
  ]
  return offers.some((offer) => same((offer as Record<string, unknown>)[key], value))
}

/** Describes the allowed range if the value is outside it, otherwise null. */
function rangeText({ kind }: Setting<never>, value: unknown): string | null {
  switch (kind.type) {
    case 'duration':
    case 'count': {
      const number = value as number
      if (Number.isInteger(number) && number >= kind.min && number <= kind.max) return null
      return `a whole number from ${kind.min} to ${kind.max}`
    }
    case 'switch':
      return typeof value === 'boolean' ? null : 'true or false'
    case 'choice':
      return kind.among.includes(value as string) ? null : `one of ${kind.among.join(', ')}`
    case 'text':
      return (value as string).length <= kind.max ? null : `at most ${kind.max} characters`
  }
}

function typeText(value: unknown): string {
  if (typeof value === 'number') return 'a number'
  if (typeof value === 'boolean') return 'true or false'
  return typeof value === 'string' ? 'a text' : 'what the lab has there'
}
