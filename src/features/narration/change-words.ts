import { onPage } from '../../base/names.ts'
import type { Distribution } from '../../base/random.ts'
import { formatDuration, type Micros } from '../../base/units.ts'
import { same } from '../../check/plain.ts'
import type { DiskSettings, LabTypes, LinkSettings, Workload } from '../../kernel/types.ts'
import { hasMistake, typedConfig } from '../definition/config.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { Mistake, Setting } from '../definition/parts/setting.ts'

/** If a preset changes more settings than this, the page names it in their place. */
const MOST_LISTED = 3

/**
 * Describes a settings change as text that follows “You”: `changed “Heartbeat every” from 60 ms to 45 ms`. Omits
 * unchanged fields and unknown old values. Returns null if nothing changed.
 */
export function configChange(lab: AnyLab, config: object, given: object): string | null {
  const before = typedConfig(lab, config)
  const change = typedConfig(lab, given)
  const after = { ...before, ...change }
  const isOn = (mistake: Mistake<LabTypes>) => hasMistake(lab, after, mistake)
  const mistakes = lab.mistakes.filter((mistake) => hasMistake(lab, before, mistake) !== isOn(mistake))
  const settings = differing(before, change).flatMap((key) => lab.settings.find((one) => one.key === key) ?? [])
  const switched = (mistake: Mistake<LabTypes>) =>
    `switched the mistake “${mistake.label}” ${isOn(mistake) ? 'on' : 'off'}`
  const changed = (some: typeof settings) =>
    inOne(some.map((one) => fromTo(`“${one.label}”`, settingText(one), before, change, one.key)))
  const plain = joined([...mistakes.map(switched), ...changed(settings)])
  const preset = settings.length > MOST_LISTED ? lab.presets?.find((one) => same(one.config, given)) : undefined
  if (preset !== undefined) return plain && onPage(`applied the preset “${preset.label}”`, plain)
  const worded = settings.filter((one) => one.told !== undefined || one.kind.type === 'switch')
  const page = [
    // A mistake that is only a value of such a setting is told with that setting.
    ...mistakes
      .filter(({ config }) => !Object.keys(config).every((key) => worded.some((one) => one.key === key)))
      .map((mistake) => mistake.told?.(isOn(mistake)) ?? switched(mistake)),
    ...worded.map((one) => {
      const value = (change as Fields)[one.key]
      return one.told?.(value as never) ?? `turned “${one.label}” ${value ? 'on' : 'off'}`
    }),
    ...changed(settings.filter((one) => !worded.includes(one))),
  ]
  return plain && onPage(page.join(' and '), plain)
}

export function linkChange(
  before: Partial<LinkSettings>,
  change: Partial<LinkSettings>,
  hasSites = false,
): string | null {
  const words: Record<keyof LinkSettings, [string, (value: never) => string]> = {
    latency: [`the latency${hasSites ? ' within sites' : ''}`, distributionText],
    loss: ['the message loss', shareText],
    duplication: ['the duplication', shareText],
    fifo: ['the order', (kept: boolean) => (kept ? 'kept' : 'not kept')],
    hold: ['the hold', (held: boolean) => (held ? 'on' : 'off')],
    bandwidth: ['the bandwidth', (bytes: number) => (bytes === 0 ? 'no limit' : `${bytes / 1_000} kB/s`)],
  }
  return joined(inOne(differing(before, change).map((key) => told(words, before, change, key))))
}

export function diskChange(before: Partial<DiskSettings>, change: Partial<DiskSettings>): string | null {
  const words: Record<keyof DiskSettings, [string, (value: never) => string]> = {
    sync: ['the disk sync', distributionText],
    lying: ['the disk', (lies: boolean) => (lies ? 'lying' : 'honest')],
  }
  const { sync, lying } = change
  const given = { ...(sync && { sync }), ...(lying !== undefined && { lying }) }
  return joined(inOne(differing(before, given).map((key) => told(words, before, change, key))))
}

export function workloadChange(before: Workload | null, after: Workload | null): string | null {
  if (after === null) return before === null ? null : 'stopped the workload'
  if (before === null) return `started a workload of ${rateText(after.rate)}`
  const words: Record<keyof Workload, [string, (value: never) => string]> = {
    rate: ['the rate of the workload', rateText],
    readShare: ['its share of reads', shareText],
    keys: ['its keys', String],
    distribution: ['the distribution of its keys', String],
  }
  return joined(inOne(differing(before, after).map((key) => told(words, before, after, key))))
}

/** `20–30 ms`, `5 ms`, `25 ms ± 5 ms`. */
function distributionText(of: Distribution): string {
  switch (of.type) {
    case 'constant':
      return formatDuration(of.value)
    case 'uniform':
      return rangeText(of.min, of.max)
    case 'normal':
      return `${formatDuration(of.mean)} ± ${formatDuration(of.deviation)}`
    case 'logNormal':
      return `${formatDuration(of.median)} (log-normal, sigma ${of.sigma})`
    case 'exponential':
      return `${formatDuration(of.floor)} and ${formatDuration(of.mean)} more on average`
  }
}

/** Prints the unit only once if both ends share it. */
function rangeText(min: Micros, max: Micros): string {
  const low = formatDuration(min)
  const high = formatDuration(max)
  const [number, unit] = low.split(' ')
  return high.endsWith(` ${unit}`) ? `${number}–${high}` : `${low} to ${high}`
}

const shareText = (share: number): string => `${Math.round(share * 100_000) / 1_000} %`
const rateText = (rate: number): string => `${rate} operations a second`

export function settingText({ kind }: Setting<LabTypes>): (value: never) => string {
  switch (kind.type) {
    case 'duration':
      return formatDuration
    case 'switch':
      return (on: boolean) => (on ? 'on' : 'off')
    case 'count':
    case 'choice':
      return String
    case 'text':
      return (text: string) =>
        text === '' ? 'none' : /^.{1,40}$/.test(text) ? `“${text}”` : `${text.length} characters`
  }
}

type Fields = Readonly<Record<string, unknown>>

const differing = (before: object, change: object): string[] =>
  Object.keys(change).filter(
    (key) => JSON.stringify((before as Fields)[key]) !== JSON.stringify((change as Fields)[key]),
  )

/** Describes one changed field. Falls back to its key if it has no label. */
function told(words: Record<string, [string, (value: never) => string]>, before: object, after: object, key: string) {
  const [name, text] = words[key] ?? [key, String]
  return fromTo(name, text, before, after, key)
}

function fromTo(name: string, text: (value: never) => string, before: object, after: object, key: string): string {
  const [was, is] = [before, after].map((of) => (of as Fields)[key])
  return `${name}${was === undefined ? '' : ` from ${text(was as never)}`} to ${text(is as never)}`
}

/** Joins all changes under one verb. */
const inOne = (changes: readonly string[]): string[] => (changes.length === 0 ? [] : [`changed ${changes.join(', ')}`])

const joined = (parts: readonly string[]): string | null => (parts.length === 0 ? null : parts.join(' and '))
