import { type Env, type Micros, type ProcessId, same, type World, who } from '../../../kit/index.ts'
import {
  compositeOf,
  defaultOf,
  type FieldReading,
  type Plain,
  schemaOf,
  stepsOf,
  type Transit,
  translate,
  type Version,
  versionOf,
  writtenIn,
} from '../../../kit/wire.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Message } from '../protocol/messages.ts'
import { headerOf, withHeader } from '../protocol/recovery/cluster.ts'
import type { Raft } from '../types.ts'
import { fromWire, schema, type SentMessage, toWire } from './adapter.ts'

/* Rolling upgrades. A server's `installed` setting holds the edits of its version; clients run the newest. */

export const versionNumber = (installed: string): number => stepsOf(installed).length + 1

/** The edits of the version after this one; null if it is the newest. */
export function upgraded({ installed, schemaChange }: Pick<RaftConfig, 'installed' | 'schemaChange'>): string | null {
  const has = stepsOf(installed)
  const planned = stepsOf(schemaChange)
  const other = planned.findIndex((step, i) => step !== has[i])
  return other === -1 ? null : planned.slice(0, other + 1).join(' then ')
}

/** The edits of the version before this one; null if it is the first. */
export const downgraded = (installed: string): string | null =>
  installed === '' ? null : stepsOf(installed).slice(0, -1).join(' then ')

/** Restarts a server in another version. */
export const install = (process: ProcessId, installed: string, installedAt: Micros) =>
  ({ type: 'configure', process, config: { installed, installedAt }, restart: true }) as const

const MAX_CACHED = 100
const versions = new Map<string, Version>()

export function versionFor(installed: string, planned: string): Version {
  const key = `${installed}\n${planned}`
  const known = versions.get(key)
  if (known !== undefined) return known
  const found = versionOf(schema, installed, planned)
  const version: Version = found.ok ? found.value : new Map()
  if (versions.size >= MAX_CACHED) versions.clear()
  versions.set(key, version)
  return version
}

/** The unknown fields of each decoded message, for a server that forwards it. Like messages, they never change. */
const unknownFields = new WeakMap<Message, { format: string; bytes: readonly number[] }>()

function unknownOf(message: Message, { wireFormat }: RaftConfig): readonly number[] {
  const kept = unknownFields.get(message)
  return kept?.format === wireFormat ? kept.bytes : []
}

/** Encodes a message in the version `from` and decodes it in `to`. Returns the reason if it cannot be read. */
export function translated(message: Message, from: string, to: string, config: RaftConfig): Message | string {
  const { schemaChange, wireFormat: format, wireReader } = config
  const sent = { message: toWire(message) as Plain, unknown: unknownOf(message, config) }
  const both = { from: versionFor(from, schemaChange), to: versionFor(to, schemaChange) }
  const read = translate(schema, sent, both, { format, strict: wireReader === 'strict' })
  if (typeof read === 'string') return read
  const result = withHeader(fromWire(read.message as SentMessage), headerOf(message))
  if (read.unknown.length > 0 && config.unknownFields === 'keep')
    unknownFields.set(result, { format, bytes: read.unknown })
  return result
}

const ADDRESSES = ['leaderId', 'candidateId', 'client', 'leaderHint']

/** Nothing is translated where both versions have the same fields. */
function received(message: Message, from: string, to: string, config: RaftConfig, ids: readonly string[]) {
  const fieldsOf = (installed: string) => versionFor(installed, config.schemaChange).get(message.type)
  if (from === to || same(fieldsOf(from), fieldsOf(to))) return message
  const read = translated(message, from, to, config)
  if (typeof read === 'string') return read
  const wrong = Object.entries(read).find(([key, id]) => ADDRESSES.includes(key) && id !== null && !ids.includes(id))
  return wrong === undefined ? read : `${wrong[0]}: there is no process “${String(wrong[1])}”`
}

const installedOn = (id: ProcessId, config: RaftConfig, clients: readonly ProcessId[]): string =>
  clients.includes(id) ? stepsOf(config.schemaChange).join(' then ') : config.installed

/** The message as its receiver reads it. A message that cannot be read is lost. */
export function read(message: Message, from: ProcessId, sender: RaftConfig, env: Env<Raft>): Message | null {
  const { config } = env
  if (config.schemaChange === '' && config.installed === sender.installed) return message
  const clients = env.peers('client')
  const theirs = installedOn(from, sender, clients)
  const own = installedOn(env.self, config, clients)
  const result = received(message, theirs, own, config, [...env.peers('server'), ...clients])
  if (typeof result === 'string') {
    env.note({ type: 'unreadable', from, message: message.type, why: result })
    return null
  }
  const wrong = result === message ? undefined : readings(message, result).find(({ fate }) => fate !== 'kept')
  if (wrong !== undefined) {
    const { name: field, meant, read: value } = wrong
    env.note({ type: 'misread', from, message: message.type, field, meant: show(meant), read: show(value) })
  }
  return result
}

const show = (value: unknown): string => JSON.stringify(value)

function readings(sent: Message, got: Message): FieldReading[] {
  const before = toWire(sent) as Plain
  const after = toWire(got) as Plain
  return (compositeOf(schema, sent.type)?.fields ?? []).map((field) => {
    const meant = before[field.name]
    const value = after[field.name]
    const fate = same(meant, value) ? 'kept' : value === defaultOf(schema, field) ? 'lost' : 'misread'
    return { name: field.name, meant, read: value, fate }
  })
}

/** Null in a run with a single version. */
export function transit(message: Message, from: ProcessId, to: ProcessId, world: World<Raft>): Transit | null {
  const config = world.configOf(to)
  const [theirs = '', own = ''] = [from, to].map((id) => installedOn(id, world.configOf(id), world.ids('client')))
  if (config.schemaChange === '' && theirs === '' && own === '') return null
  const version = versionFor(theirs, config.schemaChange)
  const ids = world.processes.map(({ id }) => id)
  const result = received(message, theirs, own, config, ids)
  return {
    format: config.wireFormat,
    schema: schemaOf(schema, version),
    written: writtenIn(schema, version, toWire(message) as Plain),
    readerSchema: schemaOf(schema, versionFor(own, config.schemaChange)),
    unknown: unknownOf(message, config),
    versions: { from: versionNumber(theirs), to: versionNumber(own) },
    reading: theirs === own ? null : typeof result === 'string' ? result : readings(message, result),
  }
}

export const restartText = ({ installed = '' }: Partial<RaftConfig>, process: ProcessId): string =>
  `restarted ${who(process)} in version ${versionNumber(installed)} of the schema`
