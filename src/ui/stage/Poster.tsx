import type { ReactNode } from 'react'
import type { LabProps } from '../lab-view.ts'
import type { Size } from '../use-size.ts'
import { Awaited } from './Awaited.tsx'
import { Outdoors } from './figures/Scenery.tsx'
import { boxAround } from './geometry.ts'
import type { Room } from './scene/layout.ts'
import { Scene } from './scene/Scene.tsx'
import { Card } from './scene/shapes.tsx'
import { Label } from './text/Label.tsx'

interface DiagramStageProps {
  of: Omit<LabProps<unknown>, 'view'>
  /** Describes the picture for screen readers. */
  label: string
  className?: string
  /** The smallest room that the picture can fill. */
  least?(narrow: boolean): Size
  /** Whether its data is still being computed. */
  isBusy?: boolean
  children(room: Room): ReactNode
}

const layout = () => ({ spots: new Map() })
const hidden = () => null
const leastRoom = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 760, height: 300 })

/** A stage that shows neither messages nor cuts, and whose children place everything themselves. */
export const DiagramStage = ({ of, least = leastRoom, isBusy, children, ...rest }: DiagramStageProps) => (
  <>
    <Scene {...of} {...rest} {...{ layout, least }} message={hidden} cuts="none">
      {(_, room) => children(room)}
    </Scene>
    {isBusy && <Awaited />}
  </>
)

export interface PosterProps extends Omit<DiagramStageProps, 'label'> {
  title: string
  /** Puts a landscape behind a smaller card. */
  isOutdoors?: boolean
}

/** A diagram on a card with a title. Its children draw from the origin, in the room below the title. */
export const Poster = ({ title, isOutdoors, children, ...stage }: PosterProps) => (
  <DiagramStage {...stage} label={title}>
    {({ width, height, narrow }) => {
      const wide = isOutdoors ? Math.min(1100, width - (narrow ? 10 : 36)) : Math.min(1240, width - 8)
      const card = boxAround({ x: width / 2, y: height / 2 }, wide / 2, Math.min(520, height - 16) / 2)
      const head = narrow || isOutdoors ? 50 : 44
      const margin = isOutdoors ? 14 : 10
      const words = { x: width / 2, y: card.y + head / 2, width: wide - 24 }
      return (
        <>
          {isOutdoors && <Outdoors {...{ width, height }} horizon={height * 0.8} />}
          <Card {...card} />
          <Label {...words} text={title} lines={2} size={narrow ? 15 : 20} weight={700} />
          <g transform={`translate(${card.x + margin} ${card.y + head})`}>
            {children({ width: wide - 2 * margin, height: card.height - head - 10, narrow })}
          </g>
        </>
      )
    }}
  </DiagramStage>
)
