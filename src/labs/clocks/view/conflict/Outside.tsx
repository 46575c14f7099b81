import { capitalize, type Micros } from '../../../../kit/index.ts'
import { boxAround, inset, Label, Plate, StagePart, Stroke, useShows } from '../../../../ui/index.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import type { Street } from './look.ts'
import { spanText } from '../../view-model/times.ts'
import { Receiver } from '../figures/Receiver.tsx'

/** Between the two friends: a commit wait that is running, or else a telephone call that the system knows nothing of. */
export function Outside({ view, at, street, size }: { view: ClocksView; at: Micros; street: Street; size: number }) {
  const { look, ground, middle } = street
  const x = middle.x + middle.width / 2
  const y = ground + look.wire
  const waiting = view.friends.find(({ waitsUntil }) => waitsUntil !== null)
  const board = boxAround({ x, y: ground - 52 }, Math.min(middle.width - 350, 620) / 2, size * 1.65)
  const sign = (text: string, color: string) => (
    <>
      <Plate box={board} rx={16} stroke={color} strokeWidth={3} />
      <Label {...{ text, color }} box={inset(board, 12)} size={size + 5} least={size} lines={2} weight={700} />
    </>
  )
  const showsCountdown = useShows('countdown')
  if (waiting?.waitsUntil) {
    const left = spanText(Math.max(0, waiting.waitsUntil - at), view.dial)
    const color = 'var(--accent)'
    if (!look.hasRemarks)
      return <Label {...{ x, y, size, color }} text={showsCountdown ? `OK in ${left}` : 'No OK yet'} weight={700} />
    return sign(`No OK for ${capitalize(waiting.id)} yet${showsCountdown ? `: ${left} left` : ''}`, color)
  }
  const { gap, reach, receivers } = look.telephone(middle.width, size)
  const wire = `M${x - reach} ${y}H${x - gap}M${x + gap} ${y}H${x + reach}`
  return (
    <StagePart name="telephone" usually={false}>
      <Stroke d={wire} color="var(--ink)" width={3} dash="3 7" />
      {receivers.map((side) => (
        <Receiver key={side} x={x + side * reach} y={y} scale={1.4} />
      ))}
      {look.hasRemarks && <Label text="a phone call, not a message" {...{ x, y, size }} weight={700} />}
      {look.hasRemarks && sign('Ben: “I have my OK. Please change the plan.”', 'var(--ok)')}
    </StagePart>
  )
}
