import { range } from 'd3'
import { castName } from '../../../../kit/index.ts'
import { type Box, clamp, inset, Label, type Point, textWidth } from '../../../../ui/index.ts'
import { authorOf, signed, sumText } from '../../narration/words.ts'
import { EVERYBODY } from '../../protocol/counter.ts'
import type { DeviceView } from '../../view-model/view-types.ts'
import { colorOf } from '../authors.ts'
import { isMiscounted } from './miscount.ts'
import { actOn, type AppProps, Button } from './parts.tsx'

/** The row for updates that a wrong merge has lost. */
const LOST = 'lost'
const HEART = 'M0,10C-17,-1 -10,-16 0,-6C10,-16 17,-1 0,10z'
const TICKET = 'M-14,-9h28v5a4,4 0 0 0 0,8v5h-28v-5a4,4 0 0 0 0,-8z'

type UnitProps = Point & { size: number; color: string; isTicket: boolean; isHollow: boolean }

function Unit({ x, y, size, color, isTicket, isHollow }: UnitProps) {
  return (
    <g transform={`translate(${x} ${y}) scale(${size / 26})`} strokeWidth={1.5} strokeLinejoin="round">
      <path d={isTicket ? TICKET : HEART} fill={isHollow ? 'none' : color} stroke={color} />
      {isTicket && !isHollow && <path d="M5,-7v14" stroke="var(--panel)" strokeDasharray="2 2" />}
    </g>
  )
}

function valueColor({ view, device }: AppProps, value: number): string {
  if (isMiscounted(view, device)) return 'var(--bad)'
  return view.tickets > 0 && value < 0 ? 'var(--warn)' : 'var(--ink)'
}

/** The value and its buttons, over each author's totals. */
export function CounterApp(props: AppProps) {
  const { view, device, box } = props
  const isTicket = view.tickets > 0
  const value = Number(device.value)
  const lost = view.agreement === 'pending' ? 0 : (view.rightCount ?? value) - value
  const rows = lost > 0 ? [...device.totals, { actor: LOST, added: lost, subtracted: 0, compared: [] }] : device.totals
  const hasRows = (box.height - 56) / rows.length >= 19
  const line = !hasRows && !isTicket && box.height >= 66 ? 22 : 0
  const head = hasRows ? clamp(box.height - 42 * rows.length - 12, 50, box.height * 0.46) : box.height - line
  const isSlim = box.width < 300
  const size = Math.min(head * 0.8, isSlim ? 38 : 76)
  const y = box.y + head / 2 + 2
  const color = valueColor(props, value)
  const high = Math.min(46, head - 12)
  const wide = isSlim ? 44 : 78
  const right = box.x + box.width - 10
  const x = box.x + (isSlim ? 10 : 24 + size * 0.8)
  const room = right - wide - high - 12 - x
  const numberWidth = textWidth(signed(value), size, 750)
  const noun = isTicket ? 'left' : value === 1 ? 'like' : 'likes'
  const emblem = { x: box.x + 16 + size * 0.37, y, size: size * 0.68 }
  const count = { text: signed(value), data: { 'data-count': device.id } }
  const rowHeight = Math.min(56, (box.height - head - 8) / rows.length)
  const rowAt = (i: number) => inset({ ...box, y: box.y + head + 4 + i * rowHeight, height: rowHeight }, 14, 0)
  return (
    <>
      {!isSlim && <Unit {...emblem} color="var(--accent)" isTicket={isTicket} isHollow={value <= 0} />}
      <Label {...count} {...{ x, y, size, color }} anchor="start" width={room} weight={750} />
      {room > numberWidth + 52 && (
        <Label text={noun} x={x + numberWidth + 8} y={y + size * 0.2} anchor="start" size={19} color="var(--dim)" />
      )}
      <Buttons {...props} y={y} high={high} wide={wide} />
      {line > 0 && <TotalsLine {...props} />}
      {hasRows && rows.map((total, i) => <TotalRow key={total.actor} {...total} isTicket={isTicket} box={rowAt(i)} />)}
    </>
  )
}

