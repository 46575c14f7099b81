import { type Command, ms, type Random, type World } from '../../../kit/index.ts'
import { controlsOf, pressablesOf } from '../../../features/controls/find-control.ts'
import { viewWorld } from '../../../engine/worker/world-view.ts'
import { lab } from '../lab.ts'
import { READ_MODES } from '../protocol/messages.ts'
import { atOnce } from '../scripting/align-timers.ts'
import type { Raft } from '../types.ts'
import { menu } from '../view-model/menu.ts'
import { currentLeader, observe } from '../view-model/observe.ts'
import { readScriptCommand } from '../../../features/script/script-command.ts'
import { drawChange } from '../../../kit/testing/setting-values.ts'

type Move = (random: Random, world: World<Raft>) => readonly Command<Raft>[]

/**
 * One of the moves that the product offers, unless Raft promises nothing after it. Leases assume that no election is
 * forced and that the timeouts stay, so a run has either leases or those moves.
 */
export function userMove(random: Random, world: World<Raft>, hasLeases: boolean): readonly Command<Raft>[] {
  const commands = random.pick([verb, verb, verb, control, control, menuItem, message, setting, setting, condition])(
    random,
    world,
  )
  return commands.some((one) => isUnsafe(one) || (hasLeases ? breaksLeases(one) : usesLeases(one))) ? [] : commands
}

function isUnsafe(command: Command<Raft>): boolean {
  if (command.type === 'act') return command.action.type === 'forceNewCluster'
  return readModeOf(command) === 'dirty' || (command.type === 'configure' && command.config.mistakes !== undefined)
}

function readModeOf(command: Command<Raft>) {
  if (command.type === 'invoke') return command.operation.read
  return command.type === 'configure' ? command.config.readMode : undefined
}

const usesLeases = (command: Command<Raft>): boolean => readModeOf(command) === 'lease'

function breaksLeases(command: Command<Raft>): boolean {
  if (command.type === 'act') return ['campaign', 'setElectionTimer'].includes(command.action.type)
  if (command.type !== 'configure') return command.type === 'fire'
  return ['checkQuorum', 'electionTimeoutMin', 'clockDriftBound'].some((key) => key in command.config)
}

const anyServer = (random: Random, world: World<Raft>) => random.pick(world.ids('server'))
const anyLink = (random: Random, world: World<Raft>) => ({
  from: anyServer(random, world),
  to: anyServer(random, world),
})
const anyKey = (random: Random) => random.pick(['x', 'y', 'z'])
const anyChanges = (random: Random, world: World<Raft>) =>
  world
    .ids('server')
    .flatMap((id) => (random.chance(0.3) ? random.pick(['+', '+', '~', '-']) + id : []))
    .join(' ')

/** A value for each verb that does not take a server. Null for those that forge messages, which Raft does not survive. */
const VERB_VALUES: Record<string, ((random: Random, world: World<Raft>) => string) | null> = {
  write: (random, { now }) => `${anyKey(random)} = w${now}`,
  append: (random, { now }) => `${anyKey(random)} = a${now}`,
  compareAndSwap: (random, { now }) => `${anyKey(random)}: nothing -> s${now}`,
  read: anyKey,
  delete: anyKey,
  changeServers: anyChanges,
  enterJoint: anyChanges,
  leaveJoint: (random, world) => currentLeader(world) ?? anyServer(random, world),
  join: (_, world) => `n${Math.min(9, world.ids('server').length + 1)}`,
  latency: (random, world) => `${anyServer(random, world)} > ${anyServer(random, world)} ${random.pick([1, 250])}ms`,
  bandwidth: (random) => `${random.pick([0, 0, 20_000])} B/s`,
  sync: (random, world) => `${anyServer(random, world)} ${random.pick([0, 100])}ms`,
  tamper: null,
  forgeVote: null,
}

/** The lab's verbs and `latency`, in the order on which the recorded seeds depend. */
const VERBS = lab.verbs.flatMap(({ name, options = [] }) => [
  ...(name === 'bandwidth' ? [{ name: 'latency', options: [] }] : []),
  { name, options },
])

