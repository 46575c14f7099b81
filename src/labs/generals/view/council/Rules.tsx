import { Label, memoByValue, Stroke } from '../../../../ui/index.ts'
import type { Value } from '../../protocol/config.ts'
import { INK, paint, PAPER, RED, SEAL_GREEN } from '../figures/paint.ts'
import type { Grid } from './layout.ts'

interface RulesProps {
  grid: Grid
  /** The loyal lieutenants' decisions, or null until all have decided. */
  decisions: readonly Value[] | null
  /** The commander's order, or null if the commander is a traitor. */
  order: Value | null
  /** The number of loyal lieutenants. */
  loyal: number
}

/** The goals that apply, each ticked or crossed after the decisions. */
export const Rules = memoByValue(function Rules({ grid: { scale }, decisions, order, loyal }: RulesProps) {
  const allDo = (value: Value | undefined) => decisions?.every((one) => one === value) ?? null
  const rules = [
    ...(loyal > 1 || order === null
      ? [{ text: 'Goal: loyal lieutenants act alike', held: allDo(decisions?.[0]) }]
      : []),
    ...(order === null ? [] : [{ text: 'Goal: a loyal commander is obeyed', held: allDo(order) }]),
  ]
  const em = scale > 0.85 ? 18 : 14
  const box = { width: (order === null ? 18.6 : 20.4) * em, height: (0.9 + 1.7 * rules.length) * em, rx: 0.6 * em }
  return (
    <g transform={`translate(${18 * scale} ${16 * scale})`}>
      <rect {...box} y={3} style={paint('shade')} />
      <rect {...box} fill={PAPER} />
      {rules.map(({ text, held }, i) => (
        <g
          key={text}
          role="img"
          aria-label={`${text}: ${held === null ? 'open' : held ? 'kept' : 'broken'}`}
          transform={`translate(${1.35 * em} ${(1.3 + 1.7 * i) * em})`}
        >
          <g transform={`scale(${em / 18})`}>
            <Tick held={held} />
          </g>
          <Label text={text} x={1.05 * em} anchor="start" size={em} weight={640} color={held === false ? RED : INK} />
        </g>
      ))}
    </g>
  )
})

/** An open goal has a star. */
function Tick({ held }: { held: boolean | null }) {
  if (held === null)
    return <path d="M0 -11 3.3 -4 11 -3 5.3 2.3 6.8 10 0 6.2 -6.8 10 -5.3 2.3 -11 -3 -3.3 -4z" fill="#c9962b" />
  return (
    <>
      <circle r={11.5} fill={held ? SEAL_GREEN : RED} />
      <Stroke d={held ? 'M-5 0l4 4 6 -8' : 'M-4 -4l8 8m0 -8l-8 8'} color="#fff" width={2.5} />
    </>
  )
}
