import type { LabTypes, ProcessId, World } from '../kernel/types.ts'
import type { Verb } from '../features/definition/parts/verb.ts'
import { idOf, serverAt, siteCalled } from '../features/sites/own-names.ts'
import { siteOf } from '../features/sites/sites.ts'

/** The command that a verb stands for, or an error message. */
export type VerbResult<T extends LabTypes> = ReturnType<Verb<T>['read']>

export const act = <T extends LabTypes>(process: ProcessId, action: T['action']): VerbResult<T> => ({
  command: { type: 'act', process, action },
})

/** Calls `then` with the id of the server that has this id or name. */
export function withServer<T extends LabTypes>(
  name: string,
  world: World<T>,
  then: (id: ProcessId) => VerbResult<T>,
): VerbResult<T> {
  const id = idOf(world, name)
  return world.ids('server').includes(id) ? then(id) : { error: `expected a server, found “${name}”` }
}

/** A verb that has the name of an action without fields, and whose value is the server that takes it: `leave: n3`. */
export function serverVerb<T extends LabTypes>(type: T['action']['type'], example: string, says: string): Verb<T> {
  return {
    name: type,
    says,
    example: { [type]: example },
    read: (name, _options, world) => withServer(name, world, (id) => act(id, { type })),
  }
}

/**
 * A client operation with the options `via` (the server to ask, added to the operation) and `client` (by default the
 * client beside that server). Both may name a site.
 */
export function invoke<T extends LabTypes>(
  operation: T['operation'] & object,
  { via: server, client }: { readonly via?: string | undefined; readonly client?: string | undefined },
  world: World<T>,
): VerbResult<T> {
  const via = server && serverAt(world, server)
  if (via !== undefined && !world.ids('server').includes(via))
    return { error: `via: expected a server, found “${server}”` }
  const site = siteCalled(world, client)
  const local = world.sites && world.processes.find((one) => one.role === 'client' && one.site === site)
  const id = client === undefined ? clientBeside(world, via) : (local?.id ?? idOf(world, client))
  if (id === undefined) return { error: 'client: this run has no clients' }
  if (!world.ids('client').includes(id))
    return { error: `client: expected a client, found “${client}”; this run has ${world.ids('client').join(', ')}` }
  return { command: { type: 'invoke', client: id, operation: via === undefined ? operation : { ...operation, via } } }
}

/** The client located with this server or at its site, or else the first client. */
export function clientBeside<T extends LabTypes>(world: World<T>, server?: ProcessId): ProcessId | undefined {
  const beside = world.processes.find(({ role, beside }) => role === 'client' && beside === server)
  const site = siteOf(world, server ?? '') ?? -1
  const near = beside ?? world.processes.find((one) => one.role === 'client' && one.site === site)
  return near?.id ?? world.ids('client')[0]
}
