import {
  act,
  idOf,
  type KeySyntax,
  keyVerb,
  pairVerb,
  serverAt,
  swapVerb,
  type Verb,
  type VerbResult,
  withServer,
  type World,
} from '../../../kit/index.ts'
import { makeEntry } from '../protocol/log/entry.ts'
import { READ_MODES, type ReadMode } from '../protocol/messages.ts'
import type { Raft } from '../types.ts'
import { aliases } from './aliases.ts'
import { membershipVerbs } from './membership-verbs.ts'

/** As in etcd's `/registry/pods/web`. */
const keys: KeySyntax = { characters: '\\w/.-', says: 'letters a to z, digits, _, /, . or -' }

/** The scenario verbs. `via` names the server to ask and `client` the client; both have defaults. */
export const verbs: readonly Verb<Raft>[] = [
  pairVerb<Raft>(
    { name: 'write', says: 'A client writes a key.', example: { write: 'x = 5', via: 'n1' }, keys },
    (key, value) => ({ command: { type: 'put', key, value } }),
  ),
  keyVerb<Raft>(
    {
      name: 'read',
      says: `A client reads a key; \`mode\` is one of ${READ_MODES.join(', ')}, if not as configured.`,
      example: { read: 'x', via: 'n2', mode: 'dirty' },
      keys,
      options: ['mode'],
      check: ({ mode }) =>
        mode === undefined || isReadMode(mode)
          ? null
          : `mode: expected one of ${READ_MODES.join(', ')}, found “${mode}”`,
    },
    (key, { mode }) => ({ command: { type: 'get', key }, ...(isReadMode(mode) && { read: mode }) }),
  ),
  pairVerb<Raft>(
    { name: 'append', says: 'A client appends to the value of a key.', example: { append: 'x = 5', via: 'n1' }, keys },
    (key, value) => ({ command: { type: 'append', key, value } }),
  ),
  keyVerb<Raft>({ name: 'delete', says: 'A client deletes a key.', example: { delete: 'x' }, keys }, (key) => ({
    command: { type: 'delete', key },
  })),
  swapVerb<Raft>(
    {
      name: 'compareAndSwap',
      says: 'A client sets a key if it holds an expected value (`nothing`: if it is absent).',
      example: { compareAndSwap: 'x: 5 -> 6' },
      keys,
    },
    (key, expected, value) => ({ command: { type: 'cas', key, expected, value } }),
  ),
  {
    name: 'timeout',
    says: 'A server’s election timer expires now.',
    example: { timeout: 'n3' },
    read: (value, _options, world) =>
      withServer(serverAt(world, value), world, (process) => ({
        command: { type: 'fire', process, timer: 'election' },
      })),
  },
  {
    name: 'campaign',
    says: 'A server campaigns now, as if its election timer had expired.',
    example: { campaign: 'n3' },
    read: (value, _options, world) =>
      withServer(serverAt(world, value), world, (process) => act(process, { type: 'campaign' })),
  },
  {
    name: 'transfer',
    says: 'The leader hands over to this server (thesis §3.10).',
    example: { transfer: 'n3' },
    read: (value, _options, world) =>
      // Without a leader, ask the target, which refuses with a reason.
      withServer(serverAt(world, value), world, (to) => act(aliases.leader(world) ?? to, { type: 'transfer', to })),
  },
  {
    name: 'stop',
    says: 'A server shuts down in an orderly way. A leader hands over first.',
    example: { stop: 'n1' },
    read: (value, _options, world) => withServer(serverAt(world, value), world, (id) => act(id, { type: 'stop' })),
  },
  {
    name: 'tamper',
    says: 'The oldest write in flight from a leader to a follower gets another value, as if the leader lied.',
    example: { tamper: 'n1 > n2 6' },
    namesProcesses: /^.*\s(?=\S)/,
    read: (text, _options, world) => tamper(text, world),
  },
  ...membershipVerbs,
]

function tamper(text: string, world: World<Raft>): VerbResult<Raft> {
  const [, sender = '', receiver = '', value] = /^([^>]+)>([^>]*\S)\s+(\S+)$/.exec(text.trim()) ?? []
  if (value === undefined) return { error: `expected a link and a value, as in “n1 > n2 6”, found “${text}”` }
  const [from, to] = [sender, receiver].map((name) => idOf(world, name.trim()))
  for (const { id, message, ...link } of world.flights()) {
    if (link.from !== from || link.to !== to || message.type !== 'AppendEntries') continue
    if (!message.entries.some(({ command }) => command.type === 'put')) continue
    const entries = message.entries.map(({ index, term, command, client, serial }) =>
      makeEntry(index, term, command.type === 'put' ? { ...command, value } : command, client, serial),
    )
    return { command: { type: 'message', id, do: { replace: { ...message, entries } } } }
  }
  // The kernel refuses this command and reports the missing message.
  return { command: { type: 'message', id: `${from}>${to}#0`, do: 'drop' } }
}

const isReadMode = (mode: string | undefined): mode is ReadMode => READ_MODES.some((known) => known === mode)
