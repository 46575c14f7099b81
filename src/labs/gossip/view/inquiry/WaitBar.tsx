import { Label, type Point, textWidth } from '../../../../ui/index.ts'
import type { Waits } from './waits.ts'

/** The room that the bar takes with its words. */
export const WAIT_BAR = { width: 208, height: 38 }

const FONT = 14
const THICKNESS = 12
const LENGTH = WAIT_BAR.width - 38

/** The way from a ping to the verdict, to scale. It fills as time passes. */
export function WaitBar({ waits: { parts, spent, isDead }, x, y }: Point & { waits: Waits }) {
  // The name of a short wait pushes the next one along.
  const wordsAt = (i: number): number => {
    const before = parts[i - 1]
    return before ? Math.max(before.to * LENGTH, wordsAt(i - 1) + textWidth(before.text, FONT, 600) + 9) : 0
  }
  return (
    <g className="gossip-waits" transform={`translate(${x} ${y})`}>
      {parts.map(({ id, text, from, to }, i) => {
        const upTo = (end: number) => ({ x: from * LENGTH, width: Math.max(0, (end - from) * LENGTH - 2) })
        return (
          <g key={id} data-wait={id}>
            <rect {...upTo(to)} height={THICKNESS} rx={3} opacity={0.3} />
            <rect {...upTo(Math.min(to, spent))} height={THICKNESS} rx={3} />
            <Label text={text} x={wordsAt(i)} y={THICKNESS + 11} size={FONT} anchor="start" weight={600} />
          </g>
        )
      })}
      <g data-wait={isDead ? 'dead' : 'coming'}>
        <Label text="dead" x={LENGTH + 3} y={THICKNESS / 2} size={FONT} anchor="start" weight={isDead ? 700 : 400} />
      </g>
    </g>
  )
}
