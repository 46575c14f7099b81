import { AnimatePresence, m } from 'framer-motion'
import { memo } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { ProcessId } from '../../../../kernel/types.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { TimerArc } from '../../../../ui/stage/arc.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Crown, Disc } from '../../../../ui/stage/scene/shapes.tsx'
import type { ServerView } from '../../view-model/view-types.ts'
import { campaigns, conditionOf } from '../describe.ts'
import { crownHeight, type RaftPlan } from './plan.ts'

/** Primitive props only, so that an unchanged mark skips rendering. */
interface RaftMarkProps extends Pick<ServerView, 'id' | 'role' | 'status' | 'stale' | 'term'> {
  r: number
  /** The accessible name. */
  label: string
  /** The role or status written beside the mark; may be empty. */
  word: string
  above: boolean
  /** Whether it is the leader of the highest term. */
  leads: boolean
  votes: string
  /** Whether it is a learner or not a member. */
  voteless: boolean
  /** The longest election timeout. */
  timeout: Micros
}

export function markOf(server: ServerView, { r, crowded }: RaftPlan) {
  const { id, role, status, stale, term } = server
  const condition = conditionOf(server)
  const word = WORDS[condition] ?? (crowded && condition === 'follower' ? '' : condition)
  const voteless = condition === 'learner' || condition === 'not a member'
  return { id, role, status, stale, term, r, word, votes: votesOf(server), voteless }
}

const WORDS: Readonly<Record<string, string>> = {
  down: 'crashed',
  'leader (stale)': 'old leader',
  'not a member': 'non-member',
}

/** A server. A leader is filled and crowned; the ring around any other is its election timer. */
export const RaftMark = memo(function RaftMark(props: RaftMarkProps) {
  const { id, r, label, word, above, leads, role, status, stale, term, votes, voteless, timeout } = props
  const color = hueColor(term)
  const isLeader = role === 'leader'
  const hat = isLeader || votes !== '' ? crownHeight(r) + 8 : r * 0.15 + 11
  const data = {
    'data-role': role ?? 'none',
    'data-term': term,
    'data-leader': leads || undefined,
    'data-stale': stale || undefined,
  }
  return (
    <Server id={id} label={label} status={status} data={data}>
      <g className="raft-mark" data-voteless={voteless || undefined} data-small={r < 40 || undefined}>
        <AnimatePresence initial={false}>
          {isLeader && (
            <m.g key={term}>
              <circle className="raft-ripple" r={r} fill={color} />
              <m.g
                initial={{ y: -26, opacity: 0 }}
                animate={{ y: 0, opacity: 1 }}
                exit={{ y: 10, rotate: 35, opacity: 0 }}
              >
                <Crown y={-r - 5} size={r / 48} color={color} />
              </m.g>
            </m.g>
          )}
        </AnimatePresence>
        {!isLeader && status !== 'down' && (
          <TimerArc radius={r + 3 + r * 0.1} process={id} timer="election" full={timeout} color={color} />
        )}
        <Disc r={r} name={id} sub={`term ${term}`} color={color} filled={isLeader} status={status} />
        {votes !== '' && (
          <Votes votes={votes} y={-r - crownHeight(r) * 0.5 - 6} size={r < 40 ? 4.5 : 7} color={color} />
        )}
        <text
          className="raft-role mid"
          data-strong={isLeader || votes !== '' || undefined}
          y={above ? -r - hat : r + r * 0.15 + 22}
        >
          {word}
        </text>
      </g>
    </Server>
  )
})

/** A dot for each voter: filled if it has granted its vote, crossed if it has refused, and empty until it answers. */
export function Votes({ votes, y, size, color }: { votes: string; y: number; size: number; color: string }) {
  const arm = size * 0.45
  return (
    <g className="raft-votes" style={{ color }}>
      {votes.split('').map((vote, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- the position is the voter
        <g key={i} data-vote={vote} transform={`translate(${(i - (votes.length - 1) / 2) * size * 2.7} ${y})`}>
          <circle r={size} />
          {vote === 'r' && <path d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />}
        </g>
      ))}
    </g>
  )
}

/** A letter for each voter: `g` granted, then `p` pending, then `r` refused. Empty for all but candidates. */
function votesOf(candidate: ServerView): string {
  if (!campaigns(candidate) || candidate.configuration === null) return ''
  const { voters, outgoing } = candidate.configuration
  const letter = (id: ProcessId) =>
    candidate.votesGranted.includes(id) ? 'g' : candidate.votesRefused.includes(id) ? 'r' : 'p'
  return [...new Set([...voters, ...outgoing])].map(letter).toSorted().join('')
}
