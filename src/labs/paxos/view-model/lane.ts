import type { LaneStyle, ProcessId, World } from '../../../kit/index.ts'
import { ballotText, NO_BALLOT, roundOf } from '../protocol/ballot.ts'
import { atSlot, type ServerState, type Stable } from '../protocol/state.ts'
import { hueOf } from '../protocol/value.ts'
import type { Paxos } from '../types.ts'
import { serverState, syncedBy } from './servers.ts'

/** A leader's lane is bold and a proposer's dashed. The colour is the server's value, or in a log its round. */
export function lane(world: World<Paxos>, process: ProcessId): LaneStyle {
  const state = serverState(world, process)
  if (state === null) return { weight: 'thin', hue: null, label: '' }
  const synced = syncedBy(world, process)
  const promised = synced?.promised ?? NO_BALLOT
  const hue = state.kind === 'value' ? valueHue(state, synced) : roundOf(state.promised)
  if (state.kind === 'log' && state.role === 'leader')
    return { weight: 'bold', hue, label: `leads in ballot ${ballotText(state.promised)}` }
  if (state.attempt !== null)
    return { weight: 'dashed', hue, label: `proposes in ballot ${ballotText(state.attempt.ballot)}` }
  return { weight: 'thin', hue, label: `has promised ballot ${ballotText(promised)}` }
}

function valueHue({ attempt, chosen }: ServerState, synced: Stable | null): number | null {
  const value = attempt?.open.get(1)?.value ?? atSlot(chosen, 1) ?? synced?.votes.at(0)?.value
  return value === undefined ? null : hueOf(value.id)
}
