import { keptIn, listOf, type ProcessId, type Variable, type World } from '../../../kit/index.ts'
import { verdict } from '../protocol/monitoring.ts'
import { faultsOf, primaryOf, quorumOf } from '../protocol/pbft/quorum.ts'
import type { ReplicaState, Slot, Stored } from '../protocol/pbft/state.ts'
import { votersFor } from '../protocol/pbft/votes.ts'
import type { Generals, ServerState } from '../types.ts'
import { serverState, storedBy } from '../view-model/server-state.ts'
import { short } from './labels.ts'

type Values = Record<string, string | number>

/** The most rows of one table. */
const ROWS = 8

const list = (items: readonly (string | number)[]): string => listOf(items.map(String), { empty: 'none', max: 4 })

/** Only replicas have a disk. */
export function variables(world: World<Generals>, id: ProcessId): Variable[] {
  const self = serverState(world, id)
  const stored = storedBy(world, id)
  return [
    ...keptIn('disk', stored === null ? {} : onDisk(stored, world)),
    ...keptIn('memory', self === null ? {} : inMemory(self, world)),
  ]
}

function onDisk({ view, active, stable, executed, slots, store }: Stored, world: World<Generals>): Values {
  const phaseOf = (slot: Slot) => {
    if (slot.number <= executed) return 'executed'
    return slot.committed ? 'committed' : slot.certificate?.view === slot.view ? 'prepared' : 'pre-prepared'
  }
  return {
    view: active ? `${view}, primary ${primaryOf(view, world.ids('server'))}` : `${view}, not begun`,
    h: stable.number,
    lastExecuted: executed,
    ...Object.fromEntries(
      slots.slice(-3).map((one) => [`log[${one.number}]`, `${short(one.digest)}, ${phaseOf(one)}`]),
    ),
    state: list(Object.entries(store).map(([key, value]) => `${key} = ${value}`)),
  }
}

function inMemory(self: ServerState, world: World<Generals>): Values {
  const { exchange, reportEvery, order } = world.config
  switch (self.kind) {
    case 'replica':
      return ofReplica(self, world)
    case 'army':
      return {
        received: list(self.got.map((n) => `message ${n}`)),
        decision: self.decided ?? 'none yet',
        ...(Object.keys(self.done).length > 0 && { charges: Object.values(self.done).reduce((a, b) => a + b) }),
      }
    case 'enemy':
      return { captured: self.taken }
    case 'machine':
      return { heartbeat: `every ${reportEvery / 1000} ms`, reports: self.traitor === null ? 'ok' : 'what it likes' }
    case 'monitor':
      return Object.fromEntries(
        Object.entries(self.status).map(([id, own]) => [
          `status[${id}]`,
          `${verdict(self, id, exchange)} (${list([own, ...Object.values((exchange && self.heard[id]) || {})])})`,
        ]),
      )
    case 'gone':
      return { memory: 'lost in the crash' }
    default: {
      const held = Object.entries(self.held).slice(0, ROWS)
      const letters = Object.fromEntries(held.map(([path, value]) => [`from ${path.replaceAll(' ', ' via ')}`, value]))
      return {
        ...(self.kind === 'oral' ? letters : { V: list(Object.keys(self.held)) }),
        decision: self.decided ?? 'none yet',
        ...(self === serverState(world, 'C') && { order }),
      }
    }
  }
}

function ofReplica({ stored, votes, waiting, viewChanges }: ReplicaState, world: World<Generals>): Values {
  const n = world.ids('server').length
  const slot = stored.slots.find(({ number }) => number > stored.executed) ?? stored.slots.at(-1)
  return {
    f: `${faultsOf(n)}, quorum ${quorumOf(n, world.config)}`,
    ...(slot && {
      [`prepares[${slot.number}]`]: list(votersFor(votes, { ...slot, type: 'Prepare' })),
      [`commits[${slot.number}]`]: list(votersFor(votes, { ...slot, type: 'Commit' })),
    }),
    pending: list([...waiting.keys()].map(short)),
    viewChanges: list([...viewChanges].map(([from, { view }]) => `${from}: ${view}`)),
  }
}
