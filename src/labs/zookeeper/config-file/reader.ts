import {
  type ConfigContext,
  type ConfigFile,
  type ConfigFileReader,
  fail,
  type LeftSetting,
  listSettings,
  MS,
  ok,
  type Property,
  readProperties,
  type Result,
  type TakenSetting,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { Settings } from '../protocol/config.ts'
import type { Zoo } from '../types.ts'

/** The lab's setting for each numeric key of a zoo.cfg. */
const MODELLED: Readonly<Record<string, string>> = {
  tickTime: 'tickTime',
  initLimit: 'initLimit',
  syncLimit: 'syncLimit',
  minSessionTimeout: 'minSessionTicks',
  maxSessionTimeout: 'maxSessionTicks',
  commitLogCount: 'commitLogCount',
}

/** `ZooKeeperServer.DEFAULT_TICK_TIME` */
const DEFAULT_TICK_MS = 3000

/** `ZKDatabase.DEFAULT_COMMIT_LOG_COUNT` */
const MIN_COMMIT_LOG_COUNT = 500

/** Reads a zoo.cfg as `QuorumPeerConfig` does. */
export const configFile: ConfigFileReader = {
  system: 'ZooKeeper',
  recognises: (text) =>
    /^\s*(tickTime|initLimit|syncLimit|dataDir|clientPort|m(in|ax)SessionTimeout|server\.\d+)\s*[=:\s]/m.test(text),
  read,
}

function read(text: string, name: string, context: ConfigContext = {}): Result<ConfigFile> {
  const properties = readProperties(text, name)
  if (!properties.ok) return properties
  const all = properties.value
  const last = new Map(all.map((property) => [property.key, property]))
  const tick = Number(last.get('tickTime')?.value ?? DEFAULT_TICK_MS)
  const config: Record<string, unknown> = {}
  const taken: TakenSetting[] = []
  const left: LeftSetting[] = []
  const errors: string[] = []
  for (const property of all) {
    const { key, line } = property
    const ignored = key === context.ignore?.key ? context.ignore.why : whyNotObeyed(property)
    const why = last.get(key) === property ? ignored : `line ${last.get(key)?.line} sets it again`
    const setting = Object.hasOwn(MODELLED, key) ? MODELLED[key] : isServer(property) ? 'servers' : undefined
    const value = setting === undefined || why !== null ? null : valueOf(property, setting, tick)
    if (setting === undefined || value === null) left.push({ key, line, why: why ?? misspelling(key) })
    else if (!value.ok) errors.push(`${name}:${line} ${key}: ${value.error}`)
    else {
      if (value.value.set !== null) config[setting] = value.value.set
      taken.push({ ...property, setting, note: value.value.note })
    }
  }
  const members = taken.filter(isServer)
  const observers = members.filter(({ value }) => /:observer\b/i.test(value)).length
  errors.push(...conflicts(config, members.length, observers).map((error) => `${name}: ${error}`))
  if (errors.length > 0) return fail(errors.join('\n'))
  const servers = Math.max(1, members.length)
  const implied = { tickTime: `${tick}ms`, ...(observers > 0 && { observers }) }
  return ok({
    name,
    preset: 'sample',
    slower: 1,
    config,
    implied,
    servers,
    taken,
    left,
    caveats: caveatsOf(members.length, observers, last),
  })
}

const isServer = ({ key }: Property): boolean => /^server\.\d+$/.test(key)

function whyNotObeyed({ key, value }: Property): string | null {
  if (key === 'commitLogCount' && /^[-+]?\d+$/.test(value) && Number(value) < MIN_COMMIT_LOG_COUNT)
    return `ZooKeeper raises a smaller value to ${MIN_COMMIT_LOG_COUNT}`
  // `QuorumPeerConfig` puts `zookeeper.` before the key, but the server reads the property without it.
  if (key === 'znode.container.checkIntervalMs') return `ZooKeeper reads it only as a Java property, -D${key}`
  return null
}

function valueOf(
  { value }: Property,
  key: string,
  tick: number,
): Result<{ set: string | number | null; note: string | null }> {
  const kind = listSettings<Zoo>(Settings).find((setting) => setting.key === key)?.kind
  if (kind?.type !== 'count' && kind?.type !== 'duration')
    return /:\d+:\d+/.test(value) ? ok({ set: null, note: null }) : fail(`expected host:port:port, found “${value}”`)
  const inTicks = key.endsWith('Ticks')
  if (inTicks && value === '-1') return ok({ set: null, note: 'the default applies' })
  if (!/^\+?\d+$/.test(value))
    return fail(
      `expected a whole number${value.includes('#') ? ', with the comment on a line of its own' : ''}, found “${value}”`,
    )
  const number = Number(value)
  const unit = kind.type === 'duration' ? MS : 1
  const set = inTicks ? Math.max(1, Math.round(number / tick) || 1) : number
  if (set * unit < kind.min || set * unit > kind.max) {
    const perUnit = inTicks ? tick : 1 / unit
    return fail(`expected ${kind.min * perUnit} to ${kind.max * perUnit}, found ${value}`)
  }
  return ok({
    set: unit === MS ? `${set}ms` : set,
    note: inTicks && set * tick !== number ? `rounded to ${set} ticks` : null,
  })
}

function conflicts(
  { minSessionTicks = 2, maxSessionTicks = 20 }: Record<string, unknown>,
  servers: number,
  observers: number,
): string[] {
  return [
    Number(minSessionTicks) > Number(maxSessionTicks) && 'minSessionTimeout must not be larger than maxSessionTimeout',
    servers > lab.defaults.maxServers && `expected at most ${lab.defaults.maxServers} server lines, found ${servers}`,
    servers > 0 && observers === servers && 'expected at least one server that is not an observer',
  ].filter((text) => text !== false)
}

function caveatsOf(servers: number, observers: number, last: ReadonlyMap<string, Property>): string[] {
  const voters = servers - observers
  return [
    servers === 0 && 'The file names no servers, so a new run has a single one, as in standalone mode.',
    !last.has('tickTime') && `The file has no tickTime, so ZooKeeper’s default of ${DEFAULT_TICK_MS} ms applies.`,
    servers > 1 &&
      !(last.has('initLimit') && last.has('syncLimit')) &&
      'A real ensemble does not start without initLimit and syncLimit. The lab uses 10 and 5.',
    voters > 0 && voters % 2 === 0 && `${voters} voters survive no more crashes than ${voters - 1}.`,
    observers > 0 && 'The observers are the servers with the highest numbers here.',
  ].filter((text) => text !== false)
}

function misspelling(key: string): string | null {
  const meant = Object.keys(MODELLED).find((known) => known !== key && known.toLowerCase() === key.toLowerCase())
  return meant === undefined ? null : `ZooKeeper spells it ${meant}`
}
