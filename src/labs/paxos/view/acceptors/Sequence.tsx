import { type Micros, ms, toMs } from '../../../../kit/index.ts'
import {
  hueColor,
  type LabProps,
  Machine,
  Server,
  type TimeArrow,
  type TimeSpan,
  TimeStage,
  useShows,
} from '../../../../ui/index.ts'
import { proposalText } from '../../narration/labels.ts'
import { ballotText } from '../../protocol/ballot.ts'
import type { PaxosView, TracedMessage } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import { choiceWords } from './words.ts'

type Props = LabProps<PaxosView>

const SHORTEST = ms(40)
const LONGEST = ms(180)
const WARN = 'var(--warn)'

/** A space-time diagram of three servers, with the messages to and from the middle one. */
export function Sequence(props: Props) {
  const { view, world, at } = props
  const hasTimeout = useShows('timeout', false)
  const namesReplies = useShows('replies')
  const { latency } = world.network
  const middle = view.servers[1]?.id
  const title = `Messages to and from ${middle}`
  const roundTrip = hasTimeout && latency.type === 'constant' && 2 * latency.value
  return (
    <TimeStage
      of={props}
      label={title}
      className="paxos"
      headings={[{ text: title }, choiceWords(view)]}
      domain={[Math.max(0, at - LONGEST), Math.max(SHORTEST, at)]}
      cursor={at}
      mayTurn
      moments={
        roundTrip ? [{ at: roundTrip, text: 'timeout', color: WARN, data: { 'data-stage-part': 'timeout' } }] : []
      }
      lanes={view.servers.slice(0, 3).map(({ id, status, wants }) => ({
        id,
        isDown: status === 'down',
        spans: waitsOf(id, props),
        figure: (size) => (
          <Server id={id} spot={{ x: 0, y: 0, r: size / 2 }} label={describeServer(view, world, id)}>
            <Machine size={size} text={id} color={wants ? hueColor(wants.hue) : 'var(--scene-wood)'} />
          </Server>
        ),
      }))}
      arrows={view.trace.map(
        (one) => (one.from === middle) !== (one.to === middle) && arrowOf(one, props, namesReplies),
      )}
    />
  )
}

/** A bar from each refusal to the proposer's next Prepare. */
function waitsOf(id: string, { view: { trace }, at }: Props): TimeSpan[] {
  return trace.flatMap(({ message, to, endedAt, isLost }) => {
    if (message.type !== 'Reject' || to !== id || endedAt === null || isLost) return []
    const next = trace.find((one) => one.from === to && one.message.type === 'Prepare' && one.sentAt >= endedAt)
    const until = next?.sentAt ?? at
    const text = next ? [`waits ${Math.round(toMs(until - endedAt))} ms`, 'waits'] : 'waits'
    return until - endedAt < ms(4) ? [] : { from: endedAt, to: until, look: 'soft', color: WARN, text, spills: true }
  })
}

const namesOf = (message: TracedMessage['message'], ballot: string, at: Micros): string[] => [
  ...(message.type === 'Accept' && at < 2 * SHORTEST ? [`Accept ${proposalText(message)}`] : []),
  `${message.type} ${ballot}`.trim(),
]

function arrowOf(traced: TracedMessage, { view, world, at }: Props, namesReplies: boolean): TimeArrow | null {
  const { message, from, to, sentAt, endedAt, isLost } = traced
  const arrivesAt =
    endedAt ?? world.flights.find((one) => one.from === from && one.to === to && one.sentAt === sentAt)?.arrivesAt
  if (arrivesAt === undefined) return null
  const ballot = 'ballot' in message ? ballotText(message.ballot) : ''
  const hue = view.ballots.find((one) => one.ballot === ballot)?.wanted?.hue ?? view.chosen?.hue ?? null
  const isNamed = namesReplies || ['Prepare', 'Accept', 'Chosen'].includes(message.type)
  return {
    from,
    to,
    sentAt,
    arrivesAt,
    fate: isLost ? 'lost' : undefined,
    color: message.type === 'Reject' ? 'var(--bad)' : isLost ? 'var(--dim)' : hueColor(hue),
    text: isNamed ? namesOf(message, ballot, at) : undefined,
  }
}
