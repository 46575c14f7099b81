import { type Column, DataTable, type LabProps, Section } from '../../../../ui/index.ts'
import type { GeneralsView, WallView } from '../../view-model/view-types.ts'

const SIGNS = { up: '✓ up', down: '✕ down', unclear: '? unclear' } as const

/** Each monitor's verdict on each server, beside the truth. */
export function Wall({ wall, onSelect }: LabProps<GeneralsView> & { wall: WallView }) {
  const { monitors, machines } = wall
  const differ = machines.filter(({ verdicts }) => new Set(verdicts).size > 1).map(({ id }) => id)
  const wrong = machines
    .filter(({ up, verdicts }) => verdicts.every((one) => one === (up ? 'down' : 'up')))
    .map(({ id }) => id)
  return (
    <Section title="What the monitors say">
      <DataTable
        dense
        className="generals-table"
        rows={machines}
        rowKey={({ id }) => id}
        columns={[
          {
            title: 'Server',
            cell: ({ id }) => (
              <button type="button" className="link-button" onClick={() => onSelect(id)}>
                {id}
              </button>
            ),
          },
          { title: 'is', cell: ({ up }) => (up ? 'up' : 'down') },
          ...monitors.map(
            (title, i): Column<WallView['machines'][number]> => ({
              title,
              cell: ({ verdicts }) => SIGNS[verdicts[i] ?? 'unclear'],
              marks: ({ verdicts }) => ({ 'data-verdict': verdicts[i] }),
            }),
          ),
        ]}
      />
      <p className="generals-says">{summary(differ, wrong)}</p>
    </Section>
  )
}

function summary(differ: readonly string[], wrong: readonly string[]): string {
  if (wrong.length > 0) return `All monitors agree about ${wrong.join(', ')}, and are wrong: agreement is not truth.`
  if (differ.length > 0)
    return `They differ about ${differ.join(', ')}. A monitor knows what reaches it, and a cut on the way looks like a server that is down.`
  return 'They agree. Cut the link between the two datacentres, or make a server a liar, and look again.'
}
