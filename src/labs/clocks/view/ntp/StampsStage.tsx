import { capitalize, type Micros, SECOND } from '../../../../kit/index.ts'
import {
  Card,
  DiagramStage,
  inset,
  Label,
  type LabProps,
  Machine,
  Outdoors,
  Person,
  type Room,
  TimeLanes,
  type TimeSpan,
  useShows,
} from '../../../../ui/index.ts'
import type { ClocksView, ExchangeView } from '../../view-model/view-types.ts'
import { Board } from '../figures/Board.tsx'
import { millis } from '../../view-model/times.ts'
import { chosenFriend } from '../FriendChoice.tsx'
import { FRIEND, SERVER } from './trips.ts'

const DELAY = { 'data-stage-part': 'delay' }
const OFFSET = { 'data-stage-part': 'offset' }

/** Two lines of time over a board with two sums: side by side, or one above the other on a narrow stage. */
function layoutOf({ width, height, narrow }: Room) {
  const all = Math.min(width - 24, 1140)
  const edge = (width - all) / 2
  const size = narrow ? 15 : Math.min(22, Math.floor(all / 42))
  const tall = narrow ? 104 : 76
  const board = { x: edge, y: height - tall - 8, width: all, height: tall }
  const sum = (share: number) =>
    narrow
      ? { x: all / 2, y: 4 + (tall - 8) * share, width: all - 16 }
      : { x: all * share, y: tall / 2, width: all * 0.48 }
  return { size, board, sum, card: { ...board, y: 6, height: board.y - 20 } }
}

const least = (narrow: boolean) => ({ width: narrow ? 320 : 700, height: 280 })

interface PartProps {
  layout: ReturnType<typeof layoutOf>
  unit: string
  number(t: Micros): string
}

/** NTP's four timestamps of the latest exchange, and the round trip and the offset that the friend got from them. */
export function StampsStage(props: LabProps<ClocksView>) {
  const friend = chosenFriend(props)
  const { isSlow } = props.view.dial
  const unit = isSlow ? 's' : 'ms'
  const number = (t: Micros) => (isSlow ? `${Math.round((10 * t) / SECOND) / 10}`.replace('-', '−') : millis(t))
  const done = friend.asking.length === 0 ? friend.exchanges[0] : undefined
  const { trueAt = [], shown = [] } = friend.asking[0] ?? done ?? {}
  return (
    <DiagramStage of={props} label="The four timestamps of an exchange" className="clocks-stage" least={least}>
      {(room) => {
        const layout = layoutOf(room)
        return (
          <>
            <Outdoors {...room} horizon={layout.board.y - 8} hills={0} sky="evening" ground="sand" />
            <Card {...layout.card} rx={14} />
            <Trip {...{ layout, unit, number, done, trueAt, shown }} who={friend.id} now={props.at} />
            {done && <Sums {...{ layout, done, number, unit }} />}
          </>
        )
      }}
    </DiagramStage>
  )
}

interface TripProps extends PartProps, Pick<ExchangeView, 'trueAt' | 'shown'> {
  done: ExchangeView | undefined
  who: string
  now: Micros
}

function waitOf(from: Micros, to: Micros, color: string, text: string): TimeSpan {
  return { from, to, color, look: 'soft', text, spills: true, data: DELAY }
}

function arrowOf(from: 'friend' | 'server', sentAt: Micros, arrivesAt: Micros, color: string, text: string) {
  return { from, to: from === 'friend' ? 'server' : 'friend', sentAt, arrivesAt, color, text }
}

/** The four stamps, the two waits that the round trip comes from, and the server's time when its answer arrives. */
function Trip({ layout, unit, number, done, trueAt, shown, who, now }: TripProps) {
  const hasDelay = useShows('delay') && done !== undefined
  const offset = useShows('offset') && done?.sample
  const [first = 0, asked = 0, answered = 0, last = 2 * now - first + 1] = trueAt
  const [t0 = 0, t1 = 0, t2 = 0, t3 = 0] = shown
  const stamps = (color: string, ...which: number[]) =>
    which.map((i) => i < trueAt.length && { at: trueAt[i] ?? 0, color, text: `t${i} = ${number(shown[i] ?? 0)}` })
  const sum = offset ? number(t3 + offset.offset) : ''
  const terms = offset ? `${number(t2)} + ${number(offset.delay / 2)}` : ''
  const margin = (last - first) / 14
  return (
    <TimeLanes
      box={inset(layout.card, 12, 4)}
      size={layout.size - 2}
      headings={[{ text: `Each clock’s time, in ${unit}` }]}
      domain={[first - margin, last + margin]}
      ticks={null}
      lanes={[
        {
          id: 'server',
          figure: (size) => <Machine size={size} color={SERVER} text="NTP" face="happy" status="up" />,
          spans: [hasDelay && waitOf(asked, answered, SERVER, `held ${number(t2 - t1)} ${unit}`)],
          marks: [
            ...stamps(SERVER, 1, 2),
            offset && { at: last, color: SERVER, data: OFFSET, text: [`${terms} = ${sum}`, sum] },
          ],
        },
        {
          id: 'friend',
          figure: (size) => <Person x={0} y={size * 0.6} size={size * 1.3} hue={1} who={who} facing="right" />,
          spans: [hasDelay && waitOf(first, last, FRIEND, `${capitalize(who)} waited ${number(t3 - t0)} ${unit}`)],
          marks: stamps(FRIEND, 0, 3),
        },
      ]}
      arrows={[
        offset && arrowOf('friend', last, last, 'var(--ink)', `${number(offset.offset)} ${unit}`),
        trueAt.length > 1 && arrowOf('friend', first, asked, FRIEND, 'What time?'),
        trueAt.length > 3 && arrowOf('server', answered, last, SERVER, `${number(t1)} and ${number(t2)}`),
      ]}
    />
  )
}

function Sums({ layout, done, number, unit }: PartProps & { done: ExchangeView }) {
  const [t0 = 0, t1 = 0, t2 = 0, t3 = 0] = done.shown
  const delay = `${number(t3 - t0)} − ${number(t2 - t1)} = ${number(done.sample.delay)}`
  const offset = `(${number(t1 - t0)} ${t2 < t3 ? '−' : '+'} ${number(Math.abs(t2 - t3))}) / 2 = ${number(done.sample.offset)}`
  const look = { size: layout.size, lines: 2, weight: 650 }
  const trip = `round trip = (t3 − t0) − (t2 − t1)\n= ${delay} ${unit}`
  const correction = `offset = ((t1 − t0) + (t2 − t3)) / 2\n= ${offset} ${unit}`
  return (
    <Board box={layout.board} legs={0}>
      <Label text={useShows('delay') ? trip : 'time on the network = ?'} {...layout.sum(0.25)} {...look} />
      <Label text={useShows('offset') ? correction : 'correction = ?'} {...layout.sum(0.75)} {...look} />
    </Board>
  )
}
