import { Pill, type Sign, straight } from '../../../ui/index.ts'
import { shapeOf } from './colours.ts'
import type { CallArrow } from './stage/call-arrows.ts'
import { CallShape } from './stage/Calls.tsx'
import { type Face, Glyph, LETTER, Seat } from './stage/Seat.tsx'

const PLAIN: Face = { r: 20, name: '', status: 'up', isDoubted: false, heard: null, colour: '--gossip-named' }

const call = (kind: CallArrow['kind']) => (
  <g className="gossip-calls" color="var(--gossip-amber)">
    <CallShape route={straight({ x: -22, y: 0 }, { x: 22, y: 0 })} kind={kind} girth={5} />
  </g>
)

export const legend: readonly Sign[] = [
  { sign: <Seat {...PLAIN} />, says: 'A server. Point at it to see who told it.' },
  { sign: <Seat {...PLAIN} heard="newest" colour="--gossip-amber" />, says: 'It knows the newest news.' },
  { sign: <Seat {...PLAIN} heard="newcomer" colour="--green" />, says: 'It knows of the server that was just added.' },
  {
    sign: <Glyph shape={shapeOf({ hue: 0 })} colour="--gossip-amber" r={12} />,
    says: 'One of more than 20 servers. Its colour and shape stand for its news; a dot has none.',
  },
  {
    sign: <circle r={5} fill="none" stroke="var(--blue)" strokeWidth={2} />,
    says: 'A pull: a server asks another for news.',
  },
  { sign: call('useful'), says: 'A call that has just brought the news.' },
  { sign: call('repeated'), says: 'A wasted call: its server already knew.' },
  {
    sign: <path d={LETTER} fill="var(--gossip-unlit)" />,
    says: 'A call on its way that brings nothing new.',
  },
  { sign: call('lost'), says: 'A call that was lost, was stopped by a cut, or found its server crashed.' },
  { sign: call('anti-entropy'), says: 'Anti-entropy: two servers compared all that they know.' },
  {
    sign: <Seat {...PLAIN} heard="other" colour="--orange" />,
    says: 'It believes the latest news about another server.',
  },
  { sign: <Seat {...PLAIN} isDoubted />, says: 'A suspect. It is declared dead when its ring runs out.' },
  { sign: <Seat {...PLAIN} status="down" />, says: 'A server that has really crashed.' },
  {
    sign: <Pill text="ping" color="var(--blue)" />,
    says: 'A ping. One that gets no ack stays drawn as a dashed arrow with a cross.',
  },
]
