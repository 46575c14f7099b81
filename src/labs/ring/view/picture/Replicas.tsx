import { memo } from 'react'
import type { WorldView } from '../../../../kit/index.ts'
import {
  clamp,
  Label,
  middleOf,
  pathThrough,
  SideSign,
  sideSign,
  sideTint,
  StagePart,
  Tag,
  useShows,
  useWhy,
} from '../../../../ui/index.ts'
import { Produce } from '../circle/Produce.tsx'
import { ownerColor } from '../colours.ts'
import { NAMED, Robot } from '../stage/Robot.tsx'
import { FRUIT, type Stack, useStacks } from './cards.ts'
import type { RingLayout } from './layout.ts'
import { numbersOf } from './numbers.ts'
import { Route } from './Route.tsx'
import { type Drawn, holderOf } from './subject.ts'

/** The servers with their cards, and between them the numbers on the band or the way of a request. */
export function Replicas({ world, ...drawn }: Drawn & { world: WorldView }) {
  const { layout, subject } = drawn
  const { robot, sectors, lettered } = layout
  const { view, chosen, tokens, sides, isOneKey } = subject
  // With one copy, a request is about where its key belongs, which the numbers explain.
  const hasNumbers = useShows('numbers', sides.length < 2) && (!isOneKey || view.n === 1)
  const numbers = hasNumbers ? numbersOf(drawn) : []
  const taken = numbers.map(({ box }) => box)
  const stacks = useStacks(drawn, hasNumbers, taken)
  return (
    <>
      <g aria-hidden="true">
        <StagePart name="numbers">
          {numbers.map(({ place, box, tag }) => (
            <Tag key={place} {...middleOf(box)} {...tag} />
          ))}
        </StagePart>
        {isOneKey && <Route {...drawn} {...{ world, stacks }} />}
        <Stacks {...{ layout, stacks }} name={isOneKey ? chosen?.key : undefined} />
      </g>
      {view.servers.map((server, i) => {
        const { face, holds: copy } = holderOf(subject, server.id)
        const side = sideSign(sides.findIndex((ids) => ids.includes(server.id)))
        const holds = sides.length > 1 ? [`on side ${side}`, ...copy] : copy
        const token = tokens.get(server.id)
        return <Robot key={server.id} {...{ view, server, holds, face, token }} size={robot} color={ownerColor(i)} />
      })}
      <g aria-hidden="true">
        {sectors.map(
          ({ id, side, sign }) =>
            lettered.has(id) &&
            (robot >= NAMED ? (
              <SideSign key={id} side={side} {...sign} />
            ) : (
              <circle key={id} cx={sign.x} cy={sign.y} r={4} style={{ fill: sideTint(side) }} />
            )),
        )}
      </g>
    </>
  )
}

interface StacksProps {
  layout: RingLayout
  stacks: readonly Stack[]
  /** The key that the cards are about. A click on its copy asks *Why?*, as the server’s menu does by keyboard. */
  name: string | undefined
}

const Stacks = memo(function Stacks({ layout, stacks, name }: StacksProps) {
  const why = useWhy()
  return stacks.map(({ id, box, lines, size }) => {
    const spot = layout.spots.get(id) ?? layout.centre
    const pitch = box.height / lines.length
    const nearest = {
      x: clamp(spot.x, box.x + 8, box.x + box.width - 8),
      y: clamp(spot.y, box.y + 8, box.y + box.height - 8),
    }
    return (
      <g key={`${id} ${box.x} ${box.y}`} className="ring-cards" data-cards={id}>
        <path d={pathThrough([spot, nearest])} stroke="var(--line-strong)" strokeWidth={1.5} />
        {lines.map(({ kind, text, width, fruit, isDown }, i) => (
          <g
            key={`${kind} ${text}`}
            className="ring-cell"
            data-kind={kind}
            data-lit
            data-down={isDown || undefined}
            {...why(name !== undefined && kind !== 'empty' && { type: 'item', process: id, name })}
            transform={`translate(${clamp(spot.x, box.x + width / 2, box.x + box.width - width / 2)} ${box.y + pitch * (i + 0.5)})`}
          >
            <rect x={-width / 2} y={1 - pitch / 2} width={width} height={pitch - 2} rx={pitch / 2 - 1} />
            {fruit && (
              <g transform={`translate(${pitch / 2 + 2 - width / 2} 0)`}>
                <Produce name={fruit} size={size + 3} />
              </g>
            )}
            <Label {...{ text, size }} x={fruit ? FRUIT / 2 : 0} weight={640} />
          </g>
        ))}
      </g>
    )
  })
})
