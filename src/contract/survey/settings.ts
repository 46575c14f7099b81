import { didYouMean } from '../../base/did-you-mean.ts'
import type { Distribution } from '../../base/random.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { type Micros, parseDuration, SECOND, toMs } from '../../base/units.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import { changeRefusal, readFields } from '../definition/config.ts'
import type { AnyLab } from '../definition/definition.ts'
import { serverCount, serverCountProblem, withConfig } from '../definition/setup.ts'
import type { SurveySettings } from './survey.ts'

const COMMON = [
  { key: 'servers', label: 'Servers' },
  { key: 'loss', label: 'Packet loss' },
  { key: 'latency', label: 'Message delay' },
]
const MAX_LATENCY = 60 * SECOND

/** The settings that a survey can vary. Text is not among them, because it may be a program or a given state. */
export const variableSettings = (lab: AnyLab): readonly { key: string; label: string }[] => [
  ...COMMON,
  ...lab.settings.filter(({ kind }) => kind.type !== 'text'),
]

export const kindOf = (lab: AnyLab, key: string) => lab.settings.find((one) => one.key === key)?.kind

/** Validates typed settings and applies them. An error starts with the setting's name. */
export function withSettings(lab: AnyLab, setup: Setup<LabTypes>, settings: SurveySettings): Result<Setup<LabTypes>> {
  const keys = variableSettings(lab).map(({ key }) => key)
  const unknown = Object.keys(settings).find((key) => !keys.includes(key))
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, keys) || `; expected one of ${keys.join(', ')}`
    return fail(`${unknown.slice(0, 60)}: there is no such setting to compare${hint}`)
  }
  const { servers, loss, latency, ...own } = settings
  const typed = Object.entries(own).map(([key, text]) => [key, valueOf(text, kindOf(lab, key)?.type)])
  const change = readFields(lab, Object.fromEntries(typed))
  if (!change.ok) return change
  const refusal = changeRefusal(lab, setup.config, change.value)
  if (refusal !== null) return fail(refusal)
  const share = loss === undefined ? setup.network.loss : readShare(loss)
  if (share === null) return fail(`loss: expected 0% to 100%, or a share from 0 to 1, found “${loss}”`)
  const delay = latency === undefined ? setup.network.latency : readLatency(latency)
  if (delay === null)
    return fail(
      `latency: expected a time of up to 60 s, as in “20ms”, or a rising range, as in “20ms..30ms”, found “${latency}”`,
    )
  const network = { ...setup.network, loss: share, latency: delay }
  const next = withConfig<LabTypes>(lab, { ...setup, network }, { ...setup.config, ...change.value })
  return servers === undefined ? ok(next) : withServers(lab, next, servers)
}

function withServers(lab: AnyLab, setup: Setup<LabTypes>, text: string): Result<Setup<LabTypes>> {
  if (!/^\d+$/.test(text)) return fail(`servers: expected a whole number, found “${text}”`)
  const problem = serverCountProblem(lab, Number(text), setup.config)
  if (problem !== null) return fail(`servers: ${problem}`)
  const processes = lab.processes(Number(text), setup.config)
  if (serverCount(processes) === Number(text)) return ok({ ...setup, processes })
  return fail(`servers: expected ${serverCount(processes)}, which these settings need, found ${text}`)
}

function valueOf(text: string, type: string | undefined): unknown {
  if (type === 'count' && /^-?\d+$/.test(text)) return Number(text)
  return type === 'switch' && (text === 'true' || text === 'false') ? text === 'true' : text
}

function readShare(text: string): number | null {
  const [, digits, percent] = /^(\d+(?:\.\d+)?) ?(%)?$/.exec(text) ?? []
  const share = Number(digits) / (percent ? 100 : 1)
  return share <= 1 ? share : null
}

function readLatency(text: string): Distribution | null {
  const [min = null, max = min, ...more] = text.split('..').map(parseDuration)
  if (min === null || max === null || more.length > 0 || min > max || max > MAX_LATENCY) return null
  return min === max ? { type: 'constant', value: min } : { type: 'uniform', min, max }
}

const timeText = (time: Micros): string => (time % SECOND === 0 ? `${time / SECOND}s` : `${toMs(time)}ms`)

/** A setting's value as one would type it. A latency that cannot be typed gives the name of its distribution. */
export function settingText(lab: AnyLab, { processes, network, config }: Setup<LabTypes>, key: string): string {
  const { latency, loss } = network
  if (key === 'servers') return `${serverCount(processes)}`
  if (key === 'loss') return `${Number((loss * 100).toFixed(6))}%`
  if (key === 'latency') {
    if (latency.type === 'uniform') return `${timeText(latency.min)}..${timeText(latency.max)}`
    return latency.type === 'constant' ? timeText(latency.value) : latency.type
  }
  const value = (config as Record<string, string | number | boolean>)[key]
  if (typeof value === 'boolean') return value ? 'on' : 'off'
  return kindOf(lab, key)?.type === 'duration' ? timeText(value as Micros) : `${value}`
}
