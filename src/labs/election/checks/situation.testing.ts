import { runningServers, seconds, type World } from '../../../kit/index.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import { isLock } from '../protocol/config.ts'
import type { Election } from '../types.ts'
import { electionOf, leaderOf, leadersIn, lockOf, serversThatAre } from '../view-model/states.ts'

function ofLock(state: string, text: string, world: World<Election>): string | false {
  const [, inside] = /(n\d+) is inside/.exec(text) ?? []
  if (inside !== undefined && lockOf(world, inside).phase !== 'inside') return `${inside} is not inside`
  if (text.includes('forever') && world.flights().length > 0) return 'a message is under way'
  return state === 'calm' && serversThatAre(world, 'waiting').length > 0 && 'somebody waits'
}

function ofLeaders(state: string, text: string, world: World<Election>): string | false {
  const leaders = leadersIn(world)
  const [, leader] = /^(n\d+) leads[.,]/.exec(text) ?? []
  if (leader !== undefined && leaders.join() !== leader) return `the leaders are ${leaders.join()}`
  if (state !== 'calm') return false
  if (runningServers(world).some((id) => electionOf(world, id) !== null)) return 'an election is open'
  const isAgreed = runningServers(world).every((id) => leaderOf(world, id) === leaders[0])
  return world.config.algorithm === 'bully' && !isAgreed && 'not all follow one leader'
}

export const check: SituationCheck<Election> = {
  patience: () => seconds(4),
  contradiction({ state, text, phases = [] }, world) {
    const [, id, status] = /([nm]\d+)(?:, which)? is (down|paused)/.exec(text) ?? []
    if (id !== undefined && world.status(id) !== status) return `${id} is not ${status}`
    if (runningServers(world).length === 0) return state === 'stuck' ? null : 'nobody runs'
    const words = [text, ...phases.map((phase) => phase.text)].join(' ')
    return (isLock(world.config.algorithm) ? ofLock : ofLeaders)(state, words, world) || null
  },
}
