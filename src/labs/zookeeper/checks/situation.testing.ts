import { type ProcessId, seconds, type World } from '../../../kit/index.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import { isServing } from '../protocol/server/state.ts'
import type { Zoo } from '../types.ts'
import { clientState, holdersOf, serverState } from '../view-model/states.ts'

const canTalk = (world: World<Zoo>, a: ProcessId, b: ProcessId): boolean =>
  [a, b].every((id) => world.status(id) === 'up') &&
  !world.isCut(a, b) &&
  !world.isCut(b, a) &&
  !world.flights().some(({ held, from, to }) => held && ((from === a && to === b) || (from === b && to === a)))

export const check: SituationCheck<Zoo> = {
  patience: () => seconds(96),
  contradiction({ state, text }, world, { requests }) {
    const servers = world.ids('server')
    const clients = world.ids('client')
    const quorate = servers.filter(
      (id) => 2 * servers.filter((other) => canTalk(world, id, other)).length > servers.length,
    )
    if (quorate.length === 0) return state === 'stuck' ? null : 'no server reaches a quorum'
    const isWhole =
      world.cuts().length === 0 && [...clients, ...world.ids('store')].every((id) => world.status(id) === 'up')
    if (state === 'stuck' && isWhole) return 'a quorum can talk, and nothing else is at fault'
    const leaders = quorate.flatMap((id) => {
      const self = serverState(world, id)
      return self?.role.type === 'leader' && isServing(self) ? { id, self } : []
    })
    if (state === 'calm' && leaders.length === 0) return 'no leader reaches a quorum'
    if (
      state === 'calm' &&
      requests.some(({ client, verdict }) => verdict === 'waiting' && clientState(world, client)?.jobs.length)
    )
      return 'a request is open'
    const [, leader, epoch] = /(n\d) leads epoch (\d+)/.exec(text) ?? []
    if (leader && !leaders.some(({ id, self }) => id === leader && self.currentEpoch === Number(epoch)))
      return `${leader} does not lead epoch ${epoch}`
    const [, id, status] = /(n\d) is (down|paused)/.exec(text) ?? []
    if (id && world.status(id) !== status) return `${id} is not ${status}`
    const [, a, b] = /(n\d) is cut off from (n\d)/.exec(text) ?? []
    if (a && b && canTalk(world, a, b)) return `${a} and ${b} can talk`
    if (/^(?!Nobody)\w+ has the lock/.test(text) && holdersOf(world).length === 0) return 'nobody holds the lock'
    if (text.includes('each believe') && holdersOf(world).length < 2) return 'only one believes it'
    const [, data] = /= (\w+) is committed/.exec(text) ?? []
    const isLogged = leaders.some(({ self }) =>
      self.log.slice().some(({ change }) => 'data' in change && change.data === data),
    )
    return data === undefined || isLogged || leaders.some(({ self }) => self.snapshot.zxid > 0)
      ? null
      : `no leader has ${data}`
  },
}
