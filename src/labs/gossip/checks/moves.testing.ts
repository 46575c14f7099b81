import { type Command, linksBetween, ms, type ProcessId, type Random, type World } from '../../../kit/index.ts'
import type { Link } from '../../../kernel/types.ts'
import type { Action, Gossip } from '../types.ts'
import { drawChange } from '../../../kit/testing/setting-values.ts'
import { lab } from '../lab.ts'

/** A move of the fault plan. Harsh runs add the page's common faults, such as slow clocks and faulty links. */
type Move = (random: Random, world: World<Gossip>, target: ProcessId) => Command<Gossip>

const MOST_SERVERS = 14

const acting = (process: ProcessId, action: Action): Command<Gossip> => ({ type: 'act', process, action })

const otherThan = (random: Random, world: World<Gossip>, id: ProcessId): ProcessId =>
  random.pick(world.ids('server').filter((other) => other !== id))

const stop: Move = (random, _world, process) =>
  random.chance(0.5)
    ? { type: 'crash', process, keepsWrites: random.chance(0.3) }
    : { type: random.pick(['pause', 'stall']), process }

/** A partition, some of its links, or a single link in one or both directions. */
const cut: Move = (random, world, target) => {
  const servers = world.ids('server')
  const other = otherThan(random, world, target)
  const side = servers.filter((id) => id === target || (id !== other && random.chance(0.3)))
  const rest = servers.filter((id) => !side.includes(id))
  const both = linksBetween(side, rest, world)
  const one: Link = { from: target, to: other }
  const some = [one, ...both.filter(() => random.chance(0.5))]
  return { type: 'cut', links: random.pick([both, both, both, some, [one], linksBetween([target], [other], world)]) }
}

/** With heartbeats, the members are fixed. */
export const newcomer = (world: World<Gossip>): Command<Gossip> | null =>
  world.config.detector === 'swim' && world.ids('server').length < MOST_SERVERS
    ? { type: 'join', process: { id: `g${world.ids('server').length + 1}`, role: 'server' } }
    : null

const membership: Move = (random, world, target) =>
  random.pick([
    acting(target, { type: 'leave' }),
    acting(target, random.chance(0.5) ? { type: 'join' } : { type: 'join', via: otherThan(random, world, target) }),
    newcomer(world),
  ]) ?? acting(target, { type: 'leave' })

const request: Move = (random, world, target) => {
  const name = `r${random.int(1000)}`
  const client = random.pick(['c1', 'c2'])
  return random.pick<Command<Gossip>>([
    acting(target, { type: 'tell', rumour: name }),
    acting(target, { type: 'write', value: name, client }),
    acting(target, { type: 'read', client }),
    { type: 'invoke', client: target, operation: { type: 'tell', rumour: name } },
    world.config.detector === 'gossip'
      ? acting(target, { type: 'sendTable', to: otherThan(random, world, target) })
      : acting(target, { type: 'probeNow' }),
  ])
}

const setting: Move = (random) => {
  const keys = lab.settings.filter(({ live }) => live && random.chance(0.15)).map(({ key }) => key)
  return { type: 'configure', config: drawChange(lab, random, keys) }
}

const message: Move = (random, world, target) => {
  const flights = world.flights()
  if (flights.length === 0) return stop(random, world, target)
  const act = random.pick(['deliver', 'drop', 'duplicate', { delay: ms(random.pick([200, 5000])) }] as const)
  return { type: 'message', id: random.pick(flights).id, do: act }
}

const MOVES = [stop, stop, cut, cut, membership, membership, request, request, setting, message]

/** Picks the next fault, request or repair. */
export function nextMove(random: Random, world: World<Gossip>): Command<Gossip> {
  const servers = world.ids('server')
  const down = servers.filter((id) => world.status(id) === 'down')
  const still = servers.filter((id) => world.status(id) === 'paused' || world.status(id) === 'stalled')
  const dice = random.unit()
  if (still.length > 0 && dice < 0.12) return { type: 'resume', process: random.pick(still) }
  if (down.length > 0 && dice < 0.24) return { type: 'restart', process: random.pick(down) }
  if (world.cuts().length > 0 && dice < 0.32) return { type: 'mend', links: world.cuts() }
  return random.pick(MOVES)(random, world, random.pick(servers))
}

/** A fault for the middle of a join, a leave or a repair. It hits the server concerned, or a seed. Null after other moves. */
export function interruption(random: Random, world: World<Gossip>, move: Command<Gossip>): Command<Gossip> | null {
  const server = serverInChange(random, move)
  if (server === null) return null
  return random.pick([stop, stop, cut, message, membership])(random, world, random.pick([server, server, 'g1']))
}

function serverInChange(random: Random, move: Command<Gossip>): ProcessId | null {
  if (move.type === 'join') return move.process.id
  if (move.type === 'mend') return random.pick(move.links).to
  const isChange = move.type === 'act' && (move.action.type === 'join' || move.action.type === 'leave')
  return isChange || move.type === 'restart' || move.type === 'resume' ? move.process : null
}
