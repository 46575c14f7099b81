import type { Sign } from '../../../ui/lab-view.ts'
import { Pill } from '../../../ui/stage/scene/shapes.tsx'
import { Figure } from './stage/Legislator.tsx'
import type { Token } from './stage/value/rounds.ts'
import { TokenMark } from './stage/value/Stairs.tsx'

const BLUE = { text: 'blue', hue: 1 }

const token = (kind: Token['kind']) => (
  <g className="paxos">
    <TokenMark token={{ kind, tooltip: kind }} value={BLUE} width={60} height={32} fontSize={14} />
  </g>
)

export const legend: readonly Sign[] = [
  {
    sign: (
      <g className="paxos" transform="translate(-8 0)">
        <Figure id="n1" status="up" size={48} flag={BLUE} />
      </g>
    ),
    says: 'A server. As a proposer it holds a flag with its value, and as the leader of a log it wears a crown.',
  },
  { sign: token('promised'), says: 'A promise: the server will vote in no older round.' },
  { sign: token('voted'), says: 'A vote, kept on disk. A ribbon ties together the votes that choose a value.' },
  { sign: token('shut'), says: 'The server has promised a newer round, so it can never vote in this one.' },
  {
    sign: <Pill text="Vote?" color="var(--blue)" />,
    says: 'A message. “Promise?” is Prepare, and “Vote?” is Accept. Click one to drop or delay it.',
  },
]
