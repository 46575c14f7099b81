import { m } from 'framer-motion'
import { who } from '../../../../kit/index.ts'
import { Label, memoByValue, type Size, Stroke } from '../../../../ui/index.ts'
import type { Queue, Ticket } from '../../view-model/view-types.ts'
import { colorOf, softOf } from '../colors.ts'

/** A ticket with a notch on its left. */
function outline(width: number, height: number, round: number): string {
  const right = `h${width - 10 - round}q${round} 0 ${round} ${round}V${height - round}q0 ${round} ${-round} ${round}`
  return `M10 0${right}H10q-10 0 -10 -10V${height / 2 + 5}a5 5 0 0 0 0 -10V10q0 -10 10 -10z`
}

interface TicketProps extends Size {
  ticket: Ticket
  kind: Queue['kind']
  isLowest: boolean
}

function noteOf({ ticket: { deleted, owner, orphan }, kind, isLowest }: TicketProps): string[] {
  if (deleted) return ['deleted']
  if (owner === null) return ['persistent']
  if (orphan) return ['left behind', 'old']
  if (kind === 'register') return [`ephemeral, tied to ${who(owner)}`, 'ephemeral', '']
  return isLowest ? ['lowest number', 'lowest'] : [`${who(owner)}’s ticket`, '']
}

/** A znode, with its top left corner at the origin. A narrow one shows its number, or else its name. */
export const TicketMark = memoByValue(function TicketMark(props: TicketProps) {
  const { ticket, width, height, isLowest } = props
  const { name, number, owner, deleted, path } = ticket
  const isWide = width > 140
  const stub = number === null ? 0 : isWide ? 68 : width
  const color = deleted ? 'var(--dim)' : colorOf(owner)
  const note = noteOf(props)
  const isFilled = isLowest && !deleted
  const words = { x: (stub + width) / 2, width: width - stub - 8 }
  const digits = { x: stub / 2, y: height / 2, width: stub - 14, size: Math.min(38, height * 0.62), weight: 700 }
  const shortName = number === null ? name : name.replace(/0+(?=\d+$)/, '')
  const title = { y: height / 2 - 10, size: height > 56 ? 19 : 16, weight: 640, color: deleted ? color : undefined }
  const gone = deleted && { weight: 640, color: 'var(--notice)' }
  return (
    <g role="img" aria-label={`${path}, ${note[0]}`} data-znode={name} data-deleted={deleted || undefined}>
      <title>{path}</title>
      <m.g initial={false} animate={{ rotate: deleted ? -3 : 0 }}>
        <path d={outline(width, height, 10)} fill={deleted ? 'var(--panel)' : softOf(owner)} />
        {isFilled && stub > 0 && <path d={outline(stub, height, isWide ? 0 : 10)} fill={color} />}
        <Stroke d={outline(width, height, 10)} color={color} dash={deleted && '4 9'} />
        {stub > 0 && (isWide || !deleted) && (
          <Label text={`${number}`} {...digits} color={isFilled ? 'var(--on-strong)' : color} />
        )}
        {stub < width && <Label {...words} text={shortName} {...title} />}
        {stub < width && <Label {...words} text={note} y={height / 2 + 12} {...gone} />}
        {stub === width && deleted && <Label text="deleted" x={width / 2} y={height / 2} width={width - 6} {...gone} />}
      </m.g>
    </g>
  )
})
