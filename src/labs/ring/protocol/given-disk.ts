import type { Env, Place, ProcessId } from '../../../kit/index.ts'
import { since6 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { rackOf } from './membership.ts'
import { keyPlace, placement } from './placement.ts'
import type { Durable } from './state.ts'
import { stored } from './store/given-versions.ts'
import { givenRing } from './store/positions.ts'
import { EMPTY_SHELF, lookUp, put, type Shelf } from './store/shelf.ts'
import { merge, NOTHING, type Versions, write } from './store/versions.ts'
import { ringOf } from './store/view.ts'

/** A server's disk in a given situation. A key without given versions has the value 1 on all its owners. */
export function givenDisk(env: Place<Ring> & Pick<Env<Ring>, 'founders'>): Durable | null {
  const { config, self } = env
  const start = givenRing(config)
  const servers = env.founders('server')
  if (start === null || !servers.includes(self)) return null
  const view = ringOf(servers, config, (i) => rackOf(i, env))
  const ownersOf = (key: string) => placement(env, view, servers, key, keyPlace(config, key)).owners
  const hints: Record<ProcessId, Shelf> = {}
  let shelf = EMPTY_SHELF
  const held = (key: string, on = shelf) => lookUp(on, key, keyPlace(config, key)) ?? NOTHING
  const added = (to: Shelf, key: string, versions: Versions) =>
    put(to, key, keyPlace(config, key), merge(held(key, to), versions))
  for (const [key] of start.keys)
    if (ownersOf(key).includes(self) && !start.versions.some((one) => one.key === key))
      shelf = put(shelf, key, keyPlace(config, key), write(NOTHING, {}, '1', ownersOf(key)[0] ?? self, 0))
  for (const one of start.versions.filter(({ server }) => server === self)) {
    const owners = ownersOf(one.key)
    const versions = stored(one, start.versions)
    if (owners.includes(self) || !since6.hintsGivenVersions(env)) shelf = added(shelf, one.key, versions)
    else for (const owner of owners) hints[owner] = added(hints[owner] ?? EMPTY_SHELF, one.key, versions)
  }
  // A server that lacks one of its own writes would count it again, so it takes a new name, as after a lost disk.
  const hasForgotten = start.versions.some(
    ({ key, version }) => typeof version !== 'number' && (version[self] ?? 0) > (held(key).clock[self] ?? 0),
  )
  return { shelf, hints, standIns: 0, actor: hasForgotten ? `${self}@0` : self, view }
}
