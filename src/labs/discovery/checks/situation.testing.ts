import { seconds, stateOfKind } from '../../../kit/index.ts'
import { canTalk, isWhole, type SituationCheck } from '../../../kit/testing/situation-check.ts'
import { processAt } from '../protocol/rules.ts'
import type { Discovery } from '../types.ts'
import { isStale, listOf } from '../view-model/states.ts'

export const check: SituationCheck<Discovery> = {
  patience: () => seconds(128),
  spares: (topic) => (topic === 'hardcoded' ? ['server'] : []),
  contradiction({ state, text, phases = [] }, world) {
    const servers = world.ids('server')
    const fails = [...world.ids('client'), ...world.ids('balancer')].some(
      (id) =>
        world.status(id) === 'up' &&
        listOf(world, id)?.list.some(
          ({ address, ejectedUntil }) =>
            ejectedUntil <= world.now && (isStale(world, address) || !canTalk(world, id, processAt(address))),
        ),
    )
    if (state === 'calm' && fails) return 'a list has an address that fails'
    const allRun = world.ids('instance').every((id) => stateOfKind(world, id, 'instance')?.running)
    if (state === 'stuck' && isWhole(world) && allRun && world.config.lookup !== 'hardcoded')
      return 'no fault is in force'
    const hasMajority = servers.some(
      (id) => 2 * servers.filter((other) => canTalk(world, id, other)).length > servers.length,
    )
    if (text.includes('has no majority,') && hasMajority) return 'the registry has a majority'
    const [, dead] = /the dead (f\d)/.exec(text) ?? []
    if (dead && stateOfKind(world, dead, 'instance')?.running) return `${dead} runs`
    const [, id, status] = /\b([a-z]+\d) is (down|paused)/.exec(text) ?? []
    if (id && world.status(id) !== status) return `${id} is not ${status}`
    const [, silent] = /f(\d)’s check must time out/.exec(phases.map((one) => one.text).join()) ?? []
    return silent &&
      (canTalk(world, `m${silent}`, `f${silent}`) || stateOfKind(world, `m${silent}`, 'agent')?.check === null)
      ? `no check waits for f${silent}`
      : null
  },
}
