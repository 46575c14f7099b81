import {
  type Event,
  type OperationId,
  type ProcessId,
  runningServers,
  seconds,
  type Simulation,
  type World,
} from '../../../kit/index.ts'
import type { Ledger } from '../../../check/ledger/ledger.ts'
import { acksNeeded, answersNeeded, isLastWrite, isSloppy, type RingConfig } from '../protocol/config.ts'
import type { Operation } from '../protocol/operations.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import {
  covers,
  type Dot,
  dotText,
  isLater,
  NOTHING,
  sameDot,
  type Version,
  type Versions,
} from '../protocol/store/versions.ts'
import { isChanging, viewDigest } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { commonView, copyOn, diskOf } from '../view-model/cluster.ts'
import { durableCopies, durableShelves, durableVersions } from './monitors/copies.ts'
import { completedKey, type OpenKeys } from './monitors/open-keys.ts'
import { ownStatus, TUNINGS } from './operator.testing.ts'

/** Ends the faults and restores the settings of `config`. Retired servers stay off. */
export function repair(simulation: Simulation<Ring>, config: RingConfig, retired: ReadonlySet<ProcessId>): void {
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  for (const { id } of simulation.processes) {
    const status = simulation.status(id)
    if (status === 'up' || (status === 'down' && retired.has(id))) continue
    simulation.apply({ type: status === 'down' ? 'restart' : 'resume', process: id })
  }
  simulation.apply({ type: 'network', settings: { loss: 0, duplication: 0 } })
  simulation.apply({ type: 'workload', workload: null })
  const tuned = TUNINGS.filter((key) => key !== 'dropMoved').map((key) => [key, config[key]])
  simulation.apply({ type: 'configure', config: Object.fromEntries(tuned) })
  simulation.advanceTo(simulation.now + seconds(3))
  removeRetired(simulation, retired)
}

/** Removes the members that will never return, as their operator has to. A crash may have lost an earlier removal. */
function removeRetired(simulation: Simulation<Ring>, retired: ReadonlySet<ProcessId>): void {
  const by = runningServers(simulation).filter((id) => ownStatus(simulation, id) !== 'left')
  for (const server of retired) {
    const knows = (id: ProcessId) => diskOf(simulation, id)?.view[server]?.status
    const process = by.find((id) => knows(id) !== undefined && knows(id) !== 'left')
    if (process !== undefined && simulation.status(server) === 'down')
      simulation.apply({ type: 'act', process, action: { type: 'remove', server } })
  }
}

/** What has not recovered after all faults were repaired, or null. */
export function notRecovered(simulation: Simulation<Ring>): string | null {
  const { config } = simulation
  const view = commonView(simulation)
  const members = runningServers(simulation).filter((id) => view[id]?.status === 'normal')
  // With no member left, newcomers have nobody to fetch from, and leavers nobody to hand over to.
  if (config.layout !== 'ring' || members.length === 0) return null
  if (isChanging(view)) return 'a join, leave or move has not finished after healing'
  const dissenter = runningServers(simulation).find(
    (id) => viewDigest(diskOf(simulation, id)?.view ?? {}) !== viewDigest(view),
  )
  if (dissenter !== undefined) return `${dissenter} still knows another ring`
  if (members.length < Math.max(acksNeeded(config), answersNeeded(config))) return null
  const isOverlapping = answersNeeded(config) + acksNeeded(config) > config.n && !isSloppy(config)
  for (const via of members) {
    const key = `new-${via}`
    if (answerTo(simulation, { type: 'put', key, value: via, via })?.type !== 'written')
      return `a write through ${via} fails after healing`
    const read = answerTo(simulation, { type: 'get', key, via })
    if (read?.type !== 'read' || (isOverlapping && !read.values.includes(via)))
      return `a read through ${via} fails after healing`
  }
  return null
}

/** Follows the acknowledged writes, to find one that survives only where no read looks for it. */
export class Receipts {
  readonly #keys: OpenKeys = new Map()
  readonly #writes: { key: string; dot: Dot; w: number; n: number; losses: number }[] = []
  /** The N with which each operation began. Its copies went to those owners, also if N was lowered before it ended. */
  readonly #firstN = new Map<OperationId, number>()
  #losses = 0

  add(event: Event<Ring>, { config }: World<Ring>): void {
    if (event.type === 'wiped' || (event.type === 'noted' && event.note.type === 'removed')) this.#losses++
    if (event.type === 'changed') for (const write of this.#writes) if (config.n < write.n) write.w = 0
    const key = completedKey(this.#keys, event)
    if (event.type === 'invoked') this.#firstN.set(event.operation, config.n)
    if (key === undefined || event.type !== 'completed' || event.outcome.type !== 'written') return
    const w = config.n < (this.#firstN.get(event.operation) ?? 0) ? 0 : acksNeeded(config)
    this.#writes.push({ key, dot: event.outcome.dot, w, n: config.n, losses: this.#losses })
  }

  /**
   * Only `dropMoved` brings a left-over copy to the owners after a lower N, or after W of them have lost their disks.
   * Without it, the write is lost, and the ledger must say so, unless it was deleted and no owner has a value.
   */
  stranded(world: World<Ring>, ledger: Ledger): string | null {
    const { config } = world
    if (config.layout !== 'ring') return null
    const view = commonView(world)
    const shelves = durableShelves(world)
    for (const { key, dot, w, losses } of this.#writes) {
      const version = durableVersions(world, key, shelves).find((one) => sameDot(one.dot, dot))
      const { owners } = placement(world, view, world.ids('server'), key, keyPlace(config, key))
      if (version === undefined || owners.length === 0) continue
      const isKnown = ({ clock, siblings }: Versions) =>
        covers(clock, dot) || (isLastWrite(config) && siblings.some((other) => isLater(other, version, world)))
      const owned = owners.map((id) => copyOn(world, id, key) ?? NOTHING)
      if (owned.some(isKnown)) continue
      const text = `${key} (${dotText(dot)}) was acknowledged and is on none of its owners after healing`
      if (config.dropMoved || this.#losses - losses < w) return text
      const isAcknowledgedDelete = (one: Version) =>
        one.value === null && this.#writes.some((write) => write.key === key && sameDot(write.dot, one.dot))
      const isDeleted =
        version.value === null ||
        durableCopies(world, key, shelves).some(
          ({ versions }) => isKnown(versions) && versions.siblings.every(isAcknowledgedDelete),
        )
      if (isDeleted && owned.every(hasNoValue)) continue
      if (!ledger.lostWrites().some(({ write }) => write?.key === key)) return `${text}, but does not count as lost`
    }
    return null
  }
}

const hasNoValue = ({ siblings }: Versions) => siblings.every(({ value }) => value === null)

function answerTo(simulation: Simulation<Ring>, operation: Operation) {
  const askedAt = simulation.now
  simulation.apply({ type: 'invoke', client: 'c1', operation })
  simulation.advanceTo(askedAt + seconds(0.5))
  const client = simulation.state('c1')
  return client?.kind === 'client' && client.receipt !== null && client.receipt.at > askedAt
    ? client.receipt.outcome
    : null
}
