import { type Box, Label, type LabProps, Poster, type PosterProps, type Room } from '../../../../ui/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { leastRoom } from '../mine/layout.ts'

export type SheetProps = LabProps<ChainView>

/** A diagram on a card, in front of the mine's landscape. */
export const Sheet = (props: PosterProps) => <Poster {...props} className="chain" least={leastRoom} isOutdoors />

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
