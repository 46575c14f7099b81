import { range } from 'd3'
import { plural, SECOND } from '../../../../kit/index.ts'
import { type Box, inset, type LabProps, middleOf, type TableRow, TableStage, useShows } from '../../../../ui/index.ts'
import type { ShopConfig } from '../../protocol/shop/config.ts'
import { Cup } from './art.tsx'

const rounded = (value: number): number => Math.round(value * 10) / 10

/** How many cups a second the cashier and the baristas can handle. */
export function Rates(props: LabProps<unknown>) {
  const { payTime, makeTime, baristas } = props.world.config as ShopConfig
  const count = useShows('enough', false) ? Math.ceil(makeTime / payTime) : baristas
  const ordered = SECOND / payTime
  const made = (count * SECOND) / makeTime
  const lack = rounded(ordered - made)
  const most = Math.max(ordered, made)
  const row = (team: string, time: number, rate: number): TableRow => ({
    cells: [
      { text: `${rounded(rate)} cups a second`, note: `${team} ÷ ${time / SECOND} s`, anchor: 'start' },
      { room: [14, 2], grows: true, draw: (box) => <Cups box={inset(box, 6, 10)} {...{ rate, most }} /> },
    ],
  })
  return (
    <TableStage
      of={props}
      className="tx-stage"
      rows={[row('1 cashier', payTime, ordered), row(plural(count, 'barista'), makeTime, made)]}
      foot={
        lack > 0
          ? { text: `⚠\uFE0E The queue grows by ${lack} cups a second`, color: 'var(--warn)' }
          : { text: '✓ The queue does not grow', color: 'var(--ok)' }
      }
      breaksAfter={1}
    />
  )
}

/** A bar as long as the rate, with a cup for each whole one. */
function Cups({ box, rate, most }: { box: Box; rate: number; most: number }) {
  const pitch = box.width / most
  const zoom = Math.min(box.height / 84, pitch / 64)
  return (
    <>
      <rect {...box} width={rate * pitch} rx={10} fill="var(--tx-paint)" />
      {range(Math.floor(rounded(rate))).map((i) => (
        <Cup key={i} tone="orange" x={box.x + (i + 0.5) * pitch} y={middleOf(box).y + 30 * zoom} scale={zoom} />
      ))}
    </>
  )
}
