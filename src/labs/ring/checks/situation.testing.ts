import { ms, seconds, type World } from '../../../kit/index.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import { valuesOf } from '../protocol/store/versions.ts'
import type { Ring } from '../types.ts'
import { commonView, copyOn } from '../view-model/cluster.ts'
import { viewKey } from '../view-model/key-view.ts'
import { menu } from '../view-model/menus/server-menu.ts'

export const check: SituationCheck<Ring> = {
  patience: (topic) =>
    topic === 'chord' || topic === 'sites' ? seconds(6) : topic === 'shards' ? seconds(3) : ms(2000),
  menu,
  contradiction({ state, text }, world) {
    const isFaulty = world.cuts().length > 0 || world.processes.some(({ id }) => world.status(id) !== 'up')
    const { protocol, stabilizeInterval, antiEntropyInterval } = world.config
    const isRepairOff = (protocol === 'chord' ? stabilizeInterval : antiEntropyInterval) === 0
    if (state === 'stuck' && !isFaulty && !isRepairOff && !text.includes('no full member')) return 'nothing is wrong'
    const [, id = '', status] = /(n\d+) is (down|paused)/.exec(text) ?? []
    if (status !== undefined && world.status(id) !== status) return `${id} is ${world.status(id)}`
    if (/is cut|are cut/.test(text) && world.cuts().length === 0) return 'nothing is cut'
    return protocol === 'chord' ? null : aboutCopies(text, world)
  },
}

function aboutCopies(text: string, world: World<Ring>): string | null {
  const [, key, value] = /copies agree: (\w+) = (\w+)\./.exec(text) ?? []
  if (key === undefined) return null
  const other = viewKey(world, commonView(world), key).owners.find((id) => {
    const copy = copyOn(world, id, key)
    return copy === null || valuesOf(copy).join() !== value
  })
  return other === undefined ? null : `${other} has another value`
}
