import { memo } from 'react'
import { who } from '../../../../kit/index.ts'
import { hueColor } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { hueOf } from '../../view-model/words.ts'
import { dishSeal } from '../figures/Dish.tsx'
import { Words } from '../figures/Labels.tsx'
import { heldBy } from './fate.ts'
import type { Sheet } from './pair-sheet.ts'

/** The plans that the two friends hold, side by side below the board. */
export const Holdings = memo(function Holdings(props: { sheet: Sheet; note: string; events: readonly EventView[] }) {
  const { sheet, note, events } = props
  const { card, friends } = sheet
  const held = friends.map((id) => [...new Set(heldBy(id, note, events))].toSorted())
  const sign = held[0]?.join() === held[1]?.join() ? { text: '=' } : { text: '≠', color: 'var(--notice)' }
  const width = card.width / 2 - 12
  return (
    <g transform={`translate(${card.x} ${sheet.at(0, 1).y - 168})`} aria-hidden="true" pointerEvents="none">
      <rect fill="var(--paper)" width={card.width} height={196} rx={16} />
      <Words {...sign} x={card.width / 2} y={88} size={38} />
      {friends.map((id, lane) => {
        const plans = held[lane] ?? []
        const dishes = plans.slice(0, 2)
        const text = plans.length > 2 ? `${plans.length} plans` : plans.map((plan) => plan.slice(0, 9)).join('\n')
        return (
          <g key={id} transform={`translate(${(card.width * (lane + 0.5)) / 2} 0)`}>
            <Words text={[`${who(id)} has`, who(id)]} y={28} size={24} width={width} color={hueColor(hueOf(id))} />
            {dishes.map((dish, i) => (
              <g key={dish} transform={`translate(${(i - (dishes.length - 1) / 2) * width * 0.38} 88)`}>
                {dishSeal(dish, dishes.length > 1 ? width * 0.18 : 36)}
              </g>
            ))}
            <Words text={text || 'no plan'} y={text ? 156 : 88} lines={2} width={width} isDim={text === ''} />
          </g>
        )
      })}
    </g>
  )
})
