import {
  type Claim,
  type Fact,
  type Handled,
  type ProcessId,
  type Reasons,
  type Scene,
  type Standing,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { keyPlace, placement } from '../../protocol/placement.ts'
import { distinct } from '../../protocol/quorum.ts'
import type { ServerState } from '../../protocol/state.ts'
import { lookUp } from '../../protocol/store/shelf.ts'
import { sameDot, type Version, type Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { commonView } from '../../view-model/cluster.ts'
import { clip } from '../situation/words.ts'

export type Declared = Required<Reasons<Ring, ServerState>>
export type RingFact = Fact<Ring, ServerState>
export type RingClaim = Claim<Ring, ServerState>
export type RingStanding = Standing<Ring, ServerState>
export type RingHandled = Handled<Ring, ServerState>
export type RingScene = Scene<Ring, ServerState>

/** The colour of the write in question. Other values are grey. */
const WRITE_HUE = 1

export const valueText = ({ value }: Version): string => (value === null ? 'deleted' : clip(value))

export const heldText = (versions: Versions | null): string =>
  versions?.siblings.map(valueText).join(' | ') || 'nothing'

export const includes = (versions: Versions | null | undefined, { dot, stamp }: Version): boolean =>
  versions?.siblings.some((one) => sameDot(one.dot, dot) && one.stamp === stamp) === true

export const copyOf = (config: RingConfig, { disk }: ServerState, key: string): Versions | null =>
  lookUp(disk.shelf, key, keyPlace(config, key))

export const hintsIn = (config: RingConfig, { disk }: ServerState, key: string) =>
  Object.entries(disk.hints).flatMap(([owner, shelf]) => {
    const versions = lookUp(shelf, key, keyPlace(config, key))
    return versions === null ? [] : { owner, versions }
  })

export const ownersOf = (world: World<Ring>, key: string, view = commonView(world)): ProcessId[] =>
  distinct(placement(world, view, world.ids('server'), key, keyPlace(world.config, key)).owners)

/** One write of a key, as a server's own copy or as a hint. */
export const version = (config: RingConfig, key: string, it: Version): RingFact => ({
  name: it.value === null ? `the delete of ${clip(key)}` : `${clip(key)} = ${clip(it.value)}`,
  label: it.value === null ? 'delete' : clip(it.value),
  hue: WRITE_HUE,
  isDurable: true,
  holds: (state) =>
    includes(copyOf(config, state, key), it) ||
    hintsIn(config, state, key).some(({ versions }) => includes(versions, it)),
  isIn: (message) =>
    message.type === 'WriteReplica' || message.type === 'ReplicaValue'
      ? message.key === key && includes(message.versions, it)
      : 'items' in message && message.items.some((item) => item.key === key && includes(item.versions, it)),
  bar(state) {
    const copy = copyOf(config, state, key)
    const [hint] = hintsIn(config, state, key)
    const label = hint && !copy ? `${heldText(hint.versions)}, hint for ${who(hint.owner)}` : copy ? heldText(copy) : ''
    if (label === '') return { label: `no ${clip(key)}`, hue: null, kind: 'lacks' }
    return { label, hue: includes(copy ?? hint?.versions, it) ? WRITE_HUE : null, kind: 'holds' }
  },
})

export const hint = (config: RingConfig, key: string, owner: ProcessId): RingFact => ({
  name: `a hint for ${who(owner)}`,
  label: `hint for ${who(owner)}`,
  isDurable: true,
  holds: (state) => hintsIn(config, state, key).some((one) => one.owner === owner),
})

export const openRequest = (id: string): RingFact => ({ name: `request ${id}`, holds: ({ open }) => open.has(id) })

export const moving: RingFact = {
  name: 'a change of the ring',
  holds: (state) => state.moving !== null,
  bar: null,
}

export const suspicion = (server: ProcessId): RingFact => ({
  name: `${who(server)} is unreachable`,
  holds: ({ suspects }) => suspects.has(server),
  bar: null,
})
