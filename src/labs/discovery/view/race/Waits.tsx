import { sum } from 'd3'
import { useState } from 'react'
import { type Micros, SECOND, seconds } from '../../../../kit/index.ts'
import { Label, type LabProps, type Room, Scene } from '../../../../ui/index.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'
import { timeText } from '../../view-model/words.ts'
import { HELPER } from '../street/routes.ts'
import { TimeSlider } from './TimeSlider.tsx'
import { type Race, useRace } from './use-race.ts'

const layout = () => ({ spots: new Map() })
const hidden = () => null
const PERIODS = [10, 15, 20, 25, 30]
const LONGEST = seconds(Math.max(...PERIODS))
const STALE = { fill: 'var(--bad-soft)', stroke: 'var(--bad)' }
const UNNOTICED = { fill: HELPER, stroke: HELPER }

/** How long a config file keeps a dead address, against the moment of the death. */
export function Waits(props: LabProps<DiscoveryView>) {
  const [fileEvery, setFileEvery] = useState(LONGEST)
  const race = useRace(props, 'waits', { fileEvery })
  return (
    <Scene
      {...props}
      label="How long the file stays stale, for each moment of death"
      layout={layout}
      message={hidden}
      cuts="none"
      over={() => <TimeSlider label="Rewrite every" steps={PERIODS} value={fileEvery} onChange={setFileEvery} />}
    >
      {(_, room) => <Bars {...{ race, room }} />}
    </Scene>
  )
}

function Bars({ race: { lanes, delays, problem }, room: { width, height, narrow } }: { race: Race; room: Room }) {
  const [left, right] = narrow ? [8, width - 8] : [width * 0.05, width * 0.97 - 210]
  const top = narrow ? 140 : 62
  const bottom = height - 32
  const legend = narrow ? { x: 16, y: 58 } : { x: right + 24, y: (top + bottom) / 2 - 24 }
  const sizeOf = (time: Micros | null) => ((bottom - top) * (time ?? 0)) / (LONGEST + delays.checkInterval)
  const step = (right - left) / lanes.length
  const average = sum(lanes, ({ dropped }) => dropped) / lanes.length
  const axis = { y: bottom + 16, size: narrow ? 14 : 16 }
  if (lanes.length === 0)
    return (
      <g className="awaited" aria-busy={problem === undefined}>
        <Label text={problem ?? 'Running…'} x={width / 2} y={height / 2} />
      </g>
    )
  const level = `M${left} ${bottom - sizeOf(average)}H${right}M${legend.x} ${legend.y}h16`
  const key = { x: legend.x + 24, anchor: 'start', size: 16 } as const
  return (
    <g data-stage-part="waits">
      <path d={level} stroke="var(--ink)" strokeWidth={2} strokeDasharray="6 4" />
      {lanes.map(({ dropped, noticed }, i) => {
        const bar = { x: left + step * (i + 0.12), width: step * 0.76, rx: 3 }
        const y = bottom - sizeOf(dropped)
        const text = `${Math.round((dropped ?? 0) / SECOND)}${step < 44 ? '' : ' s'}`
        return (
          <g key={bar.x}>
            <rect {...bar} {...STALE} y={y} height={sizeOf(dropped)} />
            <rect {...bar} {...UNNOTICED} y={bottom - sizeOf(noticed)} height={sizeOf(noticed)} />
            <rect {...bar} y={y - 20} height={18} fill="var(--stage)" />
            <Label text={text} x={left + step * (i + 0.5)} y={y - 11} size={axis.size} weight={600} />
          </g>
        )
      })}
      <rect {...STALE} x={legend.x} y={legend.y + 16} width={16} height={16} rx={3} />
      <rect {...UNNOTICED} x={legend.x} y={legend.y + 40} width={16} height={16} rx={3} />
      <Label {...key} text={`average ${timeText(average)}`} y={legend.y} weight={700} />
      <Label {...key} text="wait for the rewrite" y={legend.y + 24} />
      <Label {...key} text="until the registry knows" y={legend.y + 48} />
      <Label {...axis} text="a rewrite" x={left} anchor="start" />
      <Label {...axis} text="when f2 dies →" x={(left + right) / 2} weight={700} />
      <Label {...axis} text="next rewrite" x={right} anchor="end" />
    </g>
  )
}
