import type { Event } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'

/** What a periodic timer is for. A tick may find nothing to do. */
const CHORES: Readonly<Record<string, string>> = {
  probe: 'ping another server, to check that it is alive',
  gossip: 'pass on any news that it has',
  rumour: 'gossip with a random server',
  heartbeat: 'send its heartbeat',
  pushPull: 'check whether to compare notes with another server',
  reconnect: 'check for lost servers to call again',
}

/** Plain words for periodic timers, and for pings and acks that carry no news. */
export function routineText(event: Event<Gossip>): string | null {
  if (event.type === 'expired') {
    const chore = CHORES[event.timer]
    return chore === undefined || event.awaits !== null ? null : `It was ${event.process}’s regular time to ${chore}`
  }
  if (event.type !== 'delivered') return null
  const { process, from, message } = event
  if ((message.type !== 'Ping' && message.type !== 'Ack') || message.updates.length > 0) return null
  return `${process} got ${message.type === 'Ping' ? 'an “are you alive?” ping' : 'the answer to its ping (an ack)'} from ${from}`
}
