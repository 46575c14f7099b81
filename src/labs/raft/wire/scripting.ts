import { byPattern, type Predicate, SECOND, type Seen, type Verb, withServer, type World } from '../../../kit/index.ts'
import { encode, fieldsIn, FORMATS, lengthOf, type Plain, schemaOf, writtenIn } from '../../../kit/wire.ts'
import type { RaftConfig } from '../protocol/config.ts'
import { type AppendEntries, READ_MODES } from '../protocol/messages.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Raft } from '../types.ts'
import { toWire } from './adapter.ts'
import { schema } from './schema.ts'
import { downgraded, install, transit, translated, upgraded, versionFor, versionNumber } from './versions.ts'

export { MAX_CHANGE } from '../protocol/config.ts'

export const upgradeVerbs: readonly Verb<Raft>[] = [
  {
    name: 'upgrade',
    says: 'Restarts a server in the next version of `schemaChange`.',
    example: { upgrade: 'n3' },
    read: (value, _options, world) =>
      withServer(value, world, (id) => {
        const next = upgraded(world.configOf(id))
        if (next !== null) return { command: install(id, next, world.now) }
        return { error: `${id} runs the newest version; the setting schemaChange defines further ones` }
      }),
  },
  {
    name: 'downgrade',
    says: 'Restarts a server in its previous version.',
    example: { downgrade: 'n3' },
    read: (value, _options, world) =>
      withServer(value, world, (id) => {
        const before = downgraded(world.configOf(id).installed)
        return before === null ? { error: `${id} runs version 1` } : { command: install(id, before, world.now) }
      }),
  },
]

const configs = (world: World<Raft>): RaftConfig[] => world.ids('server').map((id) => world.configOf(id))

export const upgradePredicates: readonly Predicate<Raft>[] = byPattern({
  'every server runs version NUMBER': {
    says: 'All servers have this version of the schema. The first is 1.',
    noted: true,
    holds: (world, [n]) => configs(world).every(({ installed }) => versionNumber(installed) === Number(n)),
  },
  'SERVER runs version NUMBER': {
    says: 'It has this version of the schema.',
    noted: true,
    holds: (world, [id, n]) => versionNumber(world.configOf(id).installed) === Number(n),
  },
  'messages are written in WORD': {
    says: 'The setting `wireFormat` has this value.',
    words: FORMATS,
    noted: true,
    holds: ({ config }, [format]) => config.wireFormat === format,
  },
  'a KEY in flight takes NUMBER bytes in WORD': {
    says: 'A message of this type has this size in this format, with the first version’s schema.',
    anyName: true,
    words: FORMATS,
    holds: (world, [type, bytes, format]) =>
      world.flights().some(({ message }) => {
        if (message.type !== type) return false
        return lengthOf(encode(schema, toWire(message) as Plain, format as (typeof FORMATS)[number])) === Number(bytes)
      }),
  },
  'SERVER will read KEY as VALUE': {
    says: 'A message in flight from another version will give it this value for this field.',
    anyName: true,
    holds: (world, [id, name, value]) =>
      world.flights().some(({ message, from, to }) => {
        const reading = to === id ? transit(message, from, to, world)?.reading : null
        return (
          typeof reading === 'object' &&
          reading?.some((one) => one.name === name && String(one.read) === value) === true
        )
      }),
  },
  'every server sends the term only as KEY with number NUMBER': {
    says: 'In every server’s schema, the term of AppendEntries has this name and number, and no other.',
    anyName: true,
    noted: true,
    holds: (world, [name, number]) =>
      configs(world).every(({ installed, schemaChange }) => {
        const fields = fieldsIn(schema, versionFor(installed, schemaChange), 'AppendEntries')
        const [only, second] = fields.filter(({ key }) => key === 'term')
        return second === undefined && only?.name === name && only?.number === Number(number)
      }),
  },
  'the last upgrades were NUMBER seconds apart': {
    says: 'At least this much time lay between any two servers’ latest upgrades.',
    noted: true,
    holds(world, [seconds]) {
      const times = configs(world).map(({ installedAt }) => installedAt)
      return times.every((at, i) =>
        times.slice(0, i).every((other) => Math.abs(at - other) >= Number(seconds) * SECOND),
      )
    },
  },
  'NUMBER per cent of the writes succeeded': {
    says: 'At least this share of the writes that have ended succeeded. True before the first one ends.',
    vacuous: (_world, _args, seen) => (endedWrites(seen).length === 0 ? 'no write has ended' : null),
    noted: true,
    holds: (_world, [share], seen) => writeShare(seen) >= Number(share),
  },
  'OPERATION was served by WORD': {
    says: 'The operation succeeded, in this read mode.',
    words: READ_MODES,
    holds(_world, [id, mode], seen) {
      const { outcome } = seen.outcome(id)
      return outcome?.type === 'ok' && outcome.served.mode === mode
    },
  },
  'a complete heartbeat of fewer than NUMBER bytes is in flight': {
    says: 'It is this short in Protocol Buffers, and its receiver reads every field of Figure 2 correctly; none is 0.',
    holds: (world, [bytes]) =>
      world.flights().some(({ message, from, to }) => {
        if (message.type !== 'AppendEntries' || message.entries.length > 0) return false
        return heartbeatBytes(message, world.configOf(from), world.configOf(to)) < Number(bytes)
      }),
  },
})

const endedWrites = ({ history }: Seen) =>
  (history?.records ?? []).filter(
    ({ what, outcome }) => (what as Operation).command.type !== 'get' && outcome !== null && outcome !== undefined,
  )

function writeShare(seen: Seen): number {
  const writes = endedWrites(seen)
  const done = writes.filter(({ outcome }) => (outcome as Outcome).type === 'ok')
  return writes.length === 0 ? 100 : (100 * done.length) / writes.length
}

const FIGURE_2 = ['term', 'leaderId', 'prevLogIndex', 'prevLogTerm', 'leaderCommit'] as const

/** Infinity if the heartbeat loses its meaning. */
function heartbeatBytes(message: AppendEntries, sender: RaftConfig, receiver: RaftConfig): number {
  const read = translated(message, sender.installed, receiver.installed, { ...receiver, wireFormat: 'protobuf' })
  if (
    typeof read === 'string' ||
    FIGURE_2.some((key) => !message[key] || (read as AppendEntries)[key] !== message[key])
  )
    return Number.POSITIVE_INFINITY
  const version = versionFor(sender.installed, sender.schemaChange)
  return lengthOf(
    encode(schemaOf(schema, version), writtenIn(schema, version, message as unknown as Plain), 'protobuf'),
  )
}
