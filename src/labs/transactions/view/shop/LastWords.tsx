import { Pill, type Point, Stroke } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import type { CellView } from '../../view-model/shop/view-types.ts'
import { paint } from '../marks.tsx'
import { type PartProps, statusOf } from './Counter.tsx'
import { isToldToAbort, isTorn } from '../../view-model/shop/focus.ts'
import { numberOf } from './words.ts'

/** While the wires are quiet, they keep the message that ended the order: the decision, or a repeated refund. */
export function LastWords({ shop, ticket, layout }: PartProps) {
  if (ticket === undefined || layout.narrow) return null
  const wordsAt = (cell: CellView): readonly [text: string, tone: string] | null => {
    const { service, second } = cell
    if (statusOf(shop, service) === 'down') return null
    if (shop.commit === 'saga')
      return service === 'till' && ticket.order === shop.repeatedRefund
        ? [`refund ${nameOf(ticket.customer)}’s ${numberOf(ticket.order)}, again`, 'violet']
        : null
    // While the desk is down, the decision may have come from another participant.
    if (statusOf(shop, 'desk') === 'down' || (second === 'undone' && isTorn(ticket))) return null
    return second === 'committed' ? ['commit', 'green'] : isToldToAbort(ticket, cell) ? ['abort', 'notice'] : null
  }
  return ticket.cells.map((cell) => {
    const words = wordsAt(cell)
    const route = layout.route?.('desk', cell.service)
    if (words === null || !route || ticket.state === 'open' || ticket.state === 'undoing') return null
    const [from, at, to] = (shop.commit === 'saga' ? [0, 0.32, 0.8] : [0, 0.4, 1]).map(route) as [Point, Point, Point]
    const color = paint(words[1])
    return (
      <g key={cell.service} className="tx-row" aria-hidden="true">
        <Stroke d={`M${from.x},${from.y}V${to.y}m-6,-11l6,11 6,-11`} color={color} width={3} />
        <Pill {...at} text={words[0]} color={color} />
      </g>
    )
  })
}
