import { defineReasons, grounds } from '../../../../kit/index.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Gossip } from '../../types.ts'
import { mistakes, notes, rules } from './decisions.ts'
import { standing, target } from './standing.ts'

/** The theme's violet, as on the stage. */
const SERVERS = 7

const WORDS: Record<Gossip['message']['type'], string> = {
  Ping: 'ping',
  Ack: 'ack',
  IndirectPing: 'ping for me',
  Nack: 'nack',
  StreamPing: 'ping (stream)',
  StreamAck: 'ack (stream)',
  Gossip: 'gossip',
  PushPull: 'member list',
  Rumours: 'rumours',
  Feedback: 'feedback',
  Heartbeat: 'heartbeat',
  Counters: 'counters',
}

export const reasons = defineReasons<Gossip, ServerState>({
  notes,
  rules,
  standing,
  target,
  mistakes,
  broken: ({ nodes }) => [grounds.away(...nodes)],
  arrow: ({ type }) => ({ label: WORDS[type] }),
  hue: SERVERS,
})
