import { act, joinVerb, serverVerb, type Verb, type VerbResult, withServer } from '../../../kit/index.ts'
import { isLive, phaseOf, seedsIn } from '../view-model/beliefs.ts'
import { CLIENTS } from '../view-model/clients.ts'
import type { Gossip } from '../types.ts'
import { valueProblem } from '../protocol/stamps.ts'
import { whyFixed } from '../protocol/admission.ts'

const join = joinVerb<Gossip>(
  'A new server starts, and asks its seeds for the member list. During a partition, it is on g1’s side.',
  'g16',
)

/** The actions that scenarios can use, such as `{ tell: r1, to: g3 }`. */
export const verbs: readonly Verb<Gossip>[] = [
  {
    name: 'tell',
    says: 'A user tells a server a rumour; without “to”, the first that is up.',
    example: { tell: 'r1', to: 'g3' },
    options: ['to'],
    read(value, { to }, world) {
      if (!/^\w{1,20}$/.test(value))
        return { error: `expected a name of 1 to 20 letters, digits or _, found “${value}”` }
      const server = to ?? world.ids('server').find((id) => isLive(world, id)) ?? ''
      if (!world.ids('server').includes(server)) return { error: `to: expected a server, found “${server}”` }
      return act(server, { type: 'tell', rumour: value })
    },
  },
  {
    name: 'write',
    says: 'A user writes news at the server `via`, or at the first that is up. The highest timestamp wins.',
    example: { write: 'pizza', via: 'g3' },
    options: ['via', 'client'],
    read(value, { via, client }, world) {
      if (valueProblem(value) !== null) return { error: `expected news of 1 to 16 characters, found “${value}”` }
      const server = via ?? world.ids('server').find((id) => isLive(world, id)) ?? ''
      if (!world.ids('server').includes(server)) return { error: `via: expected a server, found “${server}”` }
      return request(server, { type: 'write', value }, client)
    },
  },
  {
    name: 'read',
    says: 'A user asks a server for the latest rumour that it knows.',
    example: { read: 'g3' },
    options: ['client'],
    namesProcesses: true,
    read: (value, { client }, world) => withServer(value, world, (id) => request(id, { type: 'read' }, client)),
  },
  {
    ...join,
    read(value, options, world) {
      const error = whyFixed(world.config)
      return error === null ? join.read(value, options, world) : { error }
    },
  },
  serverVerb('leave', 'g3', 'A server announces that it leaves, and shuts down once the announcement is sent.'),
  {
    name: 'rejoin',
    says: 'A server exchanges member lists with its seeds, or with the server `via`. One that has left is restarted.',
    example: { rejoin: 'g3', via: 'g1' },
    options: ['via'],
    read(value, { via }, world) {
      if (via !== undefined && (via === value || !world.ids('server').includes(via)))
        return { error: `via: expected another server, found “${via}”` }
      if (world.has(value) && world.status(value) === 'down' && phaseOf(world, value) === 'left') {
        return via === undefined || seedsIn(world, value).includes(via)
          ? { command: { type: 'restart', process: value } }
          : { error: `via: ${value} has left and shut down, and ${via} is not one of its seeds; restart it first` }
      }
      return withServer(value, world, (id) => act(id, via === undefined ? { type: 'join' } : { type: 'join', via }))
    },
  },
  {
    name: 'sendTable',
    says: 'With the detector `gossip`: a server sends its heartbeat table, as it stands, to the server `to`.',
    example: { sendTable: 'g2', to: 'g1' },
    options: ['to'],
    read(value, { to = '' }, world) {
      if (to === value || !world.ids('server').includes(to))
        return { error: `to: expected another server, found “${to}”` }
      return withServer(value, world, (id) => act(id, { type: 'sendTable', to }))
    },
  },
  {
    name: 'probe',
    says: 'A server probes the next one now.',
    example: { probe: 'g3' },
    read: (value, _options, world) => withServer(value, world, (id) => act(id, { type: 'probeNow' })),
  },
]

/** `client` only tells the page who asks. */
function request(
  server: string,
  action: Extract<Gossip['action'], { type: 'write' | 'read' }>,
  client?: string,
): VerbResult<Gossip> {
  if (client === undefined) return act(server, action)
  const ids = CLIENTS.map(({ id }) => id)
  return ids.includes(client)
    ? act(server, { ...action, client })
    : { error: `client: expected ${ids.join(' or ')}, found “${client}”` }
}