const verb: Move = (random, world) => {
  const { name, options } = random.pick<{ name: string; options: readonly string[] }>(VERBS)
  const draw = VERB_VALUES[name]
  if (draw === null) return []
  const given = {
    ...(options.includes('client') && { via: anyServer(random, world) }),
    ...(options.includes('mode') && { mode: random.pick(READ_MODES) }),
  }
  const result = readScriptCommand(lab, { [name]: (draw ?? anyServer)(random, world), ...given }, world)
  return result.ok ? [result.value as Command<Raft>] : []
}

/** A control of the dock or the stage. Half of the time it is the one that adds or removes a server. */
const control: Move = (random, world) => {
  const view = observe(world, {})
  const shown = viewWorld(lab, world, [])
  const inputs = { key: anyKey(random), value: `d${world.now}` }
  const context = { world: shown, at: world.now, playing: true, selected: null, inputs, mayBegin: false }
  const own = controlsOf(lab, view, context).filter(({ id }) => id !== 'heal')
  const all = [...pressablesOf(own), ...atOnce(view, shown, world.now)]
  const prefix = random.pick(['', 'servers='])
  // The run draws its loss and delay by itself, within what allows progress.
  const open = all
    .filter(({ commands }) => commands?.[0]?.type !== 'network')
    .filter(({ id, disabled, commands }) => id.startsWith(prefix) && !disabled && commands !== undefined)
  return open.length === 0 ? [] : (random.pick(open).commands as Command<Raft>[])
}

const menuItem: Move = (random, world) => {
  const view = observe(world, {})
  const shown = viewWorld(lab, world, [])
  const items = menu(view, anyServer(random, world), shown, { value: `m${world.now}` }).flat()
  const { command, also = [], disabled } = random.pick(items)
  return disabled === null ? ([command, ...also] as Command<Raft>[]) : []
}

const message: Move = (random, world) => {
  const flights = world.flights()
  if (flights.length === 0) return []
  const fate = random.pick(['deliver', 'drop', 'duplicate', { delay: ms(random.pick([50, 200, 2_000])) }] as const)
  return [{ type: 'message', id: random.pick(flights).id, do: fate }]
}

const setting: Move = (random, world) => {
  const chosen = random.pick(lab.settings.filter(({ live }) => live))
  const config = drawChange(lab, random, [chosen.key])
  return chosen.refusal?.({ ...world.config, ...config }) ? [] : [{ type: 'configure', config }]
}

/** The faults of the menus and the settings that all labs share, and a proposal that no client waits for. */
const condition: Move = (random, world) => {
  const process = random.pick([anyServer(random, world), currentLeader(world) ?? anyServer(random, world)])
  const command = { type: 'put', key: 'proposed', value: `${world.now}` } as const
  return [
    random.pick<Command<Raft>>([
      { type: 'network', settings: { loss: random.pick([0, 0, 0.3, 1]) } },
      { type: 'network', settings: { duplication: random.pick([0, 0.3]), fifo: random.chance(0.5) } },
      { type: 'network', settings: { hold: !world.network.hold } },
      { type: 'link', link: anyLink(random, world), settings: { loss: random.pick([0.5, 1]) } },
      { type: 'cut', links: [anyLink(random, world)] },
      { type: 'slow', process, factor: random.pick([1, 10]) },
      { type: 'clock', process, offset: ms(random.int(2_000) - 1_000) },
      { type: 'crash', process, keepsWrites: true },
      { type: world.status(process) === 'stalled' ? 'resume' : 'stall', process },
      { type: 'move', process: random.pick(world.ids('client')), beside: process },
      { type: 'workload', workload: { rate: random.pick([5, 60]), readShare: 0.3, keys: 3, distribution: 'uniform' } },
      { type: 'act', process, action: { type: 'propose', command, client: 'script', serial: world.now } },
    ]),
  ]
}
