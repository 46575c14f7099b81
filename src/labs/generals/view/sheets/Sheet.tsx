import type { ReactNode } from 'react'
import { Awaited, type Box, Card, Label, type LabProps, type Room, Scene, useStudy } from '../../../../ui/index.ts'
import type { CallTrace, GeneralsView, Night, Sent } from '../../view-model/view-types.ts'

export type SheetProps = LabProps<GeneralsView>

const least = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 760, height: 300 })
const layout = () => ({ spots: new Map() })
const noMessages = () => null

/** A diagram on a card. Its children draw from the origin, in the room below the title. */
export function Sheet({ of, title, children }: { of: SheetProps; title: string; children(room: Room): ReactNode }) {
  return (
    <Scene {...of} label={title} className="generals" layout={layout} least={least} message={noMessages} cuts="none">
      {(_, room) => {
        const { narrow } = room
        const width = Math.min(1240, room.width - 8)
        const height = Math.min(520, room.height - 16)
        const x = (room.width - width) / 2
        const y = (room.height - height) / 2
        const head = narrow ? 50 : 44
        return (
          <>
            <Card {...{ x, y, width, height }} />
            <Label
              text={title}
              x={room.width / 2}
              y={y + head / 2}
              width={width - 24}
              lines={2}
              size={narrow ? 15 : 20}
              weight={700}
            />
            <g transform={`translate(${x + 10} ${y + head})`}>
              {children({ width: width - 20, height: height - head - 10, narrow })}
            </g>
          </>
        )
      }}
    </Scene>
  )
}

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

export const Lost = ({ x, y }: { x: number; y: number }) => (
  <path d={`M${x - 6} ${y - 6}l12 12m0 -12l-12 12`} stroke="var(--bad)" strokeWidth={4} strokeLinecap="round" />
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
    <>
      <Sheet of={props.of} title={props.title}>
        {(room) =>
          Array.isArray(runs) ? (
            props.children(runs as Studies[Name][], room)
          ) : (
            <Label text={runs ?? 'Playing the runs…'} x={room.width / 2} y={room.height / 2} color="var(--dim)" />
          )
        }
      </Sheet>
      {runs === null && <Awaited />}
    </>
  )
}
