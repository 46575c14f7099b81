import { memo, useMemo } from 'react'
import { type Point, useIsFreePlay } from '../../../../ui/index.ts'
import { dishSeal } from '../figures/Dish.tsx'
import type { Subject } from '../../view-model/subject.ts'
import { fateOf } from './fate.ts'
import type { Delayed } from './use-stamping.ts'
import { Words } from '../figures/Labels.tsx'

const CHECKS = Array.from({ length: 10 }, (_, i) => `M${-114 + i * 24}-78h12v36h-12z`).join('')

/** Unless timestamps pick the winner, the friends keep what their vectors say, whichever clock is shown. A story asks what that clock would do. */
export function useKept(subject: Subject): Subject {
  const isGuess = !useIsFreePlay() || subject.picksWinner
  return useMemo(() => (isGuess ? subject : { ...subject, clock: 'vector' }), [isGuess, subject])
}

interface DinnerProps extends Point {
  subject: Subject
  delayed: Delayed
}

/** The dishes that the subject's clock keeps. */
function judged({ subject }: DinnerProps) {
  const dishes = [subject.first, subject.second].flatMap((event) => {
    const fate = event && fateOf(event, subject)
    return (fate === 'Wins' || fate === 'Kept') && dishSeal(event?.values[0] ?? '', 1) ? (event?.values ?? []) : []
  })
  return { dishes, text: dishes.length === 1 ? `Dinner: ${dishes[0]}` : 'Both stay on the table' }
}

/** A table that stands on the point. */
export const Dinner = memo(function Dinner(props: DinnerProps) {
  const { x, y, subject, delayed } = props
  const { dishes, text } = judged(props)
  return (
    <g transform={`translate(${x} ${y})`} aria-hidden="true" pointerEvents="none">
      <ellipse fill="var(--scene-shade)" rx={124} ry={7} />
      <path fill="var(--scene-wood-shade)" d="M-92-44h14L-86 0h-12zM92-44H78L86 0h12z" />
      <g key={subject.clock} {...delayed}>
        {dishes.map((dish, i) => (
          <g key={dish} className="clocks-counted" transform={`translate(${(i - (dishes.length - 1) / 2) * 104} -122)`}>
            {dishSeal(dish, 44)}
          </g>
        ))}
        {dishes.length > 0 && <Words text={text} y={24} />}
      </g>
      <rect fill="var(--paper)" x={-124} y={-78} width={248} height={36} rx={6} />
      <g fill="#e2762f" fillOpacity={0.5}>
        <path d={CHECKS} />
        <path d="M-124-66h248v12h-248z" />
      </g>
    </g>
  )
})
