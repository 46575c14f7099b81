import type { ReactNode } from 'react'
import { type Box, Card, Label, type LabProps, Outdoors, type Room, Scene } from '../../../../ui/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { leastRoom } from '../mine/layout.ts'

export type PosterProps = LabProps<ChainView>

function layout(room: Room) {
  const width = Math.min(1100, room.width - (room.narrow ? 10 : 36))
  const height = Math.min(500, room.height - 16)
  return { spots: new Map(), card: { x: (room.width - width) / 2, y: (room.height - height) / 2, width, height } }
}
const noMessages = () => null

/** One card with a title. Its children draw from the origin, in the room below the title. */
export const Poster = (props: { of: PosterProps; title: string; children(room: Room): ReactNode }) => (
  <Scene
    {...props.of}
    className="chain"
    label={props.title}
    layout={layout}
    least={leastRoom}
    message={noMessages}
    cuts="none"
  >
    {({ card }, { width, height, narrow }) => (
      <>
        <Outdoors width={width} height={height} horizon={height * 0.8} />
        <Card {...card} />
        <Label
          text={props.title}
          x={width / 2}
          y={card.y + 25}
          width={card.width - 28}
          lines={2}
          size={narrow ? 15 : 20}
          weight={700}
        />
        <g transform={`translate(${card.x + 14} ${card.y + 50})`}>
          {props.children({ width: card.width - 28, height: card.height - 60, narrow })}
        </g>
      </>
    )}
  </Scene>
)

/** The room inside a chart's axes. */
export const plotBox = ({ width, height }: Room, top: number): Box => ({
  x: 46,
  y: top,
  width: width - 64,
  height: height - top - 44,
})

export const AxisName = ({ room, text }: { room: Room; text: string }) => (
  <Label text={text} x={room.width / 2} y={room.height - 8} width={room.width} color="var(--dim)" />
)
