import { cutOff } from '../../../kit/testing/faults.ts'
import { afterMove } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { diskOf, serverState } from '../view-model/cluster.ts'
import { drawChange } from '../../../kit/testing/setting-values.ts'
import { type Command, listSettings, type ProcessId, type Random, type World } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { StoreSettings } from '../protocol/config.ts'

/** The runs of the plan's `failedSeeds` depend on this order. */
const FIRST_TUNINGS = [
  ...'sloppyQuorum hints readRepair dropMoved antiEntropyInterval gossipInterval handoffInterval repairDelay'.split(
    ' ',
  ),
  ...'replicaTimeout suspectFor requestTimeout clientTimeout routing loadBound streamBatch'.split(' '),
]

/** The settings that can change during a run, other than the quorums and the ranges. */
export const TUNINGS = listSettings<Ring>(StoreSettings)
  .filter(({ key, live }) => live && !['n', 'r', 'w', 'splitAt'].includes(key))
  .map(({ key }) => key)
  .toSorted((a, b) => FIRST_TUNINGS.indexOf(a) - FIRST_TUNINGS.indexOf(b))

const TIMERS = ['gossip', 'handoff', 'antiEntropy', 'settle'] as const

/** A server's status in its own ring. */
export const ownStatus = (world: World<Ring>, id: ProcessId) => diskOf(world, id)?.view[id]?.status

/** What a user does with the ring's own verbs, controls and menus. */
export class Operator {
  /** The servers that are switched off for good. */
  readonly retired = new Set<ProcessId>()
  /** The servers that were taken out of the ring, whether or not they know it. */
  readonly removed = new Set<ProcessId>()
  readonly #random: Random

  constructor(random: Random) {
    this.#random = random
  }

  next(world: World<Ring>): Command<Ring>[] {
    const dice = this.#random.unit()
    if (dice < 0.15) return this.#interrupt(world)
    if (dice < 0.3) return this.#replace(world)
    if (dice < 0.4) return this.#retire(world)
    if (dice < 0.55) return this.#changeRing(world)
    return [dice < 0.75 ? this.#configure(world) : this.#poke(world)]
  }

  /** The running members that are not on their way out. */
  members(world: World<Ring>): ProcessId[] {
    const stays = (id: ProcessId) => ownStatus(world, id) === 'normal' && !this.removed.has(id)
    return world.ids('server').filter((id) => world.status(id) === 'up' && stays(id))
  }

  /** Strikes a server that is joining, leaving or handing over data, or one that it waits for. */
  #interrupt(world: World<Ring>): Command<Ring>[] {
    const involved = world.ids('server').flatMap((id) => {
      const state = serverState(world, id)
      const peers = [...(state?.moving?.waitsFor ?? []), ...Object.keys(state?.disk.hints ?? {})]
      return state?.moving || peers.length > 0 ? [id, id, ...peers] : []
    })
    if (involved.length === 0) return []
    const process = this.#random.pick(involved)
    return [this.#random.chance(0.7) ? { type: 'crash', process } : cutOff(this.#random, world, process)]
  }

  /** Removes a crashed server. Half of them never return. */
  #replace(world: World<Ring>): Command<Ring>[] {
    const members = this.members(world)
    const dead = world.ids('server').filter((id) => world.status(id) === 'down' && !this.removed.has(id))
    if (world.config.layout !== 'ring' || dead.length === 0 || members.length < 2) return []
    const server = this.#random.pick(dead)
    if (this.#random.chance(0.5)) this.retired.add(server)
    this.removed.add(server)
    return [{ type: 'act', process: this.#random.pick(members), action: { type: 'remove', server } }]
  }

  /** Switches off a server that has left, and at times wipes its disk. */
  #retire(world: World<Ring>): Command<Ring>[] {
    const hasLeft = (id: ProcessId) => world.durable(id)?.view[id]?.status === 'left' && !this.retired.has(id)
    const process = world.ids('server').find(hasLeft)
    if (process === undefined) return []
    this.retired.add(process)
    return [{ type: 'crash', process }, ...(this.#random.chance(0.3) ? [{ type: 'wipe', process } as const] : [])]
  }

  /** A server that keeps hints is the likeliest to leave. */
  #changeRing(world: World<Ring>): Command<Ring>[] {
    const random = this.#random
    const members = this.members(world)
    if (members.length === 0) return []
    const keeper = members.find((id) => Object.keys(diskOf(world, id)?.hints ?? {}).length > 0)
    const process = keeper ?? random.pick(members)
    if (members.length > 2 && random.chance(0.6)) return [{ type: 'act', process, action: { type: 'leave' } }]
    const member = diskOf(world, process)?.view[process]
    const token = member === undefined ? 0 : random.pick(afterMove(member).tokens)
    return [{ type: 'act', process, action: { type: 'moveToken', token, to: random.int(4_294_967_296) } }]
  }

  #configure({ config }: World<Ring>): Command<Ring> {
    const random = this.#random
    if (config.layout === 'ranges') return { type: 'configure', config: { splitAt: random.pick(['', 'g n', 'l']) } }
    if (random.chance(0.3)) {
      const n = 1 + random.int(4)
      return { type: 'configure', config: { n, r: 1 + random.int(n), w: 1 + random.int(n) } }
    }
    return { type: 'configure', config: drawChange(lab, random, [random.pick(TUNINGS)]) }
  }

  #poke(world: World<Ring>): Command<Ring> {
    const random = this.#random
    const process = random.pick(world.ids('server'))
    const server = random.pick(world.ids('server'))
    const client = random.pick(world.ids('client'))
    const value = `b${random.int(1_000_000)}`
    return random.pick<Command<Ring>>([
      { type: 'act', process, action: { type: 'compareWith', server } },
      { type: 'act', process, action: { type: 'repair' } },
      { type: 'fire', process, timer: random.pick(TIMERS) },
      { type: 'move', process: client, beside: server },
      { type: 'invoke', client, operation: { type: 'find', value: '1' } },
      { type: 'invoke', client, operation: { type: 'put', key: 'k2', value, via: server, blind: true } },
      // No later write covers for this one if it is lost.
      { type: 'invoke', client, operation: { type: 'put', key: value, value, via: server } },
    ])
  }
}
