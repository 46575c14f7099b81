import { castName, seconds } from '../../../../kit/index.ts'
import { check } from '../../../../labs/crdt/checks/situation.testing.ts'
import { lab } from '../../../../labs/crdt/lab.ts'
import type { CrdtView } from '../../../../labs/crdt/view-model/view-types.ts'
import type { Player } from '../player.testing.ts'
import { testClaims } from './claims.testing.ts'

function later(copy: Player, time = seconds(10)): CrdtView {
  copy.wait(time)
  return copy.look<CrdtView>().view
}

testClaims<CrdtView>(lab, check, [
  { says: /They cannot merge|lacks? (an update|updates):/, holds: (copy) => later(copy).agreement === 'pending' },
  { says: /has lost an update/, holds: (copy) => later(copy).rightCount !== null },
  {
    says: /^(\w+).* is lost there/,
    holds(copy, { view }, [, name]) {
      const process = view.devices.find(({ id }) => castName(id) === name)?.id ?? ''
      copy.press({ commands: [{ type: 'restart', process }] })
      return later(copy, 0).devices.some(({ id, hasLostUpdate }) => id === process && hasLostUpdate)
    },
  },
  {
    says: /^“(.*)” stays on all laptops/,
    holds: (copy, _, [, name]) =>
      later(copy).devices.every(({ items }) => items.some(({ item, isPresent }) => item === name && isPresent)),
  },
])
