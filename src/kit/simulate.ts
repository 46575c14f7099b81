import type { Distribution } from '../base/random.ts'
import type { LabBase } from '../features/definition/definition.ts'
import { defaultSetup } from '../features/definition/setup.ts'
import { type Event, type EventOf, eventSet, type EventType } from '../kernel/event.ts'
import { Simulation } from '../kernel/simulation.ts'
import type { LabTypes, NetworkSettings, Setup, Workload, World } from '../kernel/types.ts'

/** How a setup differs from its lab's defaults. */
export interface SetupChange<T extends LabTypes> extends Partial<Pick<Setup<T>, 'seed' | 'processes' | 'clocks'>> {
  servers?: number
  config?: Partial<T['config']>
  latency?: Distribution
  network?: Partial<NetworkSettings>
  /** The time of a write to disk. */
  sync?: Distribution
  /** Without it, clients do only what commands tell them. */
  workload?: Partial<Workload>
}

/** Nothing is validated here. For what users write, there is `completeSetup`. */
export function setupWith<T extends LabTypes>(lab: LabBase<T>, change: SetupChange<NoInfer<T>>): Setup<T> {
  const { seed = 1, servers, config, processes, latency, network, sync, clocks, workload } = change
  const usual = defaultSetup(lab, seed, servers, { ...lab.defaults.config, ...config })
  return {
    ...usual,
    processes: processes ?? usual.processes,
    network: { ...usual.network, latency: latency ?? usual.network.latency, ...network },
    disk: { ...usual.disk, sync: sync ?? usual.disk.sync },
    ...(clocks && { clocks }),
    workload: workload ? { ...lab.defaults.workload, ...workload } : null,
  }
}

/** A function for each type of event that matters. The events have neither causes nor the ids of messages. */
export type Listeners<T extends LabTypes> = {
  [Type in EventType]?: (event: EventOf<T, Type>, world: World<T>) => unknown
}

/** Starts a run that a figure check or a study drives by itself. */
export function simulate<T extends LabTypes>(
  lab: LabBase<T>,
  change: SetupChange<NoInfer<T>>,
  listeners: Listeners<NoInfer<T>> = {},
): Simulation<T> {
  const byType = listeners as Record<EventType, (event: Event<T>, world: World<T>) => unknown>
  return new Simulation<T>(lab, { setup: setupWith(lab, change), commands: [] }, undefined, {
    wants: eventSet(Object.keys(listeners) as EventType[]),
    causes: false,
    ids: false,
    observe: (event, world) => void byType[event.type](event, world),
  })
}
