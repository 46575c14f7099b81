import { range } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { Arrow, type Box, hueColor, Label, StagePart } from '../../../../ui/index.ts'
import { Warrior } from '../figures/Warrior.tsx'
import { Pane, placeOf, Sheet, type SheetProps } from './Sheet.tsx'

/** The risk of the plan, beside that of sending all its messengers with the order. */
export function Chances(props: SheetProps) {
  const { words = 1, copies = 1, loss = 0, chances, asCopies } = props.view.armies ?? {}
  const plans = [
    { name: `${words} messages in turn`, count: words, turns: 2, risk: chances?.alone },
    { name: `${words * copies} copies of the order`, count: words * copies, turns: 1, risk: asCopies?.alone },
  ]
  const most = Math.max(...plans.map(({ risk = 0 }) => risk)) || 1
  return (
    <Sheet of={props} title={`Each messenger is captured with a chance of ${percent(loss)}`}>
      {(room) => plans.map((plan, i) => <Plan key={plan.name} {...plan} most={most} box={placeOf(room, i, 2)} />)}
    </Sheet>
  )
}

function Plan(
  props: { box: Box; name: string; risk: number | undefined } & Record<'count' | 'turns' | 'most', number>,
) {
  const { box, name, count, turns, risk, most } = props
  const { width, height } = box
  const at = (side: number, n: number) => ({ x: width * (0.26 + 0.48 * side), y: 42 + ((height - 108) * n) / count })
  const text = `One army is alone in ${Number((100 * (risk ?? 0)).toPrecision(2))} % of nights`
  const size = Math.min(height * 0.3, width * 0.24)
  return (
    <Pane box={box}>
      <Label text={name} x={width / 2} y={20} size={19} weight={700} />
      {['Blue', 'Orange'].map((army, side) => (
        <g key={army} transform={`translate(${width * (0.13 + 0.74 * side)} ${Math.min(height * 0.52, height - 84)})`}>
          <Warrior rank="general" size={size} hue={side + 1} facing={side ? 'left' : 'right'} />
          <Label text={army} y={15} size={17} weight={700} />
        </g>
      ))}
      {range(count).map((n) => {
        const side = n % turns
        return <Arrow key={n} from={at(side, n)} to={at(1 - side, n + 0.85)} color={hueColor(1 + side)} width={3} />
      })}
      {risk !== undefined && (
        <StagePart name="conclusion">
          <Label text={text} x={16} y={height - 46} anchor="start" width={width - 32} size={19} weight={700} />
          <rect x={16} y={height - 28} width={((width - 32) * risk) / most} height={18} fill="var(--bad)" />
        </StagePart>
      )}
    </Pane>
  )
}
