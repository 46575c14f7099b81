import { m } from 'framer-motion'
import type { Point } from '../../../../ui/index.ts'
import type { TicketView } from '../../view-model/shop/view-types.ts'
import { paint, Sign } from '../marks.tsx'
import { toneOf } from './art.tsx'
import type { FloorLayout } from './floor-layout.ts'

const xy = ({ x, y }: Point): string => `${x},${y}`

function Road({ d, tone, layout }: { d: string; tone: string; layout: FloorLayout }) {
  const stroke = `color-mix(in srgb, ${paint(tone)} 40%, var(--panel))`
  const style = { fill: 'none', stroke, strokeWidth: layout.size(24, 17), strokeLinecap: 'round' } as const
  return <m.path d={d} style={style} initial={{ pathLength: 0 }} animate={{ pathLength: 1 }} />
}

export const between = (layout: FloorLayout, from: number, to: number, row: number): string =>
  `M${xy(layout.cell(from, row))}L${xy(layout.cell(to, row))}`

/** Forwards as far as the order came, round the bend, and back as far as it has been undone. */
export function SagaRoad({ ticket: { cells, customer, why }, layout }: { ticket: TicketView; layout: FloorLayout }) {
  const tone = toneOf(customer)
  const far = cells.findLastIndex(({ first, second }) => first !== 'open' || second !== 'none')
  const near = cells.findIndex(({ second }) => second !== 'none')
  const isBack = why !== null && near >= 0
  const turn = layout.narrow ? 90 : 0
  return (
    <>
      {isBack && <Road d={bendAt(layout, far)} tone="violet" layout={layout} />}
      {[0, 1, 2].map((i) => (
        <g key={i}>
          {i < far && <Road d={between(layout, i, i + 1, 0)} tone={tone} layout={layout} />}
          {i < far && <Sign name="chevron" tone={tone} {...layout.cell(i + 0.5, 0)} turn={turn} />}
          {isBack && i < far && i >= near && <Road d={between(layout, i + 1, i, 1)} tone="violet" layout={layout} />}
          {isBack && i < far && i >= near && (
            <Sign name="chevron" tone="violet" {...layout.cell(i + 0.5, 1)} turn={turn + 180} />
          )}
        </g>
      ))}
    </>
  )
}

function bendAt({ cell, narrow, pitch }: FloorLayout, i: number): string {
  const a = cell(i, 0)
  const b = cell(i, 1)
  if (narrow) return `M${xy(a)}v${pitch / 2 - 30}q0,30 30,30H${b.x - 30}q30,0 30,-30V${b.y}`
  const r = (b.y - a.y) / 2
  return `M${xy(a)}h${pitch * (pitch < 200 ? 0.49 : 0.54) - r}a${r},${r} 0 0 1 0,${2 * r}H${b.x}`
}
