import type { Micros } from '../../../../base/units.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { bent, pathOf, type Route } from '../../../../ui/stage/scene/plan.ts'
import type { Dial, Readings } from '../../view-model/view-types.ts'
import { Arrow } from '../diagram/Lanes.tsx'
import { Letter } from '../figures/Letter.tsx'
import { timeOfDay } from '../figures/times.ts'
import { FRIEND, SERVER } from './trips.ts'

export interface ExchangeProps {
  box: Box
  narrow: boolean
  size: number
  name: string
  readings: Readings
  /** The request or the reply, while it travels. */
  flight: Flying | undefined
  at: Micros
  dial: Dial
}

/** The question and its answer, each on its own path. A letter that has arrived rests in the middle of it. */
export function Letters({ box, narrow, size, readings: { trueAt, shown }, flight, at, dial }: ExchangeProps) {
  const [upper, lower] = narrow ? [box.y + 19, box.y + 60] : [box.y + 76, box.y + 136]
  const [left, right] = [box.x + 8, box.x + box.width - 8]
  const bend = narrow ? 0 : 26 / box.width
  const share = flight && Math.min(1, (at - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt))
  const legs = [
    { route: bent({ x: left, y: upper }, { x: right, y: upper }, bend), color: FRIEND, text: 'What time is it?' },
    {
      route: bent({ x: right, y: lower }, { x: left, y: lower }, bend),
      color: SERVER,
      text: `It is ${timeOfDay(shown[2] ?? 0, dial)}`,
    },
  ]
  const margin = (size * 7.4) / box.width
  return legs.slice(0, trueAt.length > 2 ? 2 : 1).map(({ route, color, text }, i) => {
    const isHere = trueAt.length > 2 * i + 1
    const done = isHere ? 1 : (share ?? 0)
    return (
      <g key={color}>
        <Path route={route} color={color} done={done} narrow={narrow} />
        {(isHere || share !== undefined) && (
          <Letter
            {...route(isHere ? 0.5 : margin + done * (1 - 2 * margin))}
            {...{ text, color }}
            {...(narrow ? { size, height: 34 } : { size: size + 2 })}
          />
        )}
      </g>
    )
  })
}

function Path({ route, color, done, narrow }: { route: Route; color: string; done: number; narrow: boolean }) {
  const width = narrow ? 2.5 : 4
  if (done < 1)
    return <path className="clocks-line" d={pathOf(route)} stroke={color} strokeWidth={width} strokeDasharray="1 11" />
  return (
    <>
      <path className="clocks-line" d={pathOf(route, 0, 0.95)} stroke={color} strokeWidth={width} />
      <Arrow
        from={route(0.94)}
        to={route(1 + (narrow ? 11 : 18) / 600)}
        color={color}
        gap={narrow ? 11 : 18}
        width={width}
      />
    </>
  )
}
