import { type Command, type World, who } from '../../../kit/index.ts'
import { mayCampaign } from '../protocol/membership/configuration.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

/** A server that may not campaign only restarts its election timer. */
export function whyFutile(command: Command<Raft>, world: World<Raft>): string | null {
  if (command.type !== 'act' && command.type !== 'fire') return null
  const { process: id } = command
  const isCampaign = command.type === 'act' ? command.action.type === 'campaign' : command.timer === 'election'
  const state = isCampaign && world.has(id) ? serverState(world, id) : null
  return state === null || mayCampaign(state, id) ? null : `${who(id)} is no voter`
}
