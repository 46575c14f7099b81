import { Machine, Pill, type Sign } from '../../../ui/index.ts'
import { Barrier, Scroll, Vase } from './stage/Tokens.tsx'

const token = (Token: typeof Vase, text: string, isOutline = false) => (
  <g className="paxos" transform="translate(0 24)">
    <Token width={56} height={48} hue={1} text={text} isOutline={isOutline} />
  </g>
)

export const legend: readonly Sign[] = [
  {
    sign: <Machine size={44} color="var(--blue)" text="n1" status="up" />,
    says: 'A server. As a proposer it has a flag with its value, and as the leader of a log it wears a crown.',
  },
  { sign: token(Scroll, ''), says: 'A promise: the server will vote in no older ballot.' },
  { sign: token(Vase, 'blue'), says: 'A vote, kept on disk. Laurel ties together a quorum of votes or promises.' },
  { sign: token(Barrier, ''), says: 'The server has promised a newer ballot, so it can never vote in this one.' },
  { sign: token(Vase, '?', true), says: 'The proposer is still waiting for this vote.' },
  {
    sign: <Pill text="Vote?" color="var(--blue)" />,
    says: 'A message. “Promise ballot 1?” is Prepare, and “Vote?” is Accept. A heart is a heartbeat. Click one to drop or delay it.',
  },
]
