import { Pill, type Sign, straight } from '../../../ui/index.ts'
import { shapeOf } from './colours.ts'
import type { CallArrow } from './stage/call-arrows.ts'
import { CallShape } from './stage/Calls.tsx'
import { type Face, Glyph, LETTER, Seat } from './stage/Seat.tsx'
import { Outbox, Pile } from './state/Mail.tsx'

const PLAIN: Face = { r: 20, name: '', status: 'up', isWorried: false, heard: null, colour: '--gossip-named' }

const call = (kind: CallArrow['kind']) => (
  <g className="gossip-calls" color="var(--gossip-amber)">
    <CallShape route={straight({ x: -22, y: 0 }, { x: 22, y: 0 })} kind={kind} girth={5} />
  </g>
)

const knower = (left: number) => (
  <g transform="translate(-7 0)">
    <Outbox left={left} of={8} r={17} colour="--gossip-amber" />
    <Seat {...PLAIN} r={17} heard="newest" colour="--gossip-amber" isTelling={left > 0} />
  </g>
)

export const legend: readonly Sign[] = [
  { sign: <Seat {...PLAIN} />, says: 'A server. Point at it to see who told it.' },
  { sign: knower(6), says: 'It knows the news, and has an envelope for each copy that it will still send.' },
  { sign: knower(0), says: 'It knows the news, but has stopped passing it on.' },
  {
    sign: <Pile x={0} y={-6} r={26} colours={['--gossip-ping', '--gossip-ping', '--gossip-ping', '--gossip-amber']} />,
    says: 'Messages that wait unread at a paused or stalled server.',
  },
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
  { sign: <Seat {...PLAIN} isWorried />, says: 'A suspect. It is declared dead when its bar is full.' },
  { sign: <Seat {...PLAIN} status="down" />, says: 'A server that has really crashed.' },
  {
    sign: <Pill text="ping" color="var(--blue)" />,
    says: 'A ping. One that gets no ack stays drawn as a dashed arrow. A cross marks a cut, message loss or a crash.',
  },
]
