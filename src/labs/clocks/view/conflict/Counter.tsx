import { capitalize } from '../../../../kit/index.ts'
import { hueColor, StagePart } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { hueOf } from '../../view-model/words.ts'
import { Board } from '../figures/Board.tsx'
import { Words } from '../figures/Labels.tsx'
import type { Street } from './look.ts'

const deedOf = ({ kind, friend, values }: EventView): string =>
  kind === 'decided' ? values.join() : `${capitalize(friend)} ${kind === 'told' ? 'sends' : 'reads'}`

/** The last events up to the latest plan that share its hybrid time, each with its counter. */
export function Counter({ events, street, size }: { events: readonly EventView[]; street: Street; size: number }) {
  const { middle, ground, look } = street
  const last = events.findLast(({ kind }) => kind === 'decided')?.hybrid
  const counted = events.filter(({ hybrid }) => hybrid.l === last?.l && hybrid.c <= last.c).slice(-4)
  const width = Math.min(middle.width, size * 28)
  const [y, height] = look.hasRemarks ? [ground - 104, 112] : [middle.y + middle.height - 38, 44]
  return (
    <StagePart name="counter" usually={false}>
      <Board box={{ x: middle.x + (middle.width - width) / 2, y, width, height }} legs={look.hasRemarks ? 22 : 0}>
        {counted.map((event, i) => {
          const x = 12 + ((width - 24) * (i + 0.5)) / counted.length
          const color = hueColor(hueOf(event.friend))
          return (
            <g key={event.friend + event.number}>
              <Words text={`#${event.hybrid.c}`} x={x} y={height * 0.33} size={height * 0.3} color={color} />
              <Words text={deedOf(event)} x={x} y={height * 0.69} />
            </g>
          )
        })}
      </Board>
    </StagePart>
  )
}
