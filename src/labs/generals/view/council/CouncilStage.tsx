import { range } from 'd3'
import { hueInk } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import type { Value } from '../../protocol/config.ts'
import type { CouncilView, GeneralsView, LieutenantView, PersonView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Field, Officer, Paths } from './Field.tsx'
import { Lies, wordOf } from './Lies.tsx'
import { columnX, type Grid, planCouncil } from './plan.ts'
import { Reports, Word } from './Reports.tsx'

const look: LookOf = ({ payload, hue }) => ({ text: payload ?? undefined, ink: hueInk(hue) })
const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 860, height: 370 })
const noIsland = () => null

/** Round 1 goes from the commander to the lieutenants, and round 2 from each lieutenant to the others. */
export function CouncilStage(props: LabProps<GeneralsView> & { council: CouncilView }) {
  const { view, council, selected } = props
  const [commander, ...lieutenants] = view.people as readonly [PersonView, ...PersonView[]]
  const isSigned = view.problem === 'signed'
  const orders = ordersOf(props, council, commander)
  const j = focusOf(lieutenants, orders, selected)
  const focus = council.lieutenants[j]
  const reports = reportsTo(council, j)
  const thought = focus === undefined || isSigned || lieutenants[j]?.status !== 'up' ? null : thoughtOf(focus)
  return (
    <Scene
      {...props}
      label="The commander and the lieutenants"
      className="generals generals-amber generals-council"
      plan={planCouncil}
      least={least}
      message={look}
      island={noIsland}
      under={({ grid }) => (
        <>
          <Field grid={grid} />
          <Paths {...{ grid, orders, reports }} />
        </>
      )}
    >
      {({ grid }) => (
        <>
          {view.people.map(({ id, role, status, traitor }, i) => (
            <Officer
              key={id}
              {...{ grid, id, role, status, traitor }}
              does={traitor === null ? (council.lieutenants[i - 1]?.decided ?? null) : null}
              label={describe(view, id)}
            />
          ))}
          {commander.traitor === null && <Orders grid={grid} orders={orders} />}
          {council.lieutenants.map(
            (of, i) =>
              lieutenants[i]?.traitor === null && (
                <Reports key={of.id} grid={grid} column={i} of={of} isSigned={isSigned} />
              ),
          )}
          {view.people.map(
            (liar) => liar.traitor !== null && <Lies key={liar.id} {...props} grid={grid} liar={liar} />,
          )}
          <Speech
            grid={grid}
            column={j}
            thought={thought}
            hasHint={commander.traitor !== null && council.outcome !== null}
          />
          <Verdict grid={grid} outcome={council.outcome} />
        </>
      )}
    </Scene>
  )
}

/** The commander's order to each lieutenant, once it has arrived. */
const ordersOf = (props: LabProps<GeneralsView>, { lieutenants, told }: CouncilView, commander: PersonView) =>
  lieutenants.map(({ id, reports }) => {
    const hasArrived =
      props.view.problem === 'signed'
        ? reports.length > 0
        : told.some(({ from, to }) => from === commander.id && to === id)
    return hasArrived ? wordOf(props, commander, id) : null
  })

/** A loyal commander's orders, on their paths. */
function Orders({ grid, orders }: { grid: Grid; orders: readonly (Value | null)[] }) {
  return range(grid.count).map((i) => (
    <g key={i} transform={`translate(${columnX(grid, i)} ${grid.orderY})`}>
      <Word
        width={Math.min(104, grid.step - 6)}
        height={grid.isShort ? 28 : 38}
        value={orders[i] ?? null}
        text={orders[i]?.slice(0, grid.step > 70 ? 9 : 1) ?? ''}
      />
    </g>
  ))
}

/** The column whose reports get arrows: the selected lieutenant's, or that of one with an order of its own. */
function focusOf(
  lieutenants: readonly PersonView[],
  orders: readonly (string | null)[],
  selected: string | null,
): number {
  const loyal = lieutenants.flatMap(({ traitor }, i) => (traitor === null ? [i] : []))
  const isAlone = (i: number) => orders.filter((order) => order === orders[i]).length === 1
  return loyal.find((i) => lieutenants[i]?.id === selected) ?? loyal.find(isAlone) ?? loyal[0] ?? -1
}

const reportsTo = ({ lieutenants, told }: CouncilView, j: number) =>
  lieutenants.flatMap(({ id }, i) => {
    const value = told.find(({ from, to }) => from === id && to === lieutenants[j]?.id)?.value
    return value === undefined ? [] : [{ i, j, value }]
  })

function thoughtOf({ reports, decided }: LieutenantView): string | null {
  const own = reports.find(({ from }) => from === 'C')?.value ?? null
  const count = (order: string) => reports.filter(({ value }) => value === order).length
  if (own === null) return null
  if (count('attack') === count('retreat') && reports.every(({ value }) => value !== null))
    return 'A tie. I cannot\ntell who lies.'
  if (decided !== null) return decided === own ? `Most agree\nwith my order.` : `I am outvoted,\nso I ${decided}.`
  if (count('attack') > 0 && count('retreat') > 0) return 'These differ.\nSomebody lies!'
  return count(own) > 1 ? 'These match.' : `Were the others\ntold to ${own}?`
}

/** The thought of the lieutenant in focus, and a lying commander's hint. Both need a wide stage. */
const Speech = memoByValue(function Speech(props: {
  grid: Grid
  column: number
  thought: string | null
  hasHint: boolean
}) {
  const { grid, column, thought, hasHint } = props
  const { width, height, size, step, commanderY, commanderSize, lieutenantY, narrow } = grid
  const common = {
    side: 'right',
    size: size > 125 ? 18 : 14,
    within: { x: 0, y: 4, width: width - 8, height },
  } as const
  if (narrow) return null
  return (
    <>
      {hasHint && (
        <Bubble
          {...common}
          to={{ x: width / 2 + commanderSize * 0.3, y: commanderY - commanderSize * 0.72 }}
          shift={-commanderSize * 0.08}
          title={commanderSize > 100 ? 'Play the traitor' : undefined}
          text="Click an order below to change it."
        />
      )}
      {thought !== null && step > 300 && (
        <Bubble
          {...common}
          to={{ x: columnX(grid, column) + size * 0.46, y: lieutenantY - size * 0.76 }}
          shift={-size * 0.04}
          text={thought}
        />
      )}
    </>
  )
})

/** A bracket under the decisions. It is red only if a rule is broken. */
const Verdict = memoByValue(function Verdict({ grid, outcome }: { grid: Grid; outcome: CouncilView['outcome'] }) {
  const fontSize = grid.narrow || grid.isShort ? 15 : 18
  const text = outcome === null ? '' : outcome.good ? '✓ All loyal lieutenants agree' : `✕ ${outcome.says}`
  const [gap, reach] = [textWidth(text, fontSize) / 2 + 10, ((grid.count - 1) / 2) * grid.step]
  const color = outcome?.good ? 'var(--ok)' : 'var(--bad)'
  return (
    <Presence>
      {outcome !== null && (
        <Appear x={grid.width / 2} y={grid.height - (grid.isShort ? 13 : 26)}>
          {reach > gap + 20 &&
            [-1, 1].map((side) => (
              <path
                key={side}
                d={`M${side * reach} -10q0 10 ${-side * 10} 10H${side * gap}`}
                fill="none"
                stroke={color}
                strokeWidth={2}
              />
            ))}
          <text className="title mid" y={6} style={{ fill: color, fontSize }}>
            {text}
          </text>
        </Appear>
      )}
    </Presence>
  )
})
