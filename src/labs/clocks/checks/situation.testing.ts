import { type ProcessId, seconds, type World } from '../../../kit/index.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import type { Clocks } from '../types.ts'
import { boundOf, storedBy, watchAhead } from '../view-model/observe.ts'

const canTalk = (world: World<Clocks>, a: ProcessId, b: ProcessId): boolean =>
  [a, b].every((id) => world.status(id) === 'up') && !world.cuts().some(({ from, to }) => from === a && to === b)

function ofNtp(state: string, text: string, world: World<Clocks>): string | false {
  const isServed = canTalk(world, 'alice', 'ntp1')
  if (isServed === (state === 'stuck')) return isServed ? 'the time server is in reach' : 'no time server is in reach'
  const error = Math.abs(watchAhead(world, 'alice'))
  const bound = boundOf(world, 'alice')
  if (text.includes('on time') && error > seconds(0.05)) return 'the clock is wrong'
  return text.includes('only knows') && (bound === null || error > bound) && 'she knows no such bound'
}

function ofPlans(state: string, text: string, world: World<Clocks>): string | false {
  const ids = world.ids('server')
  const plansOf = (id: ProcessId) => Object.values(storedBy(world, id.toLowerCase())?.notes ?? {}).flat()
  if (state === 'stuck') return ids.every((a) => ids.every((b) => canTalk(world, a, b))) && 'all can talk'
  if (ids.every((id) => world.status(id) !== 'up')) return state !== 'busy' && 'nobody runs'
  const [, holder] = /(\w+) keeps both/.exec(text) ?? []
  if (holder !== undefined && plansOf(holder).length < 2) return `${holder} holds one plan`
  const [, lost] = /(\w+) is lost/.exec(text) ?? []
  if (lost !== undefined && ids.every((id) => plansOf(id).some(({ value }) => value === lost)))
    return `all hold ${lost}`
  return text.includes('Everybody knows') && ids.some((id) => plansOf(id).length === 0) && 'somebody has no plan'
}

export const check: SituationCheck<Clocks> = {
  patience: () => seconds(90),
  contradiction({ state, text }, world) {
    const [, name, status] = /(\w+) is (down|paused)/.exec(text) ?? []
    if (name && world.status(name === 'server' ? 'ntp1' : name.toLowerCase()) !== status)
      return `${name} is not ${status}`
    return (world.config.sync === 'none' ? ofPlans : ofNtp)(state, text, world) || null
  },
}
