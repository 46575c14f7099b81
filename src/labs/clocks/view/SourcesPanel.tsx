import { capitalize, formatDuration, type Micros } from '../../../kit/index.ts'
import { Facts, type LabProps, PanelDrawing, Section } from '../../../ui/index.ts'
import { aheadText, roughly } from '../narration/labels.ts'
import type { Estimate } from '../protocol/ntp/time-keeping.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { chosenFriend, FriendChoice } from './FriendChoice.tsx'
import { Intervals } from './ntp/Intervals.tsx'

/** Each time server's interval, their intersection, and the outvoted servers. */
export function SourcesPanel(props: LabProps<ClocksView>) {
  const friend = chosenFriend(props)
  const { estimate, id, ahead, error } = friend
  const height = ROW * (estimate?.sources.length ?? 0) + 22
  return (
    <>
      <FriendChoice {...props} />
      <Section title="What the time servers say">
        {estimate === null ? (
          <p className="dim">{capitalize(id)} has no reply from a time server yet.</p>
        ) : (
          <PanelDrawing height={height + 8}>
            {(width) => (
              <Intervals
                estimate={estimate}
                name={capitalize(id)}
                box={{ x: 0, y: 0, width, height }}
                format={signed}
              />
            )}
          </PanelDrawing>
        )}
        {estimate !== null && <p className="clocks-small">{conclusion(id, estimate)}</p>}
        <Facts
          facts={[
            ['Watch', aheadText(ahead)],
            ['Uncertainty', error === null ? 'none while it is down' : `±${formatDuration(roughly(error))}`],
          ]}
        />
      </Section>
    </>
  )
}

function conclusion(id: string, { low, liars, sources }: Estimate): string {
  if (low === null)
    return `${sources.length} servers do not agree, and there is no majority: ${capitalize(id)} leaves its watch alone.`
  if (liars.length === 0) return 'All intervals overlap in the shaded range.'
  return `Most intervals overlap in the shaded range. ${liars.join(' and ')} ${liars.length === 1 ? 'lies' : 'lie'} outside and ${liars.length === 1 ? 'is' : 'are'} ignored.`
}

const ROW = 30

const signed = (t: Micros): string => `${t < 0 ? '−' : '+'}${formatDuration(roughly(Math.abs(t)))}`
