import type { LabProps } from '../../lab-view.ts'
import { inset } from '../scene/layout.ts'
import { Scene } from '../scene/Scene.tsx'
import { Card } from '../scene/shapes.tsx'
import type { ReactNode } from 'react'
import type { TimeChart } from './time-chart.ts'
import { TimeLanes } from './TimeLanes.tsx'

interface TimeStageProps extends TimeChart {
  of: Omit<LabProps<unknown>, 'view'>
  /** Describes the picture for screen readers. */
  label: string
  className?: string
  /** The name under which a beat can point at the picture. */
  part?: string
  /** Whether its data is still being computed. */
  isBusy?: boolean
  /** An HTML control, for which a row above the lanes stays free. */
  control?: ReactNode
}

const layout = () => ({ spots: new Map() })
const hidden = () => null
const least = (narrow: boolean) => (narrow ? { width: 340, height: 380 } : { width: 700, height: 290 })

/** A whole stage of `TimeLanes`, on a card. */
export function TimeStage({ of, label, className = '', part, isBusy, control, ...chart }: TimeStageProps) {
  return (
    <Scene {...of} {...{ label, className, layout, least }} message={hidden} cuts="none" over={() => control}>
      {(_, { width, height, narrow }) => {
        const card = inset({ x: 0, y: 0, width, height }, narrow ? 4 : Math.max(8, (width - 1400) / 2), 3)
        const box = inset(card, narrow ? 8 : 18, height > 340 ? 10 : 5)
        const top = control ? 32 : 0
        return (
          <g data-stage-part={part} className={isBusy === undefined ? undefined : 'awaited'} aria-busy={isBusy}>
            <Card {...card} rx={14} />
            <TimeLanes {...chart} box={{ ...box, y: box.y + top, height: box.height - top }} />
          </g>
        )
      }}
    </Scene>
  )
}
