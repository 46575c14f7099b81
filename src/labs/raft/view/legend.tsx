import { hueColor, Machine, Person, Pill, type Sign } from '../../../ui/index.ts'
import { HEART } from './stage/icons.ts'
import { NamedTally } from './stage/NamedTally.tsx'
import { Case } from './stage/Stopwatch.tsx'
import { VersionBadge } from './upgrade/VersionMarks.tsx'

const color = hueColor(1)

export const legend: readonly Sign[] = [
  {
    sign: (
      <g transform="translate(0 7)">
        <Machine size={42} text="n1" color={color} face="happy" status="up" crowned filled />
      </g>
    ),
    says: 'The leader. Colour stands for the term, on servers, messages and log entries.',
  },
  {
    sign: (
      <g className="raft-stopwatch" style={{ color }}>
        <Case r={18} />
        <circle
          className="arc"
          r={7}
          strokeDasharray="33 44"
          transform="rotate(-90)"
          stroke={color}
          style={{ strokeWidth: 14 }}
        />
      </g>
    ),
    says: 'An election timer, which every heartbeat resets. When it runs out, its server calls an election.',
  },
  {
    sign: <NamedTally votes={{ granted: ['n2'], coming: ['n3'], needed: 2 }} y={0} width={60} color={color} />,
    says: 'A slot for each vote that a candidate needs: filled once it has arrived, outlined on its way.',
  },
  {
    sign: <Machine size={42} text="n3" color={color} face="calm" status="down" />,
    says: 'A crashed server. Its log stays on its disk.',
  },
  {
    sign: <Pill text="x = 5" color={color} />,
    says: 'AppendEntries with an entry. The line “term 2” in a log is the no-op with which the leader of term 2 begins.',
  },
  { sign: <Pill text="yes" color={color} hollow />, says: 'A reply: a vote, or “stored” for an entry.' },
  { sign: <path d={HEART} fill={color} />, says: 'A heartbeat. Its reply is a tick.' },
  {
    sign: <Person y={24} size={48} who="Ada" />,
    says: 'A client, with its request or its answer: green if right, amber if it got none, red if wrong.',
  },
  {
    sign: <VersionBadge number={2} />,
    says: 'In a rolling upgrade: the version of the message schema that a server runs.',
  },
]
