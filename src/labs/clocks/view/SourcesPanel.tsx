import { capitalize } from '../../../kit/text.ts'
import { formatDuration, type Micros } from '../../../base/units.ts'
import { Facts } from '../../../ui/Facts.tsx'
import type { LabProps } from '../../../ui/lab-view.ts'
import { aheadText, roughly } from '../narration/labels.ts'
import type { Estimate } from '../protocol/ntp/time-keeping.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { chosenFriend, FriendChoice } from './FriendChoice.tsx'

/** Each time server's interval, their intersection, and the outvoted servers. */
export function SourcesPanel(props: LabProps<ClocksView>) {
  const friend = chosenFriend(props)
  const { estimate, id, ahead, error } = friend
  return (
    <>
      <FriendChoice {...props} />
      <section className="section">
        <h3 className="section-title">What the time servers say</h3>
        {estimate === null ? (
          <p className="dim">{capitalize(id)} has no reply from a time server yet.</p>
        ) : (
          <Intervals estimate={estimate} />
        )}
        {estimate !== null && <p className="clocks-small">{conclusion(id, estimate)}</p>}
        <Facts
          facts={[
            ['Watch', aheadText(ahead)],
            ['Uncertainty', error === null ? 'none while it is down' : `±${formatDuration(roughly(error))}`],
          ]}
        />
      </section>
    </>
  )
}

function conclusion(id: string, { low, liars, sources }: Estimate): string {
  if (low === null)
    return `${sources.length} servers do not agree, and there is no majority: ${capitalize(id)} leaves its watch alone.`
  if (liars.length === 0) return 'All intervals overlap in the shaded range.'
  return `Most intervals overlap in the shaded range. ${liars.join(' and ')} ${liars.length === 1 ? 'lies' : 'lie'} outside and ${liars.length === 1 ? 'is' : 'are'} ignored.`
}

const WIDTH = 300
const ROW = 30

function Intervals({ estimate: { sources, low, high, liars } }: { estimate: Estimate }) {
  const least = Math.min(...sources.map(({ ahead, distance }) => ahead - distance))
  const most = Math.max(...sources.map(({ ahead, distance }) => ahead + distance))
  const x = (t: Micros): number => 34 + ((t - least) / Math.max(1, most - least)) * (WIDTH - 48)
  const height = sources.length * ROW
  return (
    <svg
      className="clocks-sources"
      viewBox={`0 0 ${WIDTH} ${height + 20}`}
      role="img"
      aria-label="The interval of each time server"
    >
      {low !== null && high !== null && (
        <rect className="clocks-shared" x={x(low)} width={Math.max(2, x(high) - x(low))} height={height} />
      )}
      {sources.map(({ server, ahead, distance }, i) => {
        const y = i * ROW + ROW / 2
        const lies = liars.includes(server)
        return (
          <g key={server} data-lies={lies || undefined}>
            <text x={0} y={y + 4}>
              {server}
            </text>
            <line x1={x(ahead - distance)} x2={x(ahead + distance)} y1={y} y2={y} />
            <circle cx={x(ahead)} cy={y} r={3.5} />
            {lies && <path d={`M${x(ahead) - 8} ${y - 8}L${x(ahead) + 8} ${y + 8}`} />}
          </g>
        )
      })}
      <text x={34} y={height + 15}>
        {signed(least)}
      </text>
      <text x={WIDTH - 14} y={height + 15} textAnchor="end">
        {signed(most)}
      </text>
    </svg>
  )
}

const signed = (t: Micros): string => `${t < 0 ? '−' : '+'}${formatDuration(roughly(Math.abs(t)))}`
