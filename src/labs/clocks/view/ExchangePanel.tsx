import { capitalize, formatDuration } from '../../../kit/index.ts'
import { Facts, type LabProps, PanelDrawing, Section, TimeLanes } from '../../../ui/index.ts'
import { useState } from 'react'
import { aheadText } from '../narration/labels.ts'
import type { Sample } from '../protocol/ntp/time-keeping.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { chosenFriend, FriendChoice } from './FriendChoice.tsx'

/** The last exchange with a time server: its four times on two axes, and what follows from them. */
export function ExchangePanel(props: LabProps<ClocksView>) {
  const friend = chosenFriend(props)
  const [server, setServer] = useState('')
  const exchange = friend.exchanges.find((one) => one.server === server) ?? friend.exchanges[0]
  return (
    <>
      <FriendChoice {...props} />
      <Section title="Asking a time server">
        {exchange === undefined ? (
          <p className="dim">{capitalize(friend.id)} has no reply from a time server yet.</p>
        ) : (
          <>
            <div className="clocks-choices" role="group" aria-label="Time server">
              {friend.exchanges.map((one) => (
                <button
                  key={one.server}
                  type="button"
                  className="button small"
                  aria-pressed={one === exchange}
                  onClick={() => setServer(one.server)}
                >
                  {one.server}
                </button>
              ))}
            </div>
            <Exchange friend={capitalize(friend.id)} server={exchange.server} sample={exchange.sample} />
          </>
        )}
      </Section>
    </>
  )
}

/** The friend's axis and the server's, shifted by the offset that was measured, so that a message goes forward on both. */
function Exchange({ friend, server, sample }: { friend: string; server: string; sample: Sample }) {
  const { t0, t1, t2, t3, offset, delay } = sample
  // Timestamps wrap around in 2036, so positions come from durations. The offset assumes equal delays.
  const held = Math.max(0, t2 - t1)
  const up = delay / 2
  const down = delay / 2 + held
  const back = delay + held
  const second = (t: number): string => ((t / 1_000_000) % 100).toFixed(3).padStart(6, '0')
  const mark = (name: string, at: number, t: number) => ({ at, text: `${name} ${second(t)}` })
  const lanes = [
    { id: 'friend', name: friend, marks: [mark('t0', 0, t0), mark('t3', back, t3)] },
    { id: 'server', name: server, marks: [mark('t1', up, t1), mark('t2', down, t2)] },
  ]
  const arrows = [
    { from: 'friend', to: 'server', sentAt: 0, arrivesAt: up, color: 'var(--accent)' },
    { from: 'server', to: 'friend', sentAt: down, arrivesAt: back, color: 'var(--accent)' },
  ]
  const lengths = Object.entries({ 'δ round trip': delay, 'θ offset': Math.abs(offset) }).map(([name, to]) => ({
    id: name,
    name,
    spans: [{ from: 0, to }],
  }))
  return (
    <>
      <PanelDrawing height={250}>
        {(width) => (
          <>
            <TimeLanes
              box={{ x: 0, y: 0, width: width - 6, height: 160 }}
              label={`t0 to t3 between ${friend} and ${server}`}
              domain={[0, back]}
              ticks={null}
              {...{ lanes, arrows }}
            />
            <TimeLanes
              box={{ x: 0, y: 168, width, height: 72 }}
              label="The round trip beside the offset"
              domain={[0, Math.max(delay, Math.abs(offset))]}
              lanes={lengths}
            />
          </>
        )}
      </PanelDrawing>
      <Facts
        facts={[
          ['Offset', `((t1 − t0) + (t2 − t3)) / 2 = ${signed(offset)}: ${friend} was ${aheadText(-offset)}`],
          ['Round trip', `(t3 − t0) − (t2 − t1) = ${formatDuration(delay)}`],
          ['Error', `at most half of the round trip, ${formatDuration(delay / 2)}`],
          ['Stratum', '1: the server reads a GPS receiver (stratum 0); each further hop adds 1, up to 15'],
          ['On the wire', 'UDP port 123; each time is 64 bits: 32 of seconds since 1900, 32 of fraction'],
        ]}
      />
      <p className="dim clocks-small">
        Times show the last two digits of the NTP seconds. The client cannot see whether the request took longer than
        the reply.
      </p>
    </>
  )
}

const signed = (t: number): string => `${t < 0 ? '−' : ''}${formatDuration(Math.abs(t))}`
