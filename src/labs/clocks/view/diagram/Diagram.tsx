import { memo, useId } from 'react'
import { Card, Label, type LabProps, Scene } from '../../../../ui/index.ts'
import type { ClocksView, EventView } from '../../view-model/view-types.ts'
import type { Subject } from '../../view-model/subject.ts'
import { OWN_MAIL } from '../figures/street.ts'
import { Comparison } from './Comparison.tsx'
import { Cones } from './Cones.tsx'
import { Events } from './Events.tsx'
import { Friends } from './Friends.tsx'
import { Arrows, Lanes, type Placed, UnderWay } from './Lanes.tsx'
import { type DiagramSheet, sheetOf } from './sheet.ts'
import { teller, TellGesture } from './TellGesture.tsx'
import { TimeScale } from './TimeScale.tsx'
import { usePlaced, useSubject } from './use-events.ts'

/** The space-time diagram: a lane for each friend in the colour of its plan, and an arrow for each message. */
export function Diagram(props: LabProps<ClocksView>) {
  const { view, world } = props
  const { events, subject } = useSubject(props)
  const count = view.friends.length
  const least = (narrow: boolean) =>
    narrow ? { width: 104 + 56 * count, height: 400 } : { width: 820, height: Math.min(130 + 56 * count, 445) }
  return (
    <Scene {...props} {...OWN_MAIL} label="Friends and their messages" layout={sheetOf} least={least}>
      {(sheet) => (
        <>
          <Plot {...props} sheet={sheet} events={events} subject={subject} />
          <Friends view={view} world={world} sheet={sheet} clock={subject.clock} />
          <Comparison sheet={sheet} subject={subject} />
        </>
      )}
    </Scene>
  )
}

function Plot(props: LabProps<ClocksView> & { sheet: DiagramSheet; events: readonly EventView[]; subject: Subject }) {
  const { world, at, sheet, events, subject } = props
  const clip = useId()
  const placed = usePlaced(sheet, events, at)
  return (
    <>
      <Card {...sheet.frame} rx={20} />
      <clipPath id={clip}>
        <rect {...sheet.frame} rx={20} />
      </clipPath>
      <g clipPath={`url(#${clip})`} aria-hidden="true">
        <History placed={placed} subject={subject} />
        <UnderWay placed={placed} world={world} at={at} />
      </g>
      <TellGesture sheet={sheet} onTell={teller(props)} />
      <Events placed={placed} subject={subject} />
    </>
  )
}

const History = memo(function History({ placed, subject }: { placed: Placed<DiagramSheet>; subject: Subject }) {
  const { sheet, events, along } = placed
  const { frame, look } = sheet
  const corner = { x: frame.x + look.earlier.x, y: frame.y + look.earlier.y - 5 }
  const earlier = events.filter((event) => along(event) < sheet.radius).length
  return (
    <>
      <Cones placed={placed} subject={subject} />
      <Lanes placed={placed} />
      <Arrows placed={placed} />
      {earlier > 0 && <Label {...corner} text={`+${earlier} earlier`} size={14} color="var(--dim)" anchor="start" />}
      {look.hasRemarks && <TimeScale placed={placed} from={earlier > 0 ? 130 : 28} />}
    </>
  )
})
