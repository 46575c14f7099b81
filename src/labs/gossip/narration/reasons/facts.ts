import {
  type Claim,
  type Fact,
  type ProcessId,
  type Reasons,
  type Scene,
  type Standing,
  who,
} from '../../../../kit/index.ts'
import type { Row } from '../../protocol/member-list.ts'
import { type Message, standingIn } from '../../protocol/messages.ts'
import type { Standing as Belief } from '../../protocol/roster.ts'
import { valueIn } from '../../protocol/stamps.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Gossip } from '../../types.ts'

export type Declared = Required<Reasons<Gossip, ServerState>>
export type GossipFact = Fact<Gossip, ServerState>
export type GossipClaim = Claim<Gossip, ServerState>
export type GossipStanding = Standing<Gossip, ServerState>
export type GossipScene = Scene<Gossip, ServerState>

const HUES = { news: 3, alive: 1, suspect: 4, dead: 0, left: 5 }
const LONGEST_TEXT = 20

export function quoted(rumour: string): string {
  const text = valueIn(rumour)
  return `“${text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT - 1)}…` : text}”`
}

export const news = (rumour: string): GossipFact => ({
  name: quoted(rumour),
  hue: HUES.news,
  holds: ({ rumours }) => rumours.has(rumour),
  isIn: (message) =>
    message.type === 'Rumours'
      ? message.rumours.includes(rumour)
      : 'updates' in message && message.updates.some((one) => one.type === 'rumour' && one.rumour === rumour),
})

/** What a message says about a member. A member list's “dead” is heard as “suspect”. */
function rowsIn(message: Message, node: ProcessId): Row[] {
  const row = message.type === 'PushPull' ? message.members.get(node) : undefined
  if (row) return [{ ...row, standing: row.standing === 'dead' ? 'suspect' : row.standing }]
  const updates = 'updates' in message ? message.updates : []
  return updates.flatMap((one) =>
    one.type !== 'rumour' && one.node === node ? { ...one, standing: standingIn(one) } : [],
  )
}

/** A belief about a member, in this incarnation. Whoever holds it dead has also passed the suspicion. */
export const belief = (node: ProcessId, standing: Belief, incarnation: number): GossipFact => ({
  name: `“${who(node)} ${standing === 'left' ? 'has left' : `is ${standing}`}”`,
  label: `${who(node)} ${standing}`,
  hue: HUES[standing],
  holds({ members }) {
    const row = members.get(node)
    return (
      row?.incarnation === incarnation &&
      (row.standing === standing || (standing === 'suspect' && row.standing === 'dead'))
    )
  },
  isIn: (message) => rowsIn(message, node).some((row) => row.standing === standing && row.incarnation === incarnation),
  bar({ members }) {
    const row = members.get(node)
    const isPlain =
      row === undefined || (row.standing === 'alive' && (standing !== 'alive' || row.incarnation < incarnation))
    return isPlain ? null : { label: `${who(node)} ${row.standing}`, hue: HUES[row.standing], kind: 'holds' }
  },
})

export const member = (node: ProcessId): GossipFact => ({
  name: `${who(node)}’s address`,
  holds: ({ members }) => members.get(node) !== undefined,
  isIn: (message) => rowsIn(message, node).length > 0,
})

/** A rise of a member's heartbeat counter. */
export const counter = (node: ProcessId, count: number): GossipFact => ({
  name: `${who(node)}’s counter ${count}`,
  label: `${who(node)}: ${count}`,
  holds: ({ counters }) => (counters[node]?.count ?? -1) >= count && counters[node]?.state !== 'removed',
  isIn: (message) => message.type === 'Counters' && message.rows.some((row) => row.node === node && row.count >= count),
})

export const probing = (seq: number): GossipFact => ({ name: `probe ${seq}`, holds: ({ probe }) => probe?.seq === seq })

export const phase = (name: ServerState['phase']): GossipFact => ({ name, holds: (state) => state.phase === name })
