import { byServers, type ProcessId, serversOf, type Survey, type World } from '../../../kit/index.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import { ringOf } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'

const KEYS = 500

/** The first owner of the key at each of these places. */
function ownersAmong(ids: readonly ProcessId[], places: readonly number[], world: World<Ring>, isModulo: boolean) {
  const config = { ...world.config, n: 1, mistakes: { ...world.config.mistakes, moduloPlacement: isModulo } }
  const at = { config, labVersion: world.labVersion }
  const view = ringOf(ids, config)
  return places.map((place) => placement(at, view, ids, '', place).owners[0])
}

/** It calls the store's own placement, with and without the mistake `moduloPlacement`. */
export const modulo: Survey<Ring> = {
  id: 'modulo',
  title: 'How many keys move under modulo?',
  keywords: ['hash mod n', 'rehashing', 'keys remapped without consistent hashing'],
  does: `${KEYS} fresh keys are placed by the remainder of their hash, without the last server and then with it`,
  axis: '% of the keys that move',
  unit: '%',
  missing: 'no value',
  costs: [{ id: 'onRingPercent', label: 'on a ring', unit: '%' }],
  look: { dot: 'var(--orange)' },
  topic: 'hashing',
  lessons: [],
  fixed: { protocol: 'dynamo', layout: 'ring' },
  inputs: { picture: 'ring', record: 'load' },
  seedSetting: 'placementSeed',
  comparisons: [byServers(2, 4, 8, 16)],
  settings: ['hash'],
  refusal: ({ processes }) =>
    serversOf(processes).length < 2 ? 'servers: expected at least 2, one of which joins, found 1' : null,
  why: [
    'A key stays only if its hash leaves the same remainder when divided by n − 1 and by n. That is true of one hash in n, so (n − 1) / n of the keys move.',
    'On a ring, only the new server’s share moves, which is 1 / n on average.',
  ],
  theory: { label: '(n − 1) / n', value: ({ processes }) => 100 - 100 / serversOf(processes).length },
  play({ world }) {
    const ids = world.ids('server')
    const { config } = world
    const places = Array.from({ length: KEYS }, (_, i) => keyPlace(config, `key-${config.placementSeed}-${i}`))
    const moved = (isModulo: boolean): number => {
      const before = ownersAmong(ids.slice(0, -1), places, world, isModulo)
      const after = ownersAmong(ids, places, world, isModulo)
      return (100 * after.filter((owner, i) => owner !== before[i]).length) / KEYS
    }
    return { value: moved(true), costs: [moved(false)] }
  },
}
