import type { ReactNode } from 'react'
import { type Box, Label, type LabProps, Poster, type PosterProps, type Room, useStudy } from '../../../../ui/index.ts'
import type { CallTrace, GeneralsView, Night, Sent } from '../../view-model/view-types.ts'

export type SheetProps = LabProps<GeneralsView>

/** A diagram on a card, in this lab's colours. */
export const Sheet = (props: PosterProps) => <Poster {...props} className="generals" />

/** One of `count` equal places: columns, or rows on a phone. */
export function placeOf({ width, height, narrow }: Room, index: number, count: number): Box {
  const step = ((narrow ? height : width) + 8) / count
  return narrow
    ? { x: 0, y: index * step, width, height: step - 8 }
    : { x: index * step, y: 0, width: step - 8, height }
}

/** A tinted place, whose children draw from its corner. */
export const Pane = ({ box: { x, y, ...size }, children }: { box: Box; children?: ReactNode }) => (
  <g transform={`translate(${x} ${y})`}>
    <rect {...size} rx={12} fill="color-mix(in srgb, var(--ink) 5%, var(--panel))" />
    {children}
  </g>
)

interface Studies {
  calls: CallTrace
  nights: Night
  sale: Sent[]
}

/** A sheet of the runs that a study plays. */
export function Played<Name extends keyof Studies>(props: {
  of: SheetProps
  title: string
  name: Name
  request: object
  children(runs: Studies[Name][], room: Room): ReactNode
}) {
  const runs = useStudy(props.of, props.name, props.request)
  return (
    <Sheet of={props.of} title={props.title} isBusy={runs === null}>
      {(room) =>
        Array.isArray(runs) ? (
          props.children(runs as Studies[Name][], room)
        ) : (
          <Label text={runs ?? 'Playing the runs…'} x={room.width / 2} y={room.height / 2} color="var(--dim)" />
        )
      }
    </Sheet>
  )
}
