import { type Box, boxAround, Label, Mark, middleOf, setInputs, textWidth, usePicture } from '../../../../ui/index.ts'
import { NIGHT } from '../colours.ts'

const SIZE = 15

/** The box of a button that ends at `right`. */
export function buttonBox(text: string, right: number, y: number): Box {
  const half = textWidth(text, SIZE, 600) / 2 + 14
  return boxAround({ x: right - half, y }, half, 16)
}

export function StageButton({ id, text, box, onPress }: { id: string; text: string; box: Box; onPress(): void }) {
  return (
    <Mark id={id} label={text} className="gossip-button" onPress={onPress}>
      <rect {...box} rx={16} fill={NIGHT} stroke="var(--accent)" strokeWidth={1.5} />
      <Label text={text} {...middleOf(box)} size={SIZE} weight={600} />
    </Mark>
  )
}

/** Leads from a table or a chart back to the cluster. */
export const AllServersButton = ({ right, y }: { right: number; y: number }) => (
  <PictureButton picture="membership" text="All servers" box={buttonBox('All servers', right, y)} />
)

/** Switches to another picture, unless a beat has chosen one. */
export function PictureButton({ picture, text, box }: { picture: string; text: string; box: Box }) {
  return (
    usePicture() === undefined && (
      <StageButton id={picture} {...{ text, box }} onPress={() => setInputs({ drawn: picture })} />
    )
  )
}
