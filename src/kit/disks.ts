import { sample } from '../base/random.ts'
import type { Micros } from '../base/units.ts'
import type { LabTypes, ProcessId, World } from '../kernel/types.ts'
import type { Event } from '../kernel/event.ts'

type Disks = Pick<World<LabTypes>, 'disk' | 'ownDisk' | 'ids'>

export const diskLies = (world: Disks, id: ProcessId): boolean => (world.ownDisk(id) ?? world.disk).lying

/** If this event is the crash of a server whose disk lies, the reason why promises end there. */
export const brokenByLie = <T extends LabTypes>(event: Event<T>, world: Disks): string | null =>
  event.type === 'crashed' && world.ids('server').includes(event.process) && diskLies(world, event.process)
    ? `${event.process} has crashed with a disk that lies, so it may have lost what it confirmed.`
    : null

export const medianSync = (world: Disks, id: ProcessId): Micros => sample((world.ownDisk(id) ?? world.disk).sync, 0.5)
