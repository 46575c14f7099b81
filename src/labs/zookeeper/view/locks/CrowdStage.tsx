import { type Box, column, DiagramStage, Indoors, Label, type LabProps, Person, row } from '../../../../ui/index.ts'
import type { ClientView, ZooView } from '../../view-model/view-types.ts'
import { Bell } from '../marks.tsx'

const least = (narrow: boolean) => ({ width: narrow ? 320 : 700, height: 280 })
const isAwake = ({ activity }: ClientView): boolean => activity === 'asking' || activity === 'woken'

/** A long queue for a lock, in the order of its tickets. It shows who is awake. */
export function CrowdStage(props: LabProps<ZooView>) {
  const waiters = props.view.clients
    .filter(({ activity }) => activity !== 'idle' && activity !== 'leaving')
    .toSorted((a, b) => (a.number ?? 0) - (b.number ?? 0))
  const title = `Awake: ${waiters.filter(isAwake).length} of ${waiters.length} waiters`
  return (
    <DiagramStage of={props} label="The queue for the lock" least={least}>
      {({ width, height, narrow }) => {
        const across = narrow || width < height * 1.6 ? 5 : 10
        const area = { x: 8, y: 48, width: width - 16, height: height - 54 }
        const cells = column(area, Math.ceil(waiters.length / across)).flatMap((line) => row(line, across))
        return (
          <>
            <Indoors {...{ width, height }} floor={height - 44} wall="wall-cool" panels={0} />
            <Label text={title} x={width / 2} y={24} size={20} weight={700} />
            {waiters.map((client, i) => (
              <Waiter key={client.id} client={client} box={cells[i] as Box} />
            ))}
          </>
        )
      }}
    </DiagramStage>
  )
}

function Waiter({ client, box }: { client: ClientView; box: Box }) {
  const { id, number } = client
  const size = Math.max(16, Math.min(box.height - 34, box.width * 1.1))
  const awake = isAwake(client)
  const ticket = `${box.width > 80 ? 'ticket ' : ''}${number ?? '…'}`
  return (
    <g transform={`translate(${box.x + box.width / 2} ${box.y + box.height - 26})`}>
      <g transform={`translate(${-size * 0.16} 0)`} opacity={awake ? 1 : 0.4}>
        <Person who={id} size={size} hue={awake ? undefined : null} />
      </g>
      <Bell x={size * 0.27} y={-size * 0.75} r={size * 0.11} client={id} rings={awake} />
      <Label text={ticket} x={-size * 0.12} y={13} weight={awake ? 700 : 400} />
    </g>
  )
}
