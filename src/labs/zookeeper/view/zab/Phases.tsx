import { m } from 'framer-motion'
import { capitalize } from '../../../../kit/text.ts'
import type { Point } from '../../../../ui/stage/geometry.ts'
import type { Phase, ServerView } from '../../view-model/view-types.ts'

const PHASES: readonly Phase[] = ['election', 'discovery', 'synchronization', 'broadcast']
const MEANINGS: Readonly<Record<Phase, string>> = {
  election: 'The servers vote for the one with the newest log.',
  discovery: 'The winner agrees on a new epoch with a majority.',
  synchronization: 'The followers copy the leader’s log.',
  broadcast: 'The leader proposes each write, and commits it once a majority has it.',
}

interface PhasesProps extends Point {
  servers: readonly ServerView[]
  width: number
  isRoomy: boolean
}

/** Zab's four phases as steps on a line, filled up to the one that the newest leader is in. */
export function Phases({ servers, x, y, width, isRoomy }: PhasesProps) {
  const leaders = servers.filter(({ role }) => role === 'leader').toSorted((a, b) => b.epoch - a.epoch)
  const current = leaders[0]?.phase ?? 'election'
  const now = PHASES.indexOf(current)
  const step = width / PHASES.length
  const r = isRoomy ? 11 : 7
  return (
    <g role="img" aria-label={`Phase: ${current}`} transform={`translate(${x + step / 2} ${y})`}>
      <path d={`M0 0H${3 * step}`} stroke="var(--line)" strokeWidth={3} />
      <path d={`M0 0H${now * step}`} stroke="var(--dim)" strokeWidth={3} />
      {PHASES.map((phase, i) => (
        <g key={phase} transform={`translate(${step * i} 0)`}>
          <circle
            r={r * 0.62}
            fill={i <= now ? 'var(--dim)' : 'var(--panel)'}
            stroke={i <= now ? 'var(--dim)' : 'var(--line-strong)'}
            strokeWidth={2}
          />
          <text
            className={i === now ? 'mid zk-strong' : 'mid note'}
            y={isRoomy ? 36 : 24}
            style={{ fontSize: step > 140 ? 17 : 14 }}
          >
            {phase === 'synchronization' && step < 115 ? 'Sync' : capitalize(phase)}
          </text>
        </g>
      ))}
      <m.g initial={false} animate={{ x: now * step }}>
        <circle r={r} fill="var(--panel)" stroke="var(--ink)" strokeWidth={2.5} />
        <circle r={r * 0.55} fill="var(--ink)" />
      </m.g>
      {isRoomy && (
        <text className="note mid" x={1.5 * step} y={68} style={{ fontSize: 16 }}>
          {MEANINGS[current]}
        </text>
      )}
    </g>
  )
}
