import { memo } from 'react'
import { Label, memoByValue } from '../../../../ui/index.ts'
import { Board } from '../parts/Board.tsx'
import { Warehouse } from '../parts/Warehouse.tsx'
import type { GroupLayout } from './group-layout.ts'

/** The room, with the rug that the group stands on. */
export const Hall = memo(function Hall({ layout }: { layout: GroupLayout }) {
  const { unit, narrow, tower, rug } = layout
  const font = Math.max(14, 17 * unit)
  const slant = 8 * unit
  const outline = `M${rug.x + slant} ${rug.y + 4}h${rug.width - 2 * slant}l${slant} ${rug.height - 8}H${rug.x}z`
  const name = { y: rug.y + rug.height - font * 0.75, size: font, weight: 680, color: 'var(--kafka-rug-ink)' }
  return (
    <>
      <Warehouse {...layout} />
      {narrow ? <rect className="kafka-hatch" {...tower} rx={8} /> : <Tower layout={layout} />}
      <path className="kafka-rug" d={outline} />
      <Label text="Consumer group" box={rug} {...name} />
    </>
  )
})

/** The machine that the belts come out of, and the leg of the lowest one. */
function Tower({ layout: { tower, belts, ground, unit } }: { layout: GroupLayout }) {
  const { x, width } = tower
  const [r, { to = 0, y = 0 } = {}] = [20 * unit, belts[0]]
  const base = ground - Math.min(100 * unit, ground - y - 34)
  return (
    <>
      <ellipse className="kafka-shade" cx={x + width / 2} cy={ground} rx={width * 0.58} ry={7} />
      <path
        className="kafka-steel"
        d={`M${to - 38 * unit} ${y}h${12 * unit}V${ground - 6}h${12 * unit}v6h${-36 * unit}v-6h${12 * unit}z`}
      />
      <rect className="kafka-hatch" {...tower} rx={r} />
      <path d={`M${x} ${base}h${width}V${ground - r}q0 ${r} ${-r} ${r}H${x + r}q${-r} 0 ${-r} ${-r}z`} opacity={0.28} />
      <Label text="Kafka" box={tower} y={(base + ground) / 2} size={32 * unit} weight={760} color="#fffaf0" />
    </>
  )
}

/** The workload's rate, and what the consumers that have a belt can do at the speed that is set. The excess is red. */
export const Rates = memoByValue(function Rates(props: Record<'x' | 'unit' | 'arrive' | 'workers' | 'each', number>) {
  const { x, unit, arrive, workers, each } = props
  const box = { x: x - 196 * unit, y: 44 * unit, width: 196 * unit, height: 132 }
  const packed = Math.round(Math.max(1, workers) * each)
  const scale = (box.width - 28) / Math.max(arrive, packed, 3 * each)
  const chalk = { anchor: 'start', size: 16, weight: 600, color: '#f7f3e6' } as const
  const bar = (y: number, length: number, fill: string) => <rect {...{ y, fill }} width={length * scale} height={14} />
  return (
    <>
      <Board box={box} surface="slate" heading="Each second" lines={[]} />
      <g transform={`translate(${box.x + 14} ${box.y})`}>
        <Label {...chalk} text={`${arrive} parcels arrive`} y={43} />
        {bar(57, arrive, '#ff7b6b')}
        {bar(57, Math.min(arrive, packed), '#f7f3e6')}
        {bar(79, packed, '#8fdcb0')}
        <Label {...chalk} text={`${packed} can be packed`} y={107} />
      </g>
    </>
  )
})