/** On a low screen, the rows stand side by side. */
function TotalsLine({ device: { totals }, box }: AppProps) {
  const width = box.width / totals.length
  const line = { y: box.y + box.height - 12, width: width - 6, size: 16, weight: 700 }
  return totals.map(({ actor, added, subtracted }, i) => {
    if (actor === EVERYBODY) return null
    const text = `${authorOf(actor)} ${sumText(added, subtracted, false)}`
    return <Label key={actor} {...line} text={text} x={box.x + (i + 0.5) * width} color={colorOf(actor)} />
  })
}

/** A story has only the button that it speaks of. */
function Buttons({ y, high, wide, ...props }: AppProps & Record<'y' | 'high' | 'wide', number>) {
  const { view, device, box, isNarrated } = props
  const isTicket = view.tickets > 0
  const value = Number(device.value)
  const name = castName(device.id)
  const right = box.x + box.width - 10
  return (
    <>
      <Button
        box={{ x: right - wide - (isNarrated ? 4 : high + 6), y: y - high / 2, width: wide, height: high }}
        text={isTicket ? 'Sell' : 'Like'}
        label={`${isTicket ? 'Sell a ticket' : 'Like'} on ${name}’s laptop`}
        actor={device.id}
        isFilled={!isTicket || value > 0}
        onPress={() => actOn(props, { type: 'count', by: isTicket ? -1 : 1 })}
      />
      {!isNarrated && (
        <Button
          box={{ x: right - high, y: y - high / 2, width: high, height: high }}
          text={isTicket ? '+' : '−'}
          label={`${isTicket ? 'Add a ticket' : 'Take a like back'} on ${name}’s laptop`}
          actor={device.id}
          onPress={() => actOn(props, { type: 'count', by: isTicket ? 1 : -1 })}
        />
      )}
    </>
  )
}

function TotalRow({ isTicket, box, ...total }: DeviceView['totals'][number] & { isTicket: boolean; box: Box }) {
  const { actor, added, subtracted, compared } = total
  const size = clamp(box.height * 0.5, 14, 21)
  const y = box.y + box.height / 2
  const color = actor === LOST ? 'var(--bad)' : actor === EVERYBODY ? 'var(--dim)' : colorOf(actor)
  const sum = actor === EVERYBODY || actor === LOST ? signed(added) : sumText(added, subtracted, isTicket)
  const isMerged = compared.some((one) => one > 0) && box.width > (subtracted > 0 ? 340 : 300)
  const merge = isMerged ? `${subtracted > 0 ? `${added} − ` : ''}max(${compared.join(', ')}) =` : ''
  const end = box.x + box.width - textWidth(sum, size + 2, 700) - 8
  const name =
    { [EVERYBODY]: 'All', [LOST]: 'Lost' }[actor] ?? `${authorOf(actor)}${isTicket && box.width > 260 ? ' sold' : ''}`
  const left = box.x + size * (isTicket && box.width > 260 ? 5.4 : 3.2)
  const [solid, hollow] = isTicket ? [subtracted, added] : [added - subtracted, subtracted]
  const count = Math.max(0, solid) + Math.max(0, hollow)
  const free = end - textWidth(merge, size) - 6 - left
  const unit = Math.min(34, box.height * 0.74, Math.max(16, free / Math.max(1, count)))
  const room = free - unit
  const step = Math.min(unit * 1.25, room / Math.max(1, count - 1))
  const drawn = room < 0 ? 0 : Math.min(count, 60)
  return (
    <g data-total={actor}>
      <path d={`M${box.x},${box.y}h${box.width}`} stroke="var(--line)" />
      <Label text={name} x={box.x} y={y} anchor="start" size={size} weight={640} color={color} />
      {range(drawn).map((i) => {
        const place = (i * count) / drawn
        const isHollow = actor === LOST || place >= solid
        return <Unit key={i} x={left + unit / 2 + place * step} size={unit} {...{ y, color, isTicket, isHollow }} />
      })}
      <Label text={merge} x={end} y={y} anchor="end" size={size} color="var(--dim)" />
      <Label text={sum} x={box.x + box.width} y={y} anchor="end" size={size + 2} weight={700} color={color} />
    </g>
  )
}
