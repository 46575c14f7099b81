import { capitalize } from '../../../../kit/index.ts'
import { crossPath, Label, Stroke, textWidth } from '../../../../ui/index.ts'
import { orderBy } from '../../view-model/order.ts'
import type { EventView } from '../../view-model/view-types.ts'

type HadReadProps = Record<'older' | 'newer', EventView> & Record<'from' | 'to' | 'y' | 'size', number>

/** An arrow between two threads if the newer plan's writer had read the older plan, and otherwise a broken line. */
export function HadRead({ older, newer, from, to, y, size }: HadReadProps) {
  const knew = orderBy('vector', older, newer) === 'before'
  const [verb, word, color] = knew ? ['had read', 'read', 'var(--ok)'] : ['had not read', 'unread', 'var(--notice)']
  const wordings = [`${capitalize(newer.friend)} ${verb} it`, `${verb} it`, verb, word]
  const text = wordings.find((one) => textWidth(one, size, 700) < to - from - 12)
  if (text === undefined) return null
  const x = (from + to) / 2
  const gap = size * 0.4
  const broken = `M${from + 8} ${y}H${x - 3 * gap}M${x + 3 * gap} ${y}H${to - 8}${crossPath({ x, y }, gap)}`
  const arrow = `M${from + 8} ${y}H${to - 8}m${-gap} ${-gap}l${gap} ${gap}l${-gap} ${gap}`
  return (
    <g>
      <Stroke d={knew ? arrow : broken} color={color} width={size / 5} />
      <Label {...{ text, x, size, color }} y={y + size * 1.1} weight={700} />
    </g>
  )
}
