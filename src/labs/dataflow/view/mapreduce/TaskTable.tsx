import { type Box, Card, column, inset, Label, middleOf, Plate } from '../../../../ui/index.ts'
import type { TaskView } from '../../view-model/view-types.ts'

const ROWS = 4

/** The first map tasks, as the master knows them. */
export function TaskTable({ box, maps }: { box: Box; maps: readonly TaskView[] }) {
  const cells = column(inset(box, 4, 1), ROWS + 1)
  const size = box.height > 130 ? 16 : 14
  const line = (i: number) =>
    ({ x: box.x + 10, y: middleOf(cells[i] as Box).y, anchor: 'start', size, width: box.width - 14 }) as const
  return (
    <>
      <Card {...box} rx={8} />
      <Label {...line(0)} text="The master’s table" weight={700} />
      {maps.slice(0, ROWS).map(({ part, listed, worker, lostOn }, i) => (
        <g key={part}>
          {lostOn !== null && <Plate box={inset(cells[i + 1] as Box, 0, 1)} rx={6} fill="var(--gold-soft)" />}
          <Label {...line(i + 1)} text={`map ${part + 1}: ${listed}${listed === 'waiting' ? '' : ` on ${worker}`}`} />
        </g>
      ))}
    </>
  )
}
