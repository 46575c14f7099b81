import { type ProcessId, seconds, type Situation, stateOfKind, type World } from '../../../kit/index.ts'
import { canTalk, type SituationCheck } from '../../../kit/testing/situation-check.ts'
import { verdict } from '../protocol/monitoring.ts'
import { quorumOf } from '../protocol/pbft/quorum.ts'
import type { Generals } from '../types.ts'
import { serverState } from '../view-model/server-state.ts'
import { decisions } from './decisions.ts'
import { divergenceOf } from './divergence.ts'
import { isTraitor } from './guarantee.ts'

type Judge = (situation: Situation, world: World<Generals>) => string | null

const replicas: Judge = ({ state, text }, world) => {
  if (state === 'broken') return world.ids('server').filter((id) => isTraitor(world, id)).length > 1 ? null : 'few lie'
  if (divergenceOf(world) !== null) return 'two loyal replicas differ'
  const all = world.ids('server')
  const quorum = quorumOf(all.length, world.config)
  const quorate = all.filter((id) => all.filter((other) => canTalk(world, id, other)).length >= quorum)
  if (quorate.length < quorum) return state === 'stuck' ? null : 'there is no quorum'
  const waiting = world.ids('client').filter((id) => world.timers(id).length > 0)
  const isStranded = waiting.some((id) => quorate.some((one) => !canTalk(world, id, one)))
  if (state === 'stuck' && !isStranded) return 'a quorum can talk, and every waiting client can reach it'
  return state === 'calm' && waiting.length > 0 ? `${waiting[0]} waits, not “${text}”` : null
}

const monitors: Judge = ({ state, text, tone }, world) => {
  const believes = (monitor: ProcessId, id: ProcessId) => {
    const self = serverState(world, monitor)
    return self?.kind === 'monitor' ? verdict(self, id, world.config.exchange) : null
  }
  const [, monitor, id = '', claim] = /(m\d) says? that (s\d) is (\w+)/.exec(text) ?? []
  if (monitor !== undefined && believes(monitor, id) !== claim) return `${monitor} does not say that`
  const up = world.ids('server').filter((one) => world.status(one) === 'up')
  const isMisjudged = up.some((one) => one.startsWith('s') && up.some((other) => believes(other, one) === 'down'))
  if (tone === 'good' && isMisjudged) return 'a running server is believed down'
  return state === 'stuck' && up.length === world.ids('server').length && world.cuts().length === 0 ? 'no fault' : null
}

const council: Judge = ({ state, text, tone }, world) => {
  const decided = decisions(world)
  if (decided === null) return state === 'calm' || state === 'broken' ? 'a lieutenant has not decided' : null
  if (tone === 'good' && new Set(decided.map(({ value }) => value)).size !== 1) return 'they do not agree'
  const claims = [...text.matchAll(/(L\d+) (attack|retreat)s?\b/g)]
  return claims.every(([, id, value]) => decided.some((one) => one.id === id && one.value === value)) ? null : 'not so'
}

const armies: Judge = ({ text }, world) => {
  const attackers = ['A1', 'A2'].filter((id) => stateOfKind(world, id, 'army')?.decided === 'attack')
  const claimed = ['nobody attacks', 'attacks alone', 'Both armies attack'].findIndex((words) => text.includes(words))
  return claimed < 0 || claimed === attackers.length ? null : `${attackers.length} armies attack`
}

export const check: SituationCheck<Generals> = {
  // A client gives each of its queued requests 9 s.
  patience: (topic) => seconds(topic === 'pbft' ? 64 : 4),
  contradiction(situation, world) {
    const [, id, status] = /\b([rmsL]\d+) is (down|paused)[.,]/.exec(situation.text.replace(/.* that /, '')) ?? []
    if (id !== undefined && !situation.text.includes('say') && world.status(id) !== status)
      return `${id} is not ${status}`
    const judges = { replicas, monitors, oral: council, signed: council, messengers: armies }
    return judges[world.config.problem](situation, world)
  },
}
