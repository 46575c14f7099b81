import {
  act,
  clientName,
  invoke,
  joinSiteVerb,
  type KeySyntax,
  keyVerb,
  pairVerb,
  serverVerb,
  type Verb,
  withServer,
} from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { diskOf } from '../view-model/cluster.ts'
import { placeOfPosition, ringSize } from '../protocol/store/positions.ts'

const keys: KeySyntax = { characters: '\\w:/.-', says: 'letters a to z, digits, _, :, /, . or -' }

const join = joinSiteVerb<Ring>(
  'A server of this name starts with an empty disk and joins the ring. The name `next` stands for the next number. In Chord, `n26` has the id 26.',
  ['crashed'],
  clientName,
)

const nextName = (servers: readonly string[]) => `n${Math.max(...servers.map((id) => Number(id.slice(1)))) + 1}`

/** The scenario verbs. `via` names the server to ask and `client` the client. */
export const verbs: readonly Verb<Ring>[] = [
  keyVerb<Ring>({ name: 'read', says: 'A client reads a key.', example: { read: 'x', via: 'n2' }, keys }, (key) => ({
    type: 'get',
    key,
  })),
  pairVerb<Ring>(
    {
      name: 'write',
      says: 'A client writes a key, superseding the versions that it has read.',
      example: { write: 'x = 5', via: 'n1' },
      keys,
    },
    (key, value) => ({ type: 'put', key, value }),
  ),
  pairVerb<Ring>(
    {
      name: 'writeBlind',
      says: 'A client writes a key without a causal context, so existing versions become siblings.',
      example: { writeBlind: 'x = 5', client: 'c2' },
      keys,
    },
    (key, value) => ({ type: 'put', key, value, blind: true }),
  ),
  keyVerb<Ring>({ name: 'delete', says: 'A client deletes a key.', example: { delete: 'x' }, keys }, (key) => ({
    type: 'delete',
    key,
  })),
  {
    name: 'find',
    says: 'A client asks which keys have this value. With ranges or a ring, it must ask every server.',
    example: { find: 'mocha' },
    options: ['via', 'client'],
    read: (value, options, world) => invoke<Ring>({ type: 'find', value }, options, world),
  },
  {
    ...join,
    read: (name, options, world) => join.read(name === 'next' ? nextName(world.ids('server')) : name, options, world),
  },
  serverVerb('leave', 'n3', 'A server leaves the ring and sends its ranges on.'),
  {
    name: 'remove',
    says: 'A server that is down is taken out of the ring, by the server `by`.',
    example: { remove: 'n3', by: 'n1' },
    options: ['by'],
    read: (id, { by }, world) =>
      withServer(id, world, (server) => {
        const other = by ?? world.ids('server').find((s) => s !== server && world.status(s) === 'up') ?? server
        return withServer(other, world, (process) => act(process, { type: 'remove', server }))
      }),
  },
  {
    name: 'moveToken',
    says: 'A server moves its first token `to` this position, or this share of the way round the ring, clockwise from the top.',
    example: { moveToken: 'n3', to: '25%' },
    options: ['to'],
    read: (id, { to = '' }, world) =>
      withServer(id, world, (process) => {
        const [, percent] = /^\s*(\d{1,2}(?:\.\d+)?)\s*%\s*$/.exec(to) ?? []
        const size = ringSize(world.config)
        const isPosition = /^\d+$/.test(to) && Number(to) < size
        if (percent === undefined && !isPosition)
          return { error: `to: expected a position below ${size}, or a share such as 25%, found “${to}”` }
        const place = isPosition ? placeOfPosition(Number(to), size) : Math.floor((Number(percent) / 100) * 4294967296)
        const member = diskOf(world, process)?.view[process]
        const token = (member?.movingTo ?? member?.tokens)?.[0] ?? 0
        return act(process, { type: 'moveToken', token, to: place })
      }),
  },
  serverVerb(
    'repair',
    'n1',
    'A server makes all copies of its keys alike, as `nodetool repair --full` does. It fails if another of their owners does not answer.',
  ),
  {
    name: 'compareTrees',
    says: 'A server compares its Merkle tree with that of the server `with` now.',
    example: { compareTrees: 'n1', with: 'n2' },
    options: ['with'],
    read: (id, { with: other }, world) =>
      withServer(id, world, (process) =>
        withServer(other ?? '', world, (server) => act(process, { type: 'compareWith', server })),
      ),
  },
]
